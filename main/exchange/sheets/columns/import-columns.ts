/** Reads the folder that an import writes to, and declares the import's columns in it. */
import { unless } from '../../../base/disk/local-file.ts';
import { listPages } from '../../../base/engine/every-key.ts';
import { readSchema } from '../../../data/columns/schemas.ts';
import type { ColumnSpec, SchemaChange } from '../../../contract/index.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { openKeys } from '../../../base/engine/keys.ts';
import { isJsonType } from '../../../shared/type-essence.ts';
import { hasChoices } from '../../../shared/columns/choices.ts';
import { cellToText, isEmpty, type Cell } from '../../../shared/fields/cell.ts';
import { toExportedCell, recordIn } from '../record-row.ts';
import { isDerivedFrom } from '../row-keys.ts';
import type { Column } from '../table.ts';
import type { ColumnPlan, Folder } from './column-plan.ts';
import { importedChoices } from './declared-cells.ts';
import { withChoices } from './proposals.ts';

/** The number of existing records that show what an undeclared field holds. */
const SAMPLE_RECORDS = 20;
/** Pages may hold only notes or deleted keys. */
const SAMPLE_PAGES = 50;

/** Uses whichever devices answer. The rows report it if too few do. */
export async function readFolder(engine: Engine, bucket: string): Promise<Folder> {
  const keys = await firstRecords(engine, bucket).catch(() => []);
  const reach = openKeys(engine, { batched: true });
  const sample = async (key: string): Promise<readonly Sampled[]> => {
    const read = await reach.read({ bucket, key }).catch(() => undefined);
    return (read?.siblings ?? []).map(({ value = [] }) => {
      const text = Buffer.from(value).toString();
      const parts = recordIn(text)?.parts ?? [];
      const naming = parts.filter((part) => isDerivedFrom(key, cellToText(toExportedCell(part.value, text))));
      const others = parts.filter(({ value: node }) => node.kind !== 'number' && !isEmpty(toExportedCell(node, text)));
      return { fields: namesOf(parts), naming: namesOf(naming), nonNumeric: namesOf(others) };
    });
  };
  const records = (await Promise.all(keys.slice(0, SAMPLE_RECORDS).map(sample))).flat();
  const { columns } = await readSchema(engine, bucket);
  const fields = keys.length === 0 ? undefined : new Set(records.flatMap((record) => record.fields));
  const nonNumeric = new Set(records.flatMap((record) => record.nonNumeric));
  const numberFields = [...(fields ?? [])].filter((field) => !nonNumeric.has(field));
  return { declared: columns, fields, keyFields: keyFieldsOf(records), numberFields };
}

function namesOf(parts: readonly { readonly name: string }[]): readonly string[] {
  return parts.map(({ name }) => name);
}

interface Sampled {
  readonly fields: readonly string[];
  /** The fields whose value gives the record's key. */
  readonly naming: readonly string[];
  /** The fields whose value is neither a number nor empty. */
  readonly nonNumeric: readonly string[];
}

/** A minority of the records may have been renamed, but none may have its key from another field. */
function keyFieldsOf(records: readonly Sampled[]): readonly string[] {
  const named = records.filter(({ naming }) => naming.length > 0);
  if (named.length * 2 <= records.length) return [];
  // A row with an empty or merged first cell has its key from a later column, which is not the key column.
  if (!named.some(({ fields: [first = ''], naming }) => naming.includes(first))) return [];
  return named[0]?.naming.filter((field) => named.every(({ naming }) => naming.includes(field))) ?? [];
}

async function firstRecords(engine: Engine, bucket: string): Promise<readonly string[]> {
  let pages = 0;
  for await (const { entries } of listPages(engine, { bucket, prefix: '', isHere: true })) {
    const records = entries.filter(({ contentType }) => isJsonType(contentType));
    pages += 1;
    if (records.length > 0 || pages === SAMPLE_PAGES) return records.map(({ key }) => key);
  }
  return [];
}

/** Changes the schema only if a row is written, so that a file without changes writes nothing at all. */
export class ColumnDeclarations {
  readonly #change: (changes: readonly SchemaChange[]) => Promise<unknown>;
  readonly #plan: ColumnPlan;
  readonly #choices: readonly { readonly column: Column; readonly spec: ColumnSpec; readonly used: Set<string> }[];
  #declaring: Promise<void> | undefined;

  constructor(plan: ColumnPlan, change: (changes: readonly SchemaChange[]) => Promise<unknown>) {
    this.#change = change;
    this.#plan = plan;
    this.#choices = plan.columns.flatMap((column) =>
      column.spec !== undefined && hasChoices(column.spec)
        ? [{ column, spec: column.spec, used: new Set<string>() }]
        : [],
    );
  }

  /** Declares the columns before the first row, so that its readers know their kinds. */
  beforeWrite(cells: readonly Cell[]): Promise<void> {
    this.#declaring ??= this.#write(this.#plan.declarations.map(({ field, ...set }) => ({ column: field, set })));
    this.noteWritten(cells);
    return this.#declaring;
  }

  /** Takes account of a row that was written before a restart. The columns were declared then. */
  noteWritten(cells: readonly Cell[]): void {
    for (const { column, used } of this.#choices)
      for (const one of importedChoices(cells[column.index], column)) used.add(one);
    this.#declaring ??= Promise.resolve();
  }

  /** Adds the new values of the written rows to their columns' choices. */
  finish(): Promise<void> {
    return this.#write(
      this.#choices.flatMap(({ spec: { field, choices: seenChoices = [] }, used }) => {
        const choices = withChoices(seenChoices, used);
        return choices.length === seenChoices.length ? [] : [{ column: field, set: { choices }, seenChoices }];
      }),
    );
  }

  async #write(changes: readonly SchemaChange[]): Promise<void> {
    if (changes.length === 0) return;
    // The records are worth having even if the schema is full, or belongs to a later release.
    await this.#change(changes).catch(unless('BAD_REQUEST', 'NEEDS_UPDATE'));
  }
}
