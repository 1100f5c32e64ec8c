/** The way in which features read and write keys. Requests are retried while the engine is overloaded. */
import { randomUUID } from 'node:crypto';
import { contextOfToken, isInternalBucket } from '../../../p2p/index.ts';
import type {
  AvailablePolicyName,
  Command,
  ExportOutcome,
  HistoryOutcome,
  Outcome,
  ReadOutcome,
  WriteOutcome,
} from '../../../p2p/index.ts';
import type { KeyName, WriteResult } from '../../contract/index.ts';
import { decodeManifest, type Manifest } from '../formats/manifest.ts';
import { expectWithRetry } from './backoff.ts';
import { batching } from './batches.ts';
import type { Engine } from './engine.ts';
import type { KeyOrder } from './key-order.ts';
import { orWithoutQuorum } from './offline-fallback.ts';
import { type EngineStep, type KeyEngine, withSteps } from './steps.ts';
import { timeLimit } from './time-limit.ts';

/** Protects the parts of a large file from garbage collection while its manifest is written. */
export interface FileKeeper {
  keep(name: KeyName & { w?: unknown }, manifest: Manifest, put: () => Promise<WriteResult>): Promise<WriteResult>;
}

/** The options apply in this order. */
export interface KeysOptions {
  /** Repeats a request that finds no quorum with the devices that are reachable. Default: `true`. */
  readonly fallback?: boolean;
  /** Records each put for an undo. See `journalWrites`. */
  readonly journal?: EngineStep | undefined;
  /** Required by code that copies versions between keys, because a version may be a large file. */
  readonly files?: FileKeeper | undefined;
  /**
   * `first-reply` waits for no quorum. The other values name the policy of every get (`p2p/kernel/get-policies.ts`).
   * `prompt` also waits for no quorum, and leaves the policy alone in internal buckets. `local` and `own` apply only in
   * buckets that every device stores. With `own`, read again when the key arrives.
   */
  readonly reads?: 'first-reply' | Extract<AvailablePolicyName, 'prompt' | 'local' | 'own'>;
  readonly timeoutMs?: number | undefined;
  /** Admits the commands of one event loop turn together. A command's `batch` joins that command's batch. */
  readonly batched?: true | symbol | undefined;
}

type KeyPut = Omit<Extract<Command, { readonly kind: 'put' }>, 'kind' | 'w'>;

export interface Keys<E extends KeyEngine = KeyEngine> extends Pick<KeyEngine, 'clock' | 'bucketSettings'> {
  /** Runs other commands with the same options, but without the fallback. */
  readonly engine: E;
  /** The default policy is `available`. */
  readonly read: (name: KeyName & { readonly policy?: AvailablePolicyName }) => Promise<ReadOutcome>;
  /** Reads the complete state of a key for a backup. */
  readonly export: (name: KeyName) => Promise<ExportOutcome>;
  /** Includes versions beyond the bucket's `historyVersions`. With `isHere`, a local copy suffices. */
  readonly history: (name: KeyName & { readonly isHere?: boolean }) => Promise<HistoryOutcome>;
  readonly put: (put: KeyPut) => Promise<WriteOutcome>;
  /** Like `put`, but returns only the context of the write. */
  readonly write: (put: KeyPut) => Promise<string>;
  /** Runs code that reads keys in order to write them, after the earlier updates of these keys. */
  readonly inTurn: KeyOrder['run'];
}

/**
 * After a failed quorum, the next requests skip it for this long. Waiting for each of thousands of keys would take
 * hours.
 */
const SKIP_QUORUM_MS = 5_000;

