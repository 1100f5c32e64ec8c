/** Loads a database up to a size, and keeps a snapshot. A killed load continues where it was. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { figure } from '../results.ts';
import { copyFolder, folderBytes, readJson, saveJson, snapshotOf } from './folder.ts';
import { indexesOf } from './keys.ts';
import { type Database, putInBatches, readInBatches, type Server, withServer } from './server.ts';
import { addUsage, type Cost, higherOf, type Memory, memoryOf, NO_COST, settle, type Usage, usageOf } from './usage.ts';

export interface Loaded {
  /** The cost of the second half of the keys, or of those since the previous snapshot if they are fewer. */
  readonly batches: Cost;
  readonly peak: Memory;
  readonly rested: Memory;
  readonly diskBytes: number;
}

export interface LoadOptions {
  readonly restMs: number;
  /** The load gives up once its puts have taken this long, over all runs. */
  readonly budgetMs: number;
}

interface Progress {
  /** All keys below this index are acknowledged. Some of the next `STEP_KEYS` may exist too. */
  readonly keys: number;
  readonly putMs: number;
  /** The size that `batches` and `peak` belong to. */
  readonly size: number;
  readonly batches: Cost;
  readonly peak: Memory;
}

/** The progress is saved after this many keys. */
const STEP_KEYS = 20_000;
const LOG_EVERY_KEYS = 100_000;
const SAMPLE_MS = 250;
const UNMEASURED = { batches: NO_COST, peak: { residentBytes: 0, anonymousBytes: 0 } };

/** Returns `undefined` unless the snapshot is complete. */
export function readLoaded(home: string, size: number): Loaded | undefined {
  return readJson(`${snapshotOf(home, size)}.json`) as Loaded | undefined;
}

/** Does nothing if the snapshot exists, and makes none if the budget runs out. */
export async function load(database: Database, home: string, size: number, options: LoadOptions): Promise<void> {
  if (readLoaded(home, size) !== undefined) return;
  const loader = new Loader(home, size, options);
  if (!loader.hasTime) return;
  const folder = join(home, 'loading');
  if (loader.isEmpty) rmSync(folder, { recursive: true, force: true });
  const figures = await withServer(database.start(folder), (server) => loader.run(server));
  if (figures === undefined) return;
  const snapshot = snapshotOf(home, size);
  rmSync(snapshot, { recursive: true, force: true });
  copyFolder(folder, snapshot);
  const loaded: Loaded = { ...figures, diskBytes: folderBytes(snapshot) };
  saveJson(`${snapshot}.json`, loaded);
  console.error(`${database.name}, ${figure(size)} keys, load: ${JSON.stringify(loaded)}`);
}

class Loader {
  readonly #file: string;
  readonly #options: LoadOptions;
  #progress: Progress;

  constructor(home: string, size: number, options: LoadOptions) {
    this.#file = join(home, 'progress.json');
    this.#options = options;
    const saved = (readJson(this.#file) as Progress | undefined) ?? { keys: 0, putMs: 0, size, ...UNMEASURED };
    if (saved.keys >= size && saved.size !== size)
      throw new Error(`${home} has passed ${figure(size)} keys without a snapshot. Use another --dir for this size.`);
    this.#progress = saved.size === size ? saved : { ...saved, size, ...UNMEASURED };
  }

  get isEmpty(): boolean {
    return this.#progress.keys === 0;
  }

  get hasTime(): boolean {
    const { keys, size, putMs } = this.#progress;
    return keys === size || putMs < this.#options.budgetMs;
  }

  /** Returns `undefined` if the budget runs out. */
  async run(server: Server): Promise<Omit<Loaded, 'diskBytes'> | undefined> {
    const { size } = this.#progress;
    const sampler = setInterval(() => {
      this.#progress = { ...this.#progress, peak: higherOf(this.#progress.peak, memoryOf(server)) };
    }, SAMPLE_MS);
    try {
      await this.#completeStep(server);
      await this.#putUntil(server, Math.floor(size / 2));
      await this.#putUntil(server, size, await settle(server));
    } finally {
      clearInterval(sampler);
    }
    if (this.#progress.keys < size) return undefined;
    await sleep(this.#options.restMs);
    const { batches, peak } = this.#progress;
    return { batches, peak, rested: memoryOf(server) };
  }

  /** Completes a step that a killed run began. Writing its keys twice would give them siblings. */
  async #completeStep(server: Server): Promise<void> {
    const { keys, size } = this.#progress;
    const step = indexesOf(keys, Math.min(size, keys + STEP_KEYS));
    const found = await readInBatches(server, step);
    const begun = step.slice(0, found.findLastIndex(Boolean) + 1);
    await putInBatches(
      server,
      begun.filter((_, at) => found[at] === undefined),
    );
    this.#save({ keys: keys + begun.length });
  }

  /** @param start The usage of the idle server. If it is given, the keys are measured until the server is idle again. */
  async #putUntil(server: Server, end: number, start?: Usage): Promise<void> {
    let before = start;
    while (this.#progress.keys < end && this.hasTime) {
      const { keys: from, putMs, batches } = this.#progress;
      const keys = Math.min(end, from + STEP_KEYS);
      const beganMs = performance.now();
      await putInBatches(server, indexesOf(from, keys));
      const tookMs = performance.now() - beganMs;
      const after = before && (keys === end ? await settle(server) : usageOf(server));
      const cost = before && after ? addUsage(batches, keys - from, before, after) : batches;
      this.#save({ keys, putMs: putMs + tookMs, batches: cost });
      before = after;
      if (keys % LOG_EVERY_KEYS < STEP_KEYS)
        console.error(`${figure(keys)} keys, ${figure(((keys - from) * 1_000) / tookMs)} a second`);
    }
  }

  #save(changes: Partial<Progress>): void {
    this.#progress = { ...this.#progress, ...changes };
    saveJson(this.#file, this.#progress);
  }
}
