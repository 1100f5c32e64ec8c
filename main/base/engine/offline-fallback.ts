/**
 * The offline fallback: a request that finds no quorum is repeated with whichever devices are reachable. Such a write
 * is handed off when the offline devices return. The window always uses the fallback; other clients must opt in.
 */
import { randomUUID } from 'node:crypto';
import type { Command, ExportOutcome, HistoryOutcome, Outcome, ReadOutcome, WriteOutcome } from '../../../p2p/index.ts';
import type { KeyName, WriteOptions } from '../../contract/index.ts';
import { hasCode } from '../../shared/reads.ts';
import { expectWithRetry } from './backoff.ts';
import type { Engine } from './engine.ts';

/** Runs a write according to its `fallback` option. Both attempts share a write id, so they cannot become siblings. */
export function withFallback<Options extends WriteOptions, T>(
  params: Options,
  write: (options: Omit<Options, 'fallback'>) => Promise<T>,
): Promise<T> {
  if (params.fallback === undefined) return write(params);
  const { fallback, ...options } = params;
  if (!fallback) return write(options);
  const identified = { writeId: randomUUID(), ...options };
  return orWithoutQuorum(
    () => write(identified),
    () => write({ ...identified, w: 'any' }),
  );
}

async function orWithoutQuorum<T>(withQuorum: () => Promise<T>, withoutQuorum: () => Promise<T>): Promise<T> {
  try {
    return await withQuorum();
  } catch (error) {
    if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
    return withoutQuorum();
  }
}

/** After a failed quorum, the next requests skip it for this long. Waiting for each of thousands of keys would take hours. */
const SKIP_QUORUM_MS = 5_000;

type BulkPut = Omit<Extract<Command, { readonly kind: 'put' }>, 'kind' | 'w'>;

/** Reads and writes the many keys of one bulk operation, such as an import or a restore. */
export class BulkAccess {
  readonly #engine: Pick<Engine, 'execute' | 'clock'>;
  readonly #fallback: boolean;
  #skipQuorumUntilMs = Number.NEGATIVE_INFINITY;

  constructor(engine: Pick<Engine, 'execute' | 'clock'>, fallback: boolean) {
    this.#engine = engine;
    this.#fallback = fallback;
  }

  read(name: KeyName & { readonly acceptsUnfetched?: boolean }): Promise<ReadOutcome> {
    const get: Command = { kind: 'get', ...name, acceptsMiss: true };
    return this.#execute(get, { ...get, r: 'one' }, 'read');
  }

  /** Reads the complete state of a key for a backup. */
  export(name: KeyName): Promise<ExportOutcome> {
    const whole: Command = { kind: 'export', ...name };
    return this.#execute(whole, { ...whole, acceptsStale: true }, 'exported');
  }

  /** Includes versions beyond the bucket's `historyVersions`. With `isHere`, a local copy suffices. */
  history(name: KeyName & { readonly isHere?: boolean }): Promise<HistoryOutcome> {
    const history: Command = { kind: 'history', ...name, withOlder: true };
    return this.#execute(history, { ...history, r: 'one', acceptsMiss: true }, 'history');
  }

  /** Returns the context of the write. */
  async write(put: BulkPut): Promise<string> {
    return (await this.put(put)).context;
  }

  put(put: BulkPut): Promise<WriteOutcome> {
    const write: Command = { kind: 'put', ...(this.#fallback && { writeId: randomUUID() }), ...put };
    return this.#execute(write, { ...write, w: 'any' }, 'written');
  }

  #execute<Kind extends Outcome['kind']>(
    withQuorum: Command,
    withoutQuorum: Command,
    kind: Kind,
  ): Promise<Extract<Outcome, { readonly kind: Kind }>> {
    const run = (command: Command) => expectWithRetry(this.#engine, command, kind);
    if (!this.#fallback) return run(withQuorum);
    const { clock } = this.#engine;
    if (clock.nowMs() < this.#skipQuorumUntilMs) return run(withoutQuorum);
    return orWithoutQuorum(
      () => run(withQuorum),
      () => {
        this.#skipQuorumUntilMs = clock.nowMs() + SKIP_QUORUM_MS;
        return run(withoutQuorum);
      },
    );
  }
}
