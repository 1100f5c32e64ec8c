/**
 * Loads the linked records, linking tables and columns that the cells of a query or an export ask for. Neither reads
 * another bucket in any other way, so `mayRead` is enforced here.
 */
import { createYielder } from '../../base/engine/backoff.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { localDay } from '../../base/formats/timestamp.ts';
import type { ColumnSpec, KeyName } from '../../contract/index.ts';
import { readSchema } from '../columns/schemas.ts';
import { resolveTargets } from '../ids/ids.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { toBucket, toKey } from '../../base/formats/names.ts';
import { hasCode } from '../../shared/reads.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { Ambiguities } from '../../shared/formula/ambiguities.ts';
import type { LinkedRecord } from '../../shared/formula/evaluation.ts';
import {
  compileFormulas,
  type FormulaRecord,
  type Formulas,
  type FormulaSources,
} from '../../shared/formula/formulas.ts';
import { LINKING_CHARS_MAX, LINKING_ROWS_MAX } from '../../shared/formula/limits.ts';
import type { TableRows } from '../../shared/formula/rollups.ts';
import { isRecordId } from '../../shared/record-id.ts';
import type { FormulaValue } from '../../shared/formula/formula-error.ts';
import { t } from '../../shared/messages/queries.ts';
import type { CellSources } from '../../shared/table/declared-columns.ts';
import { titleOfRow } from '../../shared/meaning/rows.ts';

export type MayRead = (bucket: string) => boolean;

interface SourceLimits {
  /** Default: every bucket. */
  readonly mayRead?: MayRead | undefined;
  /** The steps of all formulas together. */
  readonly stepsMax?: number;
}

export interface RecordReader {
  /** Returns a person's current name. */
  readonly person: (name: string) => string;
  /** Returns the JSON of a record, or `undefined` if the key holds none. */
  one(name: KeyName): Promise<string | undefined>;
  /** Yields each record of a bucket, and `incomplete` if some cannot be listed. `values` is the parsed `json`. */
  all(
    bucket: string,
  ): AsyncIterable<
    { readonly key: string; readonly json: string; readonly values?: FormulaRecord['values'] } | 'incomplete'
  >;
}

/** Each round of evaluation loads the records that are one link further away. */
const ROUNDS_MAX = 64;
/** The linked records kept in memory between rows. */
const CACHED_MAX = 10_000;
/** Reading the clock costs a tenth as much as a simple filter, so it is not read after every item. */
const ITEMS_PER_CHECK = 4;

export class TableSources implements CellSources {
  /** `unlessForbidden` has left out a cell. */
  hasLeftOut = false;
  readonly ambiguities = new Ambiguities();
  readonly #engine: Engine;
  readonly #reader: RecordReader;
  readonly #formulas: Formulas;
  readonly #mayRead: MayRead;
  readonly #stepsMax: number;
  /** Thrown through the formulas, so that `IFERROR` cannot catch it. It names no bucket. */
  readonly #forbidden = new ApiError('FORBIDDEN', t.phrase('needsOtherBucket'));
  readonly #giveWay = createYielder();
  readonly #names = new Requested<KeyName | null>();
  readonly #pending = new Set<string>();
  readonly #records = new Requested<LinkedRecord | null>();
  /** Whether a key holds a row, by the JSON of its name. */
  readonly #rows = new Requested<boolean>();
  readonly #schemas = new Requested<readonly ColumnSpec[]>();
  readonly #tables = new Requested<TableRows>();

