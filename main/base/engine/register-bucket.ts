/**
 * An internal bucket whose values are sets of registers. A read joins a key's siblings, and a write replaces the
 * siblings that it joined, so a conflict never reaches a user.
 */
import { createHash, randomUUID } from 'node:crypto';
import { keyRef, type MemberId, type ReadOutcome, type Store, storedValues } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/errors.ts';
import { hasCode } from '../../shared/reads.ts';
import type { InternalBucketName } from '../formats/internal-buckets.ts';
import { parseRegisters, encode, joinRegisters, type Registers } from '../formats/registers.ts';
import type { Scope } from '../runtime/scope.ts';
import { WorkQueue } from '../runtime/work-queue.ts';
import { isReader } from './access.ts';
import type { Engine } from './engine.ts';
import { isSetUp, setUp } from './internal-buckets.ts';
import { workerRankOf } from './turns.ts';
import { openKeys, readLocal, writeWithoutQuorum } from './keys.ts';
import type { KeyEngine } from './steps.ts';

const TURN_MS = 1_000;

export interface Access {
  /** Uses a quorum if one is reachable. By default, only this device is waited for. */
  readonly withQuorum?: boolean;
  /** Does not ask other devices for a key that this one lacks. For reads without a quorum. */
  readonly trustsMiss?: boolean;
}

/** Returns the new registers. `stampAfter` returns the present time, or else the next stamp after the given one. */
export type Change = (registers: Registers, stampAfter: (earlier?: number) => number) => Registers | Promise<Registers>;

interface Stored extends Pick<ReadOutcome, 'context' | 'siblings'> {
  readonly registers: Registers;
  readonly hasLaterFormat: boolean;
}

export class RegisterBucket {
  readonly #bucket: InternalBucketName;
  readonly #afterJoin: (joined: Registers) => Registers;

  /** @param afterJoin Restores the feature's invariants among the joined registers. */
  constructor(bucket: InternalBucketName, afterJoin = (joined: Registers): Registers => joined) {
    this.#bucket = bucket;
    this.#afterJoin = afterJoin;
  }

  async read(engine: KeyEngine, key: string, { withQuorum = false, trustsMiss = false }: Access = {}): Promise<Stored> {
    const name = { bucket: this.#bucket, key };
    const policy = trustsMiss ? 'local-miss' : 'local';
    const read = withQuorum ? openKeys(engine).read(name) : readLocal(engine, { ...name, policy });
    const { siblings, context } = await read.catch((error: unknown) => {
      // Until its first write sets it up, the bucket has the default owners, which may all be offline.
      if (!hasCode(error, 'QUORUM_UNREACHABLE') || isSetUp(engine, this.#bucket)) throw error;
      return { siblings: [], context: '' };
    });
    const versions = siblings.map(({ value }) => value && parseRegisters(Buffer.from(value).toString()));
    const registers = this.#afterJoin(joinRegisters(versions.filter((version) => typeof version === 'object')));
    return { registers, context, siblings, hasLaterFormat: versions.includes('later') };
  }

  /** Reads this device's store without the engine, and so never waits for another member. */
  async readStored(store: Pick<Store, 'read'>, key: string, partitions: number): Promise<Registers> {
    const object = await store.read(keyRef(this.#bucket, key, partitions));
    const values = object === undefined ? [] : storedValues(object, false);
    const versions = values.map(({ value }) => parseRegisters(Buffer.from(value).toString()));
    return this.#afterJoin(joinRegisters(versions.filter((version) => typeof version === 'object')));
  }

  /**
   * Changes a key in one write, or in none if nothing differs. Updates apply in the order of their calls.
   * @throws ApiError `NEEDS_UPDATE` if the key has the format of a later release.
   */
  update(engine: KeyEngine, key: string, change: Change, access: Access = {}): Promise<Registers> {
    return engine.keyOrder.run({ bucket: this.#bucket, key }, async () => {
      const { registers, context, hasLaterFormat } = await this.read(engine, key, access);
      if (hasLaterFormat) throw new ApiError('NEEDS_UPDATE', t.phrase('laterRegisters'));
      const changed = await change(registers, (earlier = 0) =>
        Math.max(Math.floor(engine.clock.wallMs()), earlier + 1),
      );
      const text = encode(changed);
      if (text === encode(registers)) return registers;
      await setUp(engine, this.#bucket);
      await this.#write(engine, { key, text, context, writeId: randomUUID() }, access);
      return changed;
    });
  }

  /**
   * Joins siblings as soon as they meet. If one sibling has all registers already, members take turns.
   * Otherwise their joins could conflict with each other without end.
   * @param onlyKey Leaves other keys alone, which a program may have written before the bucket was in use.
   */
  keepJoined(
    scope: Scope,
    engine: KeyEngine & Pick<Engine, 'onConflict' | 'standing' | 'ownersOf'>,
    self: MemberId,
    onlyKey?: string,
  ): void {
    const bucket = this.#bucket;
    const failure = 'Registers could not be merged.';
    const joinKey = (key: string, postpone?: () => void): Promise<void> =>
      engine.keyOrder.run({ bucket, key }, () => this.#joinSiblings(engine, key, postpone));
    const postponed = new WorkQueue<string>(scope, {
      idOf: (key) => key,
      async run(key) {
        if (!isReader(engine)) await joinKey(key);
        return 'done';
      },
      failure,
      isDetached: true,
    });
    const unsubscribe = engine.onConflict((name) => {
      if (name.bucket !== bucket || (onlyKey !== undefined && name.key !== onlyKey) || isReader(engine)) return;
      const postpone = (): void => postponed.add(name.key, TURN_MS * (1 + workerRankOf({ engine, self }, name)));
      joinKey(name.key, postpone).catch((error: unknown) => scope.log('warn', failure, { bucket, err: error }));
    });
    scope.onStop(unsubscribe);
  }

  /**
   * Members that join the same siblings make the same write.
   * @param postpone Is called instead of a write that would repeat a sibling's value.
   */
  async #joinSiblings(engine: KeyEngine, key: string, postpone?: () => void): Promise<void> {
    const { registers, siblings, context, hasLaterFormat } = await this.read(engine, key);
    if (siblings.length < 2 || hasLaterFormat) return;
    const text = encode(registers);
    if (postpone && siblings.some(({ value }) => Buffer.from(value ?? []).toString() === text)) return postpone();
    const dots = siblings.map(({ dot }) => dot).sort();
    const writeId = createHash('sha256').update(`${dots.join()}\0${text}`).digest('base64url');
    await this.#write(engine, { key, text, context, writeId }, {});
  }

  async #write(
    engine: KeyEngine,
    { key, text, context, writeId }: Readonly<Record<'key' | 'text' | 'context' | 'writeId', string>>,
    { withQuorum = false }: Access,
  ): Promise<void> {
    const content = { value: Buffer.from(text), contentType: 'application/json' };
    const put = { bucket: this.#bucket, key, writeId, ...content, ...(context !== '' && { context }) };
    if (withQuorum) await openKeys(engine).write(put);
    else await writeWithoutQuorum(engine, put);
  }
}
