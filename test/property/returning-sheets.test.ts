// @tier ci
/**
 * An import replaces no value that the file's author had not seen, unless an option says so. Three people fill in copies
 * of shared exports and import them, some repeatedly, while teammates edit the table. `SHEET_SEEDS=A-B` sets the seeds.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SheetReport } from '../../main/contract/index.ts';
import { beginBucket } from '../../main/data/folders/everywhere.ts';
import { exportTable, importSheet, type SheetImport } from '../../main/exchange/sheets/index.ts';
import { cellToText } from '../../main/shared/fields/cell.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { type Bucket, openBucket } from '../unit/main/exchange/sheets/bucket.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['SHEET_SEEDS'] ?? '1-20').split('-').map(Number);
const STEPS = 24;
const KEYS = ['Bolt', 'Nut', 'Saw'];
const FIELDS = ['n', 'price'];
const CELLS = KEYS.flatMap((key, at) => FIELDS.map((field) => ({ key, field, row: at + 2 })));
const WINDOW = { keepsLater: true, titles: true, readsAmounts: true, withPhrases: true };
const OPTIONS = [{}, {}, {}, { keyColumn: 'key' }, { onConflict: 'keep' }, { onConflict: 'overwrite' }] as const;

/** A value for each of `CELLS`. */
type Values = readonly number[];

interface Export {
  readonly values: Values;
  /** The heading and each row's base. Empty if the export has none. */
  readonly bases: readonly string[];
  /** For each cell, the values that imports of this export's copies have written. */
  readonly written: readonly number[][];
}

interface Copy {
  readonly of: Export;
  readonly values: number[];
  /** For each cell, the exported value and those that the author has typed. */
  readonly seen: readonly Set<number>[];
}

function valuesIn(bucket: Bucket): Values {
  return CELLS.map(({ key, field }) => (bucket.json(key) as Record<string, number>)[field]!);
}

function csvOf(values: Values, bases: readonly string[] = []): Buffer {
  const rows = KEYS.map((key, at) => [key, ...values.slice(at * FIELDS.length, (at + 1) * FIELDS.length)]);
  return Buffer.from(
    [['key', ...FIELDS], ...rows].map((cells, at) => [...cells, ...bases.slice(at, at + 1)]).join('\n'),
  );
}

class Office {
  readonly log: string[] = [];
  readonly #random: SeededRandom;
  readonly #bucket: Bucket;
  readonly #copies: Copy[] = [];
  /** For each cell, the values that any import has written. */
  readonly #imported = CELLS.map(() => new Set<number>());
  #jobs = 0;

  constructor(random: SeededRandom, bucket: Bucket) {
    [this.#random, this.#bucket] = [random, bucket];
  }

  async run(): Promise<void> {
    if (this.#below(3) > 0) await beginBucket(this.#bucket.engine, 'b');
    const first = CELLS.map(() => this.#value());
    await this.#import(csvOf(first), {});
    first.forEach((value, at) => this.#imported[at]!.add(value));
    await this.#export();
    for (let step = 0; step < STEPS; step += 1) {
      const [dice, copy] = [this.#below(12), this.#copies[this.#below(this.#copies.length)]!];
      if (dice === 0) await this.#export();
      else if (dice < 4) await this.#editTable();
      else if (dice < 8) this.#editCopy(copy);
      else await this.#importCopy(copy);
    }
  }

  async #export(): Promise<void> {
    const base = this.#below(3) > 0;
    const { rows } = await exportTable(this.#bucket.engine, 'b', { base, only: KEYS });
    const bases = base ? Array.from(rows, (cells) => cellToText(cells.at(-1))) : [];
    const values = valuesIn(this.#bucket);
    const of = { values, bases, written: CELLS.map(() => []) };
    for (let person = 0; person < 3; person += 1)
      this.#copies.push({ of, values: [...values], seen: values.map((value) => new Set([value])) });
    this.log.push(`export ${values.join()} ${base ? 'with' : 'without'} a base`);
  }

  async #editTable(): Promise<void> {
    const { key, field } = CELLS[this.#below(CELLS.length)]!;
    await this.#bucket.put(key, JSON.stringify({ ...(this.#bucket.json(key) as object), [field]: this.#value() }));
    this.log.push(`table ${valuesIn(this.#bucket).join()}`);
  }

  #editCopy({ of, values, seen }: Copy): void {
    const at = this.#below(CELLS.length);
    values[at] = this.#below(6) === 0 ? of.values[at]! : this.#value();
    seen[at]!.add(values[at]);
  }

  async #importCopy(copy: Copy): Promise<void> {
    const options: Partial<SheetImport> = { ...(this.#below(2) === 0 && WINDOW), ...OPTIONS[this.#below(6)] };
    const before = valuesIn(this.#bucket);
    const report = await this.#import(csvOf(copy.values, copy.of.bases), options);
    const after = valuesIn(this.#bucket);
    this.log.push(
      `copy ${this.#copies.indexOf(copy)} ${copy.values.join()} ${JSON.stringify(options)}: ${after.join()}`,
    );
    for (const at of CELLS.keys()) {
      const [old = 0, now = 0] = [before[at], after[at]];
      if (now !== old) this.#checkReplaced(copy, at, old, options);
      if (copy.of.bases.length > 0) checkWithBase(copy, at, { old, now, report, options });
      if (now === old) continue;
      assert.equal(now, copy.values[at]);
      copy.of.written[at]!.push(now);
      this.#imported[at]!.add(now);
    }
  }

  #checkReplaced({ of, seen }: Copy, at: number, old: number, { onConflict, keyColumn }: Partial<SheetImport>): void {
    const isUpdate = keyColumn !== undefined && of.bases.length === 0 && this.#imported[at]!.has(old);
    assert.ok(seen[at]!.has(old) || onConflict === 'overwrite' || isUpdate, `the unseen ${old} in cell ${at} is lost`);
  }

  #import(file: Buffer, options: Partial<SheetImport>): Promise<SheetReport> {
    const writer = { job: String((this.#jobs += 1)) };
    return importSheet(this.#bucket.engine, file, { bucket: 'b', contentType: '', dryRun: false, writer, ...options });
  }

  /** Few values, so that edits often return to an earlier one. */
  #value(): number {
    return 1 + this.#below(6);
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
function checkWithBase({ of, values }: Copy, at: number, { old, now, report, options }: Outcome): void {
  const { row, field } = CELLS[at]!;
  const [cell, exported, written] = [values[at]!, of.values[at], of.written[at]!];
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
