// @tier ci
/**
 * An import replaces no value that the file's author had not seen, unless an option says so. Three people fill in copies
 * of shared exports and import them, some repeatedly, while teammates edit and clear cells, and rename and delete rows.
 * `SHEET_SEEDS=A-B` sets the seeds.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { openKeys } from '../../main/base/engine/keys.ts';
import type { SheetReport } from '../../main/contract/index.ts';
import { beginBucket } from '../../main/data/folders/everywhere.ts';
import { moveKey } from '../../main/data/moves/moving/move-key.ts';
import { BASE_HEADING } from '../../main/exchange/sheets/changes/export-base.ts';
import { exportTable, importSheet, type SheetImport } from '../../main/exchange/sheets/index.ts';
import { cellToText } from '../../main/shared/fields/cell.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { type Bucket, openBucket } from '../unit/main/exchange/sheets/bucket.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['SHEET_SEEDS'] ?? '1-20').split('-').map(Number);
const STEPS = 24;
const KEYS = ['Bolt', 'Nut', 'Saw'];
const FIELDS = ['n', 'price'];
const WINDOW = { keepsLater: true, titles: true, readsAmounts: true, withPhrases: true };
const OPTIONS = [{}, {}, {}, { keyColumn: 'key' }, { onConflict: 'keep' }, { onConflict: 'overwrite' }] as const;
const EMPTY = 0;

/** A value for each of `FIELDS`. */
type Values = readonly number[];

/** A record of the table, through its renames. */
interface Part {
  key: string;
  values: Values;
  /** How often teammates have renamed or deleted the record. */
  moves: number;
  /** The record is as an import has created it. */
  isFresh: boolean;
}

interface ExportedRow {
  readonly part: Part;
  readonly key: string;
  readonly values: Values;
  readonly moves: number;
  readonly base: string | undefined;
  /** For each field, the values that imports of this export's copies have written. */
  readonly written: readonly number[][];
}

interface Row {
  readonly of: ExportedRow;
  readonly values: number[];
  /** For each field, the exported value and those that the author has typed. */
  readonly seen: readonly Set<number>[];
}

type Copy = readonly Row[];

/** A renamed record keeps the letters of its key. */
const cellId = (key: string, at: number): string => `${key.replace(/-.*/, '')} ${at}`;

function csvOf(rows: readonly { key: string; values: Values; base?: string | undefined }[]): Buffer {
  const heading = ['key', ...FIELDS, ...(rows[0]?.base === undefined ? [] : [BASE_HEADING])];
  const lines = rows.map(({ key, values, base = [] }) => [key, values.map((value) => value || ''), base].flat());
  return Buffer.from([heading, ...lines].join('\n'));
}

class Office {
  readonly log: string[] = [];
  readonly #random: SeededRandom;
  readonly #bucket: Bucket;
  readonly #copies: Copy[] = [];
  /** The live records. */
  #parts: Part[] = [];
  /** Each `cellId` with a value that an import has given it. */
  readonly #imported = new Set<string>();
  #jobs = 0;