/** Open keys once for each operation: the result has one batch, and remembers a failed quorum. */
export function openKeys<E extends KeyEngine>(base: E, options: KeysOptions = {}): Keys<E> {
  const { fallback = true, journal, files, reads, timeoutMs, batched } = options;
  const steps = [
    journal,
    files && keepingFiles(files),
    reads && reading(reads),
    timeoutMs === undefined ? undefined : timeLimit(timeoutMs),
    batched && batching(batched === true ? undefined : batched),
  ];
  const engine = withSteps<E>(
    base,
    steps.filter((step) => step !== undefined),
  );
  let skipQuorumUntilMs = Number.NEGATIVE_INFINITY;

  function execute<Kind extends Outcome['kind']>(withQuorum: Command, withoutQuorum: Command, kind: Kind) {
    const run = (command: Command) => expectWithRetry(engine, command, kind);
    if (!fallback) return run(withQuorum);
    if (engine.clock.nowMs() < skipQuorumUntilMs) return run(withoutQuorum);
    return orWithoutQuorum(
      () => run(withQuorum),
      () => {
        skipQuorumUntilMs = engine.clock.nowMs() + SKIP_QUORUM_MS;
        return run(withoutQuorum);
      },
    );
  }

  function put(given: KeyPut): Promise<WriteOutcome> {
    const command: Command = { kind: 'put', ...(fallback && { writeId: randomUUID() }), ...given };
    return execute(command, { ...command, w: 'any' }, 'written');
  }

  return {
    engine,
    clock: engine.clock,
    bucketSettings: (bucket) => engine.bucketSettings(bucket),
    read(name) {
      const command: Command = { kind: 'get', policy: 'available', ...name };
      return execute(command, { ...command, r: 'one' }, 'read');
    },
    export: (name) => execute({ kind: 'export', ...name }, { kind: 'export', ...name, acceptsStale: true }, 'exported'),
    history(name) {
      const command: Command = { kind: 'history', ...name, withOlder: true };
      return execute(command, { ...command, r: 'one', acceptsMiss: true }, 'history');
    },
    put,
    write: async (given) => (await put(given)).context,
    inTurn: (names, work) => engine.keyOrder.run(names, work),
  };
}

export type LocalPolicyName = Extract<AvailablePolicyName, `local${string}`>;

/** Reads this device's copy of a key. If it has no value, the first reply of an owner counts. */
export function readLocal(
  engine: Pick<Engine, 'execute' | 'clock'>,
  name: KeyName & { readonly policy?: LocalPolicyName },
): Promise<ReadOutcome> {
  return expectWithRetry(engine, { kind: 'get', policy: 'local', ...name, r: 'one' }, 'read');
}

/** Succeeds as soon as any device has stored the write. */
export function writeWithoutQuorum(engine: Pick<Engine, 'execute' | 'clock'>, put: KeyPut): Promise<WriteOutcome> {
  return expectWithRetry(engine, { kind: 'put', ...put, w: 'any' }, 'written');
}

function reading(reads: NonNullable<KeysOptions['reads']>): EngineStep {
  if (reads === 'local' || reads === 'own')
    return (command, next) =>
      next.execute(
        command.kind === 'get' && next.bucketSettings(command.bucket).n === 'all'
          ? { ...command, policy: reads }
          : command,
      );
  return (command, next) => {
    if (command.kind !== 'get' && command.kind !== 'history') return next.execute(command);
    const isPrompt = reads === 'prompt' && !isInternalBucket(command.bucket);
    return next.execute(isPrompt ? { ...command, r: 'one', policy: reads } : { ...command, r: 'one' });
  };
}

function keepingFiles(files: FileKeeper): EngineStep {
  return async (command, next) => {
    if (command.kind !== 'put' || command.value === undefined) return next.execute(command);
    const manifest = decodeManifest(command.value, command.contentType);
    if (manifest === undefined) return next.execute(command);
    const { bucket, key, w } = command;
    const put = (): Promise<WriteOutcome> => expectWithRetry(next, command, 'written');
    return { ...(await files.keep({ bucket, key, w }, manifest, put)), kind: 'written' };
  };
}

/** Gives each read the key's whole context as `withHidden`, so that it has the marks of hidden versions too. */
export function withHiddenContexts(keys: Keys): Keys {
  return {
    ...keys,
    async read({ bucket, key }) {
      const read = await keys.read({ bucket, key });
      return { ...read, withHidden: contextOfToken(bucket, key, read.context) };
    },
  };
}

/** Whether the bucket keeps siblings and merges them automatically. Only then do late edits follow moves. */
export function mergesAutomatically(source: Pick<Keys, 'bucketSettings'>, bucket: string): boolean {
  const { merging, resolution } = source.bucketSettings(bucket);
  return merging === 'auto' && resolution === 'siblings';
}
