/**
 * An import stores a row's name twice: as its key, and in the field of the column that gave the key. A table shows them
 * as one column, so a rename changes that field too.
 */
import { type ReadSibling, union } from '../../../p2p/index.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { jsonOf } from '../../base/formats/values.ts';
import { covering, isLive } from '../../base/formats/versions.ts';
import type { ColumnSpec, KeyName } from '../../contract/index.ts';
import { titleColumn } from '../../shared/columns/roles.ts';
import { columnTypeOf } from '../../shared/fields/column-types.ts';
import { withField } from '../../shared/fields/record.ts';
import { plainFileName, withoutSuffix, withSlashes } from '../../shared/meaning/rows.ts';
import { isNameOfRow, rowFieldValue, type TableRow, toTableRow } from '../../shared/table/rows.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { readSchema } from '../columns/schemas.ts';
import { writeStep } from '../moves/moving/writes.ts';
import { isFollowedIn, type MovePorts } from '../moves/ports.ts';
import { marksToRewrite } from '../moves/write-marks.ts';

/** The number of rows that show which fields hold the names. */
const SAMPLE_ROWS = 20;
/** Pages may hold only notes or files. */
const SAMPLE_PAGES = 50;

interface NameField {
  readonly field: string;
  readonly spec: ColumnSpec | undefined;
}

/** Lives as long as one job, so that each table is sampled once, before the job changes its rows. */
export class NameFields {
  readonly #ports: MovePorts;
  readonly #columns = new Map<string, Promise<readonly ColumnSpec[]>>();
  readonly #samples = new Map<string, Promise<readonly TableRow[]>>();

  constructor(ports: MovePorts) {
    this.#ports = ports;
  }

  /** The fields that repeat the name `from`, in this row and in most others. The row may be at `to` already. */
  async find(from: KeyName, to: KeyName): Promise<readonly NameField[]> {
    if (plainFileName(from.key) === plainFileName(to.key)) return [];
    const versions = await this.#versionsAt(from).then((live) => (live.length > 0 ? live : this.#versionsAt(to)));
    const rows = versions.flatMap((version) => rowOf(from.key, version) ?? []);
    if (rows.length === 0) return [];
    const columns = await cached(this.#columns, from.bucket, async () => {
      return (await readSchema(this.#ports.keys.engine, from.bucket)).columns;
    });
    const isTable = columns.length > 0 || isFollowedIn(this.#ports, from.bucket);
    if (!isTable || titleColumn(columns) !== undefined) return [];
    const own = [...new Set(rows.flatMap(({ values }) => Object.keys(values)))]
      .map((field) => ({ field, spec: columns.find((column) => column.field === field) }))
      .filter((named) => rows.some((row) => holdsName(row, named)));
    if (own.length === 0) return [];
    const sample = await cached(this.#samples, from.bucket, () => this.#sample(from.bucket));
    const others = sample.filter(({ key }) => key !== from.key && key !== to.key);
    return own.filter((named) => {
      const filled = others.filter((row) => rowFieldValue(row, named.field) !== undefined);
      return 2 * filled.filter((row) => holdsName(row, named)).length >= filled.length;
    });
  }

  /** Gives the fields the name of the moved row. Can be repeated. The caller holds both keys in the key order. */
  async rename(fields: readonly NameField[], from: KeyName, to: KeyName, isUndo: boolean): Promise<void> {
    if (fields.length === 0) return;
    const { keys } = this.#ports;
    const { siblings, context } = await keys.read(to);
    const earlier = isUndo ? (await keys.history(to)).versions.flatMap((one) => rowOf(to.key, one) ?? []) : [];
    for (const sibling of siblings) {
      const row = rowOf(from.key, sibling);
      if (row?.text === undefined) continue;
      let { text } = row;
      for (const named of fields.filter((one) => holdsName(row, one))) {
        const former = earlier.find((one) => holdsName(one, named))?.fields.get(named.field)?.written;
        const written = former ?? nameJson(to.key, rowFieldValue(row, named.field), named.spec);
        if (written !== undefined) text = withField(text, named.field, written);
      }
      if (text === row.text) continue;
      const value = Buffer.from(text);
      if (siblings.length === 1) await keys.write({ ...to, value, contentType: sibling.contentType, context });
      else {
        // As after a link rewrite, the conflict stays, and each version keeps its author.
        const past = union(covering([sibling]), marksToRewrite(sibling));
        await writeStep(this.#ports, to, { ...sibling, value }, { id: [sibling.dot], past, kind: 'relink' });
      }
    }
  }

  async #versionsAt(name: KeyName): Promise<readonly ReadSibling[]> {
    return (await this.#ports.keys.read(name)).siblings.filter(isLive);
  }

  async #sample(bucket: string): Promise<readonly TableRow[]> {
    let pages = 0;
    for await (const { entries } of listPages(this.#ports.keys.engine, { bucket, prefix: '', isHere: true })) {
      const records = entries.filter(({ contentType }) => isJsonType(contentType)).slice(0, SAMPLE_ROWS);
      const rows = records.map(async ({ key }) => {
        const [version] = await this.#versionsAt({ bucket, key });
        return (version && rowOf(key, version)) ?? [];
      });
      pages += 1;
      if (rows.length > 0 || pages === SAMPLE_PAGES) return (await Promise.all(rows)).flat();
    }
    return [];
  }
}

function cached<T>(cache: Map<string, T>, bucket: string, load: () => T): T {
  const value = cache.get(bucket) ?? load();
  cache.set(bucket, value);
  return value;
}

function rowOf(key: string, version: ReadSibling): TableRow | undefined {
  const text = jsonOf(version);
  return text === undefined ? undefined : toTableRow({ key, text, context: '', siblings: 1 });
}

function holdsName(row: TableRow, { field, spec }: NameField): boolean {
  return isNameOfRow(row.key, rowFieldValue(row, field), spec);
}

/** Returns `undefined` if the column holds data that the name cannot stand for, such as a date. */
function nameJson(key: string, before: unknown, spec: ColumnSpec | undefined): string | undefined {
  const name = withSlashes(withoutSuffix(key));
  const isNumber = typeof before === 'number' && Number.isFinite(Number(name)) && String(Number(name)) === name;
  const value = isNumber ? Number(name) : name;
  const fits = spec === undefined || spec.kind === 'number' || columnTypeOf(spec).fits(value);
  return fits ? JSON.stringify(value) : undefined;
}