  constructor(
    engine: Engine,
    bucket: string,
    columns: readonly ColumnSpec[],
    reader: RecordReader,
    { mayRead = () => true, stepsMax = Infinity }: SourceLimits,
  ) {
    this.#mayRead = mayRead;
    this.#stepsMax = stepsMax;
    this.#engine = engine;
    this.#reader = reader;
    const today = localDay(engine.clock.wallMs());
    const sources: FormulaSources = {
      columnsOf: (other) => this.#schemas.get(this.#allowed(other)),
      linked: (id) => this.#linked(id),
      hasRow: ({ bucket: other, key }) => this.#rows.get(JSON.stringify({ bucket: this.#allowed(other), key })),
      ambiguities: this.ambiguities,
      today: () => today,
      person: reader.person,
      linking: {
        bucket,
        rowsOf: (table) => this.#tables.get(this.#allowed(table)) ?? 'loading',
        // A rollup only compares these names with those of records that it has read.
        nameOf: (id) => (this.#pending.has(id) ? 'pending' : this.#names.get(id)),
      },
    };
    this.#formulas = compileFormulas(columns, sources);
  }

  get hasReadKey(): boolean {
    return this.#formulas.hasReadKey();
  }

  person(name: string): string {
    return this.#reader.person(name);
  }

  result(field: string, record: FormulaRecord): FormulaValue {
    return this.#formulas.valueOf(field, record);
  }

  shown(spec: ColumnSpec): ColumnSpec {
    return this.#formulas.shown(spec);
  }

  title(id: string): string | null | undefined {
    const record = this.#linked(id);
    return record && titleOfRow(record.key, this.#schemas.get(record.bucket) ?? [], record.values);
  }

  /** The key of a linked record, or the link itself if it names none. */
  keyOf(link: string): string {
    return (isRecordId(link) ? this.#nameOf(link)?.key : undefined) ?? link;
  }

  /** Returns `undefined` if `compute` needs a bucket that `mayRead` refuses. */
  unlessForbidden<T>(compute: () => T): T | undefined {
    try {
      return compute();
    } catch (error) {
      if (error !== this.#forbidden) throw error;
      this.hasLeftOut = true;
      return undefined;
    }
  }

  /** Repeats `compute` until all that it asks for is loaded. @throws ApiError `FORBIDDEN`. */
  async evaluate<T>(compute: () => T | Promise<T>): Promise<T> {
    for (const { known } of [this.#names, this.#records, this.#rows]) if (known.size > CACHED_MAX) known.clear();
    const requests = [this.#names, this.#records, this.#rows, this.#schemas, this.#tables];
    for (let round = 1; ; round += 1) {
      const result = await compute();
      const isDone = requests.every(({ wanted }) => wanted.size === 0);
      this.#formulas.endRound(isDone);
      if (isDone || round === ROUNDS_MAX) return result;
      await this.#load();
    }
  }

  /** Like `evaluate` for each item, but loads for all items at once. @throws ApiError `BAD_REQUEST` above `stepsMax`. */
  evaluateEach<Item, T>(items: readonly Item[], compute: (item: Item) => T): Promise<readonly T[]> {
    return this.evaluate(async () => {
      const results: T[] = [];
      for (const item of items) {
        results.push(compute(item));
        if (this.#formulas.steps() > this.#stepsMax)
          throw new ApiError('BAD_REQUEST', t.phrase('tooManySteps', { max: this.#stepsMax }));
        if (results.length % ITEMS_PER_CHECK !== 1) continue;
        const turn = this.#giveWay();
        if (turn !== undefined) await turn;
      }
      return results;
    });
  }

  async #load(): Promise<void> {
    for (const id of this.#records.wanted) this.#names.get(id);
    const ids = this.#names.takeWanted();
    const { records: names, pending = [] } = await resolveTargets(this.#engine, ids);
    for (const id of pending) this.#pending.add(id);
    for (const [at, id] of ids.entries()) this.#names.known.set(id, names[at] ?? null);
    await this.#records.load(async (id) => {
      const name = this.#names.get(id);
      if (!name || !this.#mayRead(name.bucket)) return null;
      this.#schemas.get(name.bucket);
      return { ...name, values: valuesOf((await this.#reader.one(name)) ?? '{}') };
    });
    await this.#rows.load((name) => this.#holdsRow(JSON.parse(name) as KeyName));
    await this.#schemas.load((bucket) => this.#readColumns(bucket));
    await this.#tables.load((bucket) => this.#readTable(bucket));
  }

  /** @throws ApiError `FORBIDDEN`. */
  #allowed(bucket: string): string {
    if (this.#mayRead(bucket)) return bucket;
    throw this.#forbidden;
  }

  #nameOf(id: string): KeyName | null | undefined {
    const name = this.#names.get(id);
    if (name) this.#allowed(name.bucket);
    return name;
  }

  #linked(id: string): LinkedRecord | null | undefined {
    this.#nameOf(id);
    return this.#records.get(id);
  }

  async #holdsRow({ bucket, key }: KeyName): Promise<boolean> {
    try {
      return (await this.#reader.one({ bucket, key: toKey(key) })) !== undefined;
    } catch (error) {
      // A title may be no valid key.
      if (hasCode(error, 'BAD_REQUEST')) return false;
      throw error;
    }
  }

  async #readColumns(bucket: string): Promise<readonly ColumnSpec[]> {
    try {
      return (await readSchema(this.#engine, toBucket(bucket), { withQuorum: true })).columns;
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
      rows.push({ key: row.key, values: row.values ?? valuesOf(row.json) });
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