  constructor(random: SeededRandom, bucket: Bucket) {
    [this.#random, this.#bucket] = [random, bucket];
  }

  async run(): Promise<void> {
    if (this.#below(3) > 0) await beginBucket(this.#bucket.engine, 'b');
    await this.#import(csvOf(KEYS.map((key) => ({ key, values: FIELDS.map(() => 1 + this.#below(5)) }))), {});
    this.#adoptNewRecords();
    await this.#export();
    for (let step = 0; step < STEPS; step += 1) {
      const [dice, copy, part] = [this.#below(26), this.#pick(this.#copies), this.#pick(this.#parts)];
      if (dice < 2) await this.#export();
      else if (dice < 8) await this.#editTable(part);
      else if (dice === 8) await this.#rename(part, step);
      else if (dice === 9) await this.#delete(part);
      else if (dice < 18) this.#editCopy(this.#pick(copy));
      else await this.#importCopy(copy);
    }
  }

  async #export(): Promise<void> {
    const base = this.#below(3) > 0;
    const [, ...lines] = (await exportTable(this.#bucket.engine, 'b', { base })).rows;
    const rows = lines.map((cells): ExportedRow => {
      const part = this.#parts.find(({ key }) => key === cells[0])!;
      return { ...part, part, base: base ? cellToText(cells.at(-1)) : undefined, written: FIELDS.map(() => []) };
    });
    for (let person = 0; person < 3; person += 1)
      this.#copies.push(
        rows.map((of) => ({ of, values: [...of.values], seen: of.values.map((one) => new Set([one])) })),
      );
    this.#note(`export ${base ? 'with' : 'without'} a base`);
  }

  /** A cleared field is either `null` or absent. */
  async #editTable(part: Part): Promise<void> {
    const [field, value] = [this.#pick(FIELDS), this.#value() || this.#pick([null, undefined])];
    await this.#bucket.put(part.key, JSON.stringify({ ...(this.#bucket.json(part.key) as object), [field]: value }));
    [part.values, part.isFresh] = [this.#valuesAt(part.key), false];
    this.#note('edit');
  }

  async #rename(part: Part, step: number): Promise<void> {
    const key = `${part.key}-${step}`;
    await moveKey(openKeys(this.#bucket.engine), { bucket: 'b', key: part.key }, { bucket: 'b', key });
    [part.key, part.moves] = [key, part.moves + 1];
    this.#note('rename');
  }

  async #delete(part: Part): Promise<void> {
    if (this.#parts.length === 1) return;
    await this.#bucket.put(part.key, undefined);
    part.moves += 1;
    this.#parts = this.#parts.filter((other) => other !== part);
    this.#note('delete');
  }

  #editCopy({ of, values, seen }: Row): void {
    const at = this.#below(FIELDS.length);
    values[at] = this.#below(6) === 0 ? of.values[at]! : this.#value();
    seen[at]!.add(values[at]);
  }

  async #importCopy(copy: Copy): Promise<void> {
    const options: Partial<SheetImport> = { ...(this.#below(2) === 0 && WINDOW), ...this.#pick(OPTIONS) };
    const report = await this.#import(csvOf(copy.map(({ of, values }) => ({ ...of, values }))), options);
    const file = copy.map(({ of, values }) => `${of.key}=${values.join()}`).join(' ');
    this.#note(`import of copy ${this.#copies.indexOf(copy)}, ${file}, ${JSON.stringify(options)}`);
    for (const part of this.#parts) {
      const values = this.#valuesAt(part.key);
      for (const [at, now] of values.entries()) this.#checkCell(copy, part, at, { now, report, options });
      part.isFresh &&= isDeepStrictEqual(values, part.values);
      part.values = values;
    }
    for (const { key } of this.#adoptNewRecords()) {
      const sources = copy.filter(({ of }) => of.key === key || of.part.key === key);
      const isMeant = sources.some(({ of, values }) => of.base === undefined || !isDeepStrictEqual(values, of.values));
      assert.ok(isMeant, `an unedited row has added ${key}`);
    }
  }

  #checkCell(copy: Copy, part: Part, at: number, outcome: Omit<Outcome, 'old'>): void {
    const { now, options } = outcome;
    const [old = EMPTY, id] = [part.values[at], cellId(part.key, at)];
    const rows = copy.filter(({ of }) => cellId(of.key, at) === id);
    const own = rows.find(({ of }) => of.part === part && of.moves === part.moves && of.base !== undefined);
    if (own !== undefined && rows.length === 1) checkWithBase(own, copy.indexOf(own) + 2, at, { ...outcome, old });
    const sources = rows.filter(({ values }) => values[at] === now);
    if (now === old) return;
    assert.ok(sources.length > 0, `no row has the ${now} of ${id}`);
    const isUpdate = options.keyColumn !== undefined && rows[0]?.of.base === undefined && this.#imported.has(id + old);
    const isSeen = sources.some(({ seen }) => seen[at]!.has(old)) || (old === EMPTY && part.isFresh);
    assert.ok(isSeen || isUpdate || options.onConflict === 'overwrite', `the unseen ${old} of ${id} is lost`);
    own?.of.written[at]!.push(now);
    this.#imported.add(id + now);
  }

  #adoptNewRecords(): readonly Part[] {
    const keys = this.#liveKeys().filter((key) => !this.#parts.some((part) => part.key === key));
    const added = keys.map((key) => ({ key, values: this.#valuesAt(key), moves: 0, isFresh: true }));
    for (const { key, values } of added) values.forEach((value, at) => this.#imported.add(cellId(key, at) + value));
    this.#parts.push(...added);
    return added;
  }

  #import(file: Buffer, options: Partial<SheetImport>): Promise<SheetReport> {
    const writer = { job: String((this.#jobs += 1)) };
    return importSheet(this.#bucket.engine, file, { bucket: 'b', contentType: '', dryRun: false, writer, ...options });
  }

  #liveKeys(): readonly string[] {
    return this.#bucket.keys.filter((key) => this.#bucket.text(key) !== undefined);
  }

  #valuesAt(key: string): Values {
    const record = this.#bucket.json(key) ?? assert.fail(`${key} is gone`);
    return FIELDS.map((field) => Number((record as Record<string, unknown>)[field] ?? EMPTY));
  }

  #note(step: string): void {
    const table = this.#liveKeys().map((key) => `${key}=${this.#valuesAt(key).join()}`);
    this.log.push(`${step}: ${table.join(' ')}`);
  }

  /** Few values, so that edits often return to an earlier one. */
  #value(): number {
    return this.#below(6);
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#below(items.length)]!;
  }

  #below(count: number): number {
    return Math.floor(this.#random.unit() * count);
  }
}

interface Outcome {
  readonly old: number;
  readonly now: number;
  readonly report: SheetReport;
  readonly options: Partial<SheetImport>;
}

/** With a base, the outcome of each cell is determined, and no edit is dropped without a report. */
function checkWithBase({ of, values }: Row, row: number, at: number, { old, now, report, options }: Outcome): void {
  const [field, cell, exported, written] = [FIELDS[at], values[at]!, of.values[at], of.written[at]!];
  const isListed = (cells: SheetReport['conflicts'] = []): boolean =>
    cells.some((one) => one.row === row && one.column === field);
  const hasFailed = report.failures.some((one) => one.row === row);
  const isKnown = cell === exported || written.includes(cell);
  const isConflict = cell !== old && !isKnown && (written.length > 0 || old !== exported);
  const isKept = cell !== old && isKnown && written.length > 0 && cell !== written.at(-1);
  const isWritten = !hasFailed && (isConflict ? options.onConflict === 'overwrite' : !isKnown);
  assert.deepEqual(
    { at, now, isConflict: isListed(report.conflicts), isKept: isListed(report.keptCells) },
    { at, now: isWritten ? cell : old, isConflict, isKept: isKept && !hasFailed },
  );
  assert.equal(
    hasFailed,
    options.onConflict === undefined && report.conflicts?.some((one) => one.row === row) === true,
  );
}

test('an import replaces no value that the file’s author had not seen', async () => {
  const failures: string[] = [];
  for (let seed = FIRST; seed <= LAST; seed += 1) {
    const office = new Office(new SeededRandom(seed, 'sheets'), await openBucket());
    await office.run().catch((error: unknown) => failures.push([`seed ${seed}`, ...office.log, error].join('\n')));
  }
  assert.equal(failures.length, 0, `${failures.length} seeds failed. The first:\n${failures[0]}`);
});
