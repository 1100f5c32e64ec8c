/** Loads the linked records, linking tables and columns that the formulas of an export ask for. */
import type { Engine } from '../../../base/engine/engine.ts';
import { localDay } from '../../../base/formats/timestamp.ts';
import type { ColumnSpec, KeyName } from '../../../contract/index.ts';
import { readSchema } from '../../../data/columns/schemas.ts';
import { resolveTargets } from '../../../data/ids/ids.ts';
import { UNSIZED_KEYS } from '../../../base/engine/groups.ts';
import { toBucket } from '../../../base/formats/names.ts';
import { hasCode } from '../../../shared/reads.ts';
import { eachLimit } from '../../../shared/each-limit.ts';
import type { LinkedRecord } from '../../../shared/formula/evaluation.ts';
import {
  compileFormulas,
  type FormulaRecord,
  type Formulas,
  type FormulaSources,
} from '../../../shared/formula/formulas.ts';
import { LINKING_CHARS_MAX, LINKING_ROWS_MAX } from '../../../shared/formula/limits.ts';
import type { TableRows } from '../../../shared/formula/rollups.ts';
import { isRecordId } from '../../../shared/record-id.ts';

export interface RecordReader {
  /** Returns a person's current name. */
  readonly person: (name: string) => string;
  /** Returns the JSON of a record, or `undefined` if the key holds none. */
  one(name: KeyName): Promise<string | undefined>;
  /** Yields each record of a bucket, and `incomplete` if some cannot be listed. */
  all(bucket: string): AsyncIterable<{ readonly key: string; readonly json: string } | 'incomplete'>;
}

/** Each round of evaluation loads the records that are one link further away. */
const ROUNDS_MAX = 64;
/** The linked records kept in memory between rows. */
const CACHED_MAX = 10_000;

export class ExportSources {
  readonly #engine: Engine;
  readonly #reader: RecordReader;
  readonly #formulas: Formulas;
  readonly #names = new Requested<KeyName | null>();
  readonly #pending = new Set<string>();
  readonly #records = new Requested<LinkedRecord | null>();
  readonly #schemas = new Requested<readonly ColumnSpec[]>();
  readonly #tables = new Requested<TableRows>();

  constructor(engine: Engine, bucket: string, columns: readonly ColumnSpec[], reader: RecordReader) {
    this.#engine = engine;
    this.#reader = reader;
    const today = localDay(engine.clock.wallMs());
    const sources: FormulaSources = {
      columnsOf: (other) => this.#schemas.get(other),
      linked: (id) => this.#records.get(id),
      today: () => today,
      person: reader.person,
      linking: {
        bucket,
        rowsOf: (table) => this.#tables.get(table) ?? 'loading',
        nameOf: (id) => (this.#pending.has(id) ? 'pending' : this.#names.get(id)),
      },
    };
    this.#formulas = compileFormulas(columns, sources);
  }

  person(name: string): string {
    return this.#reader.person(name);
  }

  /** Repeats `compute` until all that it asks for is loaded. */
  async evaluate<T>(
    compute: (formulas: Formulas, nameOf: (id: string) => KeyName | null | undefined) => T,
  ): Promise<T> {
    for (const { known } of [this.#names, this.#records]) if (known.size > CACHED_MAX) known.clear();
    const requests = [this.#names, this.#records, this.#schemas, this.#tables];
    for (let round = 1; ; round += 1) {
      const result = compute(this.#formulas, (id) => (isRecordId(id) ? this.#names.get(id) : null));
      const isDone = requests.every(({ wanted }) => wanted.size === 0);
      this.#formulas.endRound(isDone);
      if (isDone || round === ROUNDS_MAX) return result;
      await this.#load();
    }
  }

  async #load(): Promise<void> {
    for (const id of this.#records.wanted) this.#names.get(id);
    const ids = this.#names.takeWanted();
    const { records: names, pending = [] } = await resolveTargets(this.#engine, ids);
    for (const id of pending) this.#pending.add(id);
    for (const [at, id] of ids.entries()) this.#names.known.set(id, names[at] ?? null);
    await this.#records.load(async (id) => {
      const name = this.#names.get(id);
      if (!name) return null;
      this.#schemas.get(name.bucket);
      return { ...name, values: valuesOf((await this.#reader.one(name)) ?? '{}') };
    });
    await this.#schemas.load((bucket) => this.#readColumns(bucket));
    await this.#tables.load((bucket) => this.#readTable(bucket));
  }

  async #readColumns(bucket: string): Promise<readonly ColumnSpec[]> {
    try {
      return (await readSchema(this.#engine, toBucket(bucket))).columns;
    } catch (error) {
      // A formula may name a table with any text.
      if (hasCode(error, 'BAD_REQUEST')) return [];
      throw error;
    }
  }

  async #readTable(bucket: string): Promise<TableRows> {
    const rows: FormulaRecord[] = [];
    let chars = 0;
    for await (const row of this.#reader.all(bucket)) {
      if (row === 'incomplete') return row;
      rows.push({ key: row.key, values: valuesOf(row.json) });
      chars += row.json.length;
      if (rows.length > LINKING_ROWS_MAX || chars > LINKING_CHARS_MAX) return 'too-large';
    }
    return rows;
  }
}

/** A cache that notes its misses. */
class Requested<T> {
  readonly known = new Map<string, T>();
  readonly wanted = new Set<string>();

  get(id: string): T | undefined {
    if (!this.known.has(id)) this.wanted.add(id);
    return this.known.get(id);
  }

  takeWanted(): readonly string[] {
    const ids = [...this.wanted];
    this.wanted.clear();
    return ids;
  }

  async load(read: (id: string) => Promise<T>): Promise<void> {
    await eachLimit(this.takeWanted(), UNSIZED_KEYS, async (id) => void this.known.set(id, await read(id)));
  }
}

/** A record may begin with a byte order mark. */
export function valuesOf(json: string): FormulaRecord['values'] {
  return JSON.parse(json.trim()) as FormulaRecord['values'];
}
