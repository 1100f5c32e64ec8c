/**
 * Updates the entries that a move has outdated without knowing it: the id was issued on another device meanwhile, or the
 * mover stopped halfway. This must happen before the move log drops the move, or its deletion is collected.
 */
import { IDS_BUCKET, MOVES_BUCKET } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { readMoves } from '../moves/move-log.ts';
import { updateId } from './ids.ts';
import { type IdEngine, idOfEntry, Registry } from './registry.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { eachLimit } from '../../shared/each-limit.ts';

export interface UpdaterInit {
  readonly engine: IdEngine & Pick<Engine, 'onKeyChange' | 'onNotice' | 'ownersOf'>;
  readonly self: string;
  /** Changes are ignored while this returns true. */
  readonly isPaused?: () => boolean;
  /** Starts a timer and returns a function that cancels it. */
  readonly after: (ms: number, run: () => void) => () => void;
  readonly failed: (error: unknown) => void;
}

/** Members take turns, so that usually only the first one writes. */
const FIRST_MS = 2_000;
const TURN_MS = 3_000;
const TURNS_MAX = 8;
/** The scan finds the changes that a restart or a full queue has dropped. */
const FIRST_SCAN_MS = 20 * 60_000;
const SCAN_MS = 24 * 3_600_000;
const WAITING_MAX = 50_000;

type Lookup = (registry: Registry) => Promise<readonly string[]> | readonly string[];

export class IdUpdater {
  readonly #init: UpdaterInit;
  readonly #registry: Registry;
  readonly #unsubscribes: readonly (() => void)[];
  /** Each lookup returns the ids that one change may concern. */
  readonly #waiting = new Map<string, Lookup>();
  /** The ids whose moves have arrived only in part. The next change may complete them. */
  readonly #arriving = new Set<string>();
  #cancelRound: (() => void) | undefined;
  #cancelScan: () => void;
  #isStopped = false;

  constructor(init: UpdaterInit) {
    this.#init = init;
    const { engine } = init;
    this.#registry = new Registry(inBatches(engine));
    this.#unsubscribes = [
      engine.onKeyChange(IDS_BUCKET, (key) => {
        const id = idOfEntry(key);
        if (id !== undefined) this.#add(key, () => [id]);
      }),
      engine.onKeyChange(MOVES_BUCKET, (log) => this.#add(`log ${log}`, (registry) => idsMovedIn(registry, log))),
      engine.onNotice((notice) => {
        if (!('by' in notice && 'context' in notice)) return;
        const { bucket, key, kind, isMove = false } = notice;
        if (isMove || kind === 'conflict' || kind === 'resolved')
          this.#add(`key ${bucket}\0${key}`, (registry) => registry.idsAt({ bucket, key }));
      }),
    ];
    this.#cancelScan = this.#scanAfter(FIRST_SCAN_MS);
  }

  stop(): void {
    this.#isStopped = true;
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
    this.#cancelRound?.();
    this.#cancelScan();
  }

  #add(change: string, lookup: Lookup): void {
    if (this.#waiting.size < WAITING_MAX) this.#waiting.set(change, lookup);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#cancelRound !== undefined || this.#isStopped || this.#waiting.size === 0) return;
    const { engine, self, after } = this.#init;
    const turn = Math.min(TURNS_MAX, Math.max(0, engine.ownersOf(IDS_BUCKET, '-').indexOf(self)));
    this.#cancelRound = after(FIRST_MS + turn * TURN_MS, () => {
      void this.#round().then(() => {
        this.#cancelRound = undefined;
        this.#schedule();
      });
    });
  }

  async #round(): Promise<void> {
    const [lookups, ids] = [[...this.#waiting.values()], new Set(this.#arriving)];
    this.#waiting.clear();
    if (!this.#registry.exists) return;
    await eachLimit(lookups, UNSIZED_KEYS, (lookup) =>
      this.#attempt(async () => {
        for (const id of await lookup(this.#registry)) ids.add(id);
      }),
    );
    // Two ids may share a key's list, which concurrent updates would overwrite.
    for (const id of ids) await this.#update(id);
  }

  #scanAfter(ms: number): () => void {
    return this.#init.after(ms, () => {
      this.#cancelScan = this.#scanAfter(SCAN_MS);
      void this.#attempt(async () => {
        for await (const id of this.#registry.all()) await this.#update(id);
      });
    });
  }

  #update(id: string): Promise<void> {
    return this.#attempt(async () => {
      const { state } = await updateId(this.#registry, id);
      if (state !== 'arriving') this.#arriving.delete(id);
      else if (this.#arriving.size < WAITING_MAX) this.#arriving.add(id);
    });
  }

  async #attempt(work: () => Promise<void>): Promise<void> {
    if (this.#isStopped || this.#init.isPaused?.() === true) return;
    await work().catch((error: unknown) => {
      if (!this.#isStopped) this.#init.failed(error);
    });
  }
}

/** A device that stores only part of a bucket receives no notice of the move itself. */
async function idsMovedIn(registry: Registry, log: string): Promise<readonly string[]> {
  const last = (await readMoves(registry.ports, log)).at(-1);
  return last === undefined ? [] : [...(await registry.idsAt(last.from)), ...(await registry.idsAt(last.to))];
}
