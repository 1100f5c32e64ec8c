/** The files and keys that a mirror could not bring into step, and when it tries each again. */
import { isLocked } from '../../base/disk/program-files.ts';
import { ApiError, fromDiskError } from '../../contract/api-error.ts';
import type { MirrorError } from '../../contract/index.ts';
import { t } from '../../shared/messages/mirror.ts';
import { type Backoff, backoff, type Clock } from '../../base/runtime/clock.ts';
import { messageOf } from '../../shared/message-of.ts';

/** For a change that cannot be stored or written. */
const BACKOFF: Backoff = { firstMs: 2_000, maxMs: 5 * 60_000 };
/** No event reports that a program has closed a file. */
const LOCKED_BACKOFF: Backoff = { ...BACKOFF, maxMs: 10_000 };

export const PROBLEMS_MAX = 100;

/** The reasons for which a file is in use. `isPolled` if no event reports the end of the use. */
const USES = {
  lock: { isDatabase: false, isReleasable: true, isPolled: false },
  /** A process has the file open for writing. */
  writer: { isDatabase: false, isReleasable: true, isPolled: true },
  /** A log or a hot journal may have rows. */
  log: { isDatabase: true, isReleasable: false, isPolled: false },
  /** The side files have no rows, but a connection may be using them. */
  connection: { isDatabase: true, isReleasable: false, isPolled: true },
  /** The side files have no rows, and no connection is visible. */
  leftovers: { isDatabase: true, isReleasable: true, isPolled: false },
  /** The same, and SQLite's locks are free, so the next attempt removes the side files. */
  unlockedLeftovers: { isDatabase: true, isReleasable: true, isPolled: true },
} as const;

/** A change waits until a program closes its file. The mirror has not failed. */
export class InUseError extends ApiError {
  readonly path: string;
  readonly reason: keyof typeof USES;
  readonly isDatabase: boolean;
  readonly isReleasable: boolean;

  constructor(path: string, reason: keyof typeof USES) {
    const { isDatabase, isReleasable } = USES[reason];
    super('CHANGED_MEANWHILE', t.phrase(isDatabase ? 'databaseInUse' : 'inUse'));
    this.path = path;
    this.reason = reason;
    this.isDatabase = isDatabase;
    this.isReleasable = isReleasable;
  }
}

interface Failure {
  readonly error: MirrorError;
  readonly use: InUseError | undefined;
  /** The system has refused access, as Windows does while a program writes the file. */
  readonly isBusy: boolean;
  readonly count: number;
  readonly waitMs: number;
  readonly retryMs: number;
}

export class Failures {
  readonly #clock: Clock;
  readonly #byName = new Map<string, Failure>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get all(): ReadonlyMap<string, Failure> {
    return this.#byName;
  }

  add(name: string, error: unknown): void {
    const count = (this.#byName.get(name)?.count ?? 0) + 1;
    const isBusy = isLocked(error);
    const use = error instanceof InUseError ? error : undefined;
    const waitMs = backoff(isBusy || (use && USES[use.reason].isPolled) ? LOCKED_BACKOFF : BACKOFF, count);
    this.#byName.set(name, {
      error: toMirrorError(error),
      use,
      isBusy,
      count,
      waitMs,
      retryMs: this.#clock.nowMs() + waitMs,
    });
  }

  delete(name: string): void {
    this.#byName.delete(name);
  }

  isWaiting(name: string): boolean {
    return this.#clock.nowMs() < (this.#byName.get(name)?.retryMs ?? -Infinity);
  }

  /** Ends the waiting of one name, or of all. */
  retryNow(only?: string): void {
    for (const name of only === undefined ? this.#byName.keys() : [only]) {
      const failure = this.#byName.get(name);
      if (failure !== undefined) this.#byName.set(name, { ...failure, retryMs: -Infinity });
    }
  }

  /** The monotonic time of the next retry that is not due yet. */
  nextRetryMs(sinceMs: number): number {
    let next = Infinity;
    for (const { retryMs } of this.#byName.values()) if (retryMs > sinceMs) next = Math.min(next, retryMs);
    return next;
  }
}

export function departedError(): ApiError {
  return new ApiError('NOT_FOUND', t.phrase('departed'));
}

export function toApiError(thrown: unknown): ApiError {
  const error = fromDiskError(thrown);
  if (error instanceof ApiError) return error;
  if (isLocked(error)) return new ApiError('INTERNAL', t.phrase('locked'));
  return new ApiError('INTERNAL', t.phrase('diskError', { reason: messageOf(error) }));
}

export function toMirrorError(thrown: unknown): MirrorError {
  const { code, message, phrase } = toApiError(thrown);
  return { code, message, ...(phrase && { phrase }) };
}
