/** Adds the new key to the activity log's moves. A notice does not name it, so it is read later, in the background. */
import type { KeyMove } from '../../contract/index.ts';
import type { ActivityLog, MovedEntry } from './activity.ts';

/** The log entry of a move may arrive after its deletion. */
const RETRY_MS = 5_000;
const TRIES_MAX = 6;

export type FindMove = (entry: MovedEntry) => Promise<KeyMove | undefined>;

export class ActivityMoves {
  readonly #activity: ActivityLog;
  readonly #find: FindMove;
  readonly #unsubscribe: () => void;
  /** The failed lookups by entry id. */
  #failures = new Map<number, { readonly tries: number; readonly atMs: number }>();
  #timer: NodeJS.Timeout | undefined;
  #isRunning = false;
  #isStopped = false;

  constructor(activity: ActivityLog, find: FindMove) {
    this.#activity = activity;
    this.#find = find;
    this.#unsubscribe = activity.onChange(() => void this.run());
  }

  stop(): void {
    this.#isStopped = true;
    this.#unsubscribe();
    clearTimeout(this.#timer);
  }

  async run(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    clearTimeout(this.#timer);
    const entries = this.#activity.movesWithoutTarget();
    this.#failures = new Map([...this.#failures].filter(([id]) => entries.some((entry) => entry.id === id)));
    for (const entry of entries) if (!this.#isStopped) await this.#lookUp(entry);
    this.#isRunning = false;
    const isLeft = this.#activity.movesWithoutTarget().some(({ id }) => this.#triesOf(id) < TRIES_MAX);
    if (isLeft && !this.#isStopped) this.#timer = setTimeout(() => void this.run(), RETRY_MS).unref();
  }

  async #lookUp(entry: MovedEntry): Promise<void> {
    const tries = this.#triesOf(entry.id);
    const failedAtMs = this.#failures.get(entry.id)?.atMs ?? -Infinity;
    if (tries >= TRIES_MAX || performance.now() - failedAtMs < RETRY_MS / 2) return;
    const move = await this.#find(entry).catch(() => undefined);
    if (move === undefined) this.#failures.set(entry.id, { tries: tries + 1, atMs: performance.now() });
    else if (!this.#isStopped) this.#activity.setMove(entry.id, move);
  }

  #triesOf(id: number): number {
    return this.#failures.get(id)?.tries ?? 0;
  }
}
