/** Encrypts or decrypts the data folder of a running member. settle.ts describes the state on disk. */
import type { DataKey } from '../../../storage/cipher/data-key.ts';
import { keyOfWords, newDataKey, unlockWordsOf } from '../../base/formats/printed-words.ts';
import type { DeviceKey, Parts } from '../../base/engine/engine.ts';
import { within } from '../../base/runtime/clock.ts';
import { convertFiles } from '../../base/runtime/convert-files.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { ApiError, errorWithPhrase, fromDiskError } from '../../contract/api-error.ts';
import type {
  Conversion,
  ConversionObstacle,
  DataEncryption,
  DataEncryptionAnswer,
  Params,
  Phrase,
  PlainPlace,
} from '../../contract/index.ts';
import { messageOf } from '../../shared/message-of.ts';
import { t } from '../../shared/messages/encryption.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { CallGate } from './gate.ts';
import { findPlainPlaces } from './plain-places.ts';
import { begin, cleanUp, commit, type Direction, type Interrupted, replaceOriginals, stagingOf } from './settle.ts';
import { bytesNeeded, type Source, stageFolders } from './stage.ts';

export interface SwitchInit {
  readonly dataDir: string;
  /** The data folder that the process was started on. */
  readonly launchDir: string;
  readonly disk: Parts['conversion'];
  readonly deviceKey: DeviceKey;
  readonly interrupted: Interrupted | undefined;
  /** The work that a conversion must not interrupt, if any. */
  readonly activity: () => Promise<'jobRunning' | 'busy' | undefined>;
  /** Whether this member is in no team, on a device that encrypts another. */
  readonly isNewBesideEncrypted: () => Promise<boolean>;
  /** The plain files outside the data folder. */
  readonly plainOutside: () => Promise<readonly PlainPlace[]>;
  /** Stops the session and closes the store. */
  readonly suspend: () => Promise<void>;
  /** Reverses `suspend`. It may be repeated after a failure. */
  readonly resume: () => Promise<void>;
}

interface Obstacle {
  readonly reason: ConversionObstacle['reason'];
  readonly error: ApiError;
}

const MEGABYTE = 1_000_000;
/** How long running calls may take before the session stops. */
const DRAIN_MS = 5_000;
const RETRY_MS = 1_000;
/** The rest of the progress stands for the single files and the restart of the session. */
const FOLDERS_PERCENT = 95;

export class EncryptionSwitch {
  readonly gate = new CallGate();
  readonly #scope: Scope;
  readonly #init: SwitchInit;
  readonly #requests = new SerialQueue();
  /** The key whose words were shown. It outlasts a failed conversion, so that a printed sheet stays right. */
  #offered: DataKey | undefined;
  #converting: Conversion | undefined;
  #error: ApiError | undefined;
  #staysPlain: readonly PlainPlace[] = [];
  #work: Promise<void> | undefined;
  #isDeclined = false;

  constructor(scope: Scope, init: SwitchInit) {
    this.#scope = scope;
    this.#init = init;
    if (init.interrupted !== undefined)
      this.#error = new ApiError('INTERNAL', t.phrase('interrupted', { to: init.interrupted.to }));
    if (init.interrupted?.to === 'encrypted') this.#offered = init.interrupted.key;
    scope.onStop(() => this.#work);
  }

  get converting(): Conversion | undefined {
    return this.#converting;
  }

  get warnings(): readonly Phrase[] {
    return this.#error?.phrase === undefined ? [] : [this.#error.phrase];
  }

  /** Deletes the leftovers of a conversion. Never rejects. */
  async cleanUp(): Promise<void> {
    await cleanUp(this.#init.dataDir, this.#init.deviceKey).catch((error: unknown) => {
      const failure = this.#failure('leftovers', error);
      this.#error ??= failure;
    });
  }

  state(): Promise<DataEncryption> {
    return this.#requests.run(() => this.#state());
  }

  /** @throws ApiError `BAD_REQUEST` if a team would be plain although nobody has declined encryption. */
  async requireChoice(): Promise<void> {
    if (await this.#needsChoice()) throw new ApiError('BAD_REQUEST', t.phrase('memberNeedsChoice'));
  }

  /** A decline counts for one attempt to create or join a team. After a failed one, it would apply to another team. */
  forgetDecline(): void {
    this.#isDeclined = false;
  }

  /** @throws ApiError `BAD_REQUEST`, `OVERLOADED`, `STORE_READ_ONLY`, `CONVERTING`. */
  set({ enabled, words }: Params<'setDataEncryption'>): Promise<DataEncryptionAnswer> {
    return this.#requests.run(async () => {
      const to = enabled ? 'encrypted' : 'plain';
      if (this.#converting?.to !== to) this.gate.check();
      if (enabled && words !== undefined) await this.#checkWords(words);
      this.#isDeclined = !enabled && (await this.#init.isNewBesideEncrypted());
      if (this.#converting !== undefined) return this.#state();
      if (enabled === this.#isEnabled) {
        this.#error = undefined;
        await this.cleanUp();
        return this.#state();
      }
      const obstacle = await this.#obstacle();
      if (obstacle !== undefined) throw obstacle.error;
      await this.#findPlain();
      if (enabled && words === undefined)
        return { ...this.#describe(), words: unlockWordsOf((this.#offered ??= await newDataKey())) };
      if (this.#scope.signal.aborted) throw new ApiError('OVERLOADED', 'The member is stopping.');
      this.#work = this.#run(to);
      return this.#describe();
    });
  }

  /** Runs a change of the device key, during which no conversion begins. @throws ApiError `CONVERTING`. */
  changeKey(change: () => Promise<void>): Promise<void> {
    return this.#requests.run(() => {
      this.gate.check();
      return change();
    });
  }

  get #isEnabled(): boolean {
    return this.#converting === undefined ? this.#scope.files.key !== undefined : this.#converting.to === 'plain';
  }

  get #source(): Source {
    return { dataDir: this.#init.dataDir, disk: this.#init.disk, fromKey: this.#scope.files.key };
  }

  async #state(): Promise<DataEncryption> {
    if (this.#converting !== undefined) return this.#describe();
    await this.#findPlain();
    return { ...this.#describe(await this.#obstacle()), ...((await this.#needsChoice()) && { needsChoice: true }) };
  }

  async #needsChoice(): Promise<boolean> {
    return !this.#isEnabled && !this.#isDeclined && this.#init.isNewBesideEncrypted();
  }

  #describe(obstacle?: Obstacle): DataEncryption {
    return {
      enabled: this.#isEnabled,
      converting: this.#converting ?? null,
      error: this.#error === undefined ? null : errorWithPhrase(this.#error),
      obstacle: obstacle === undefined ? null : { ...obstacle, error: errorWithPhrase(obstacle.error) },
      staysPlain: this.#staysPlain,
    };
  }

  async #findPlain(): Promise<void> {
    this.#staysPlain = [
      ...(await findPlainPlaces(this.#source, this.#init.launchDir)),
      ...(await this.#init.plainOutside()),
    ];
  }

  async #checkWords(words: string): Promise<void> {
    const expected = this.#scope.files.key ?? this.#offered;
    if (expected === undefined) throw new ApiError('BAD_REQUEST', t.phrase('wordsOutdated'));
    if ((await keyOfWords(words)).check !== expected.check) throw new ApiError('BAD_REQUEST', t.phrase('wordsDiffer'));
  }

  async #obstacle(): Promise<Obstacle | undefined> {
    const { dataDir, disk, deviceKey } = this.#init;
    if (deviceKey.protectedBy === null)
      return { reason: 'keyUnprotected', error: new ApiError('BAD_REQUEST', t.phrase('keyUnprotected')) };
    const activity = await this.#activity();
    if (activity !== undefined) return activity;
    const missing = (await bytesNeeded(this.#source)) - (await disk.freeBytes(dataDir));
    if (missing <= 0) return undefined;
    const megabytes = String(Math.ceil(missing / MEGABYTE));
    return { reason: 'noSpace', error: new ApiError('STORE_READ_ONLY', t.phrase('noSpace', { megabytes })) };
  }

  async #activity(): Promise<Obstacle | undefined> {
    const reason = await this.#init.activity();
    return reason && { reason, error: new ApiError('OVERLOADED', t.phrase(reason)) };
  }

  /** Never rejects. */
  async #run(to: Direction): Promise<void> {
    const { dataDir, deviceKey, suspend, resume } = this.#init;
    const { clock, emit, signal } = this.#scope;
    const toKey = to === 'encrypted' ? this.#offered : undefined;
    const drained = this.gate.close();
    let isSuspended = false;
    this.#error = undefined;
    this.#report({ to, percent: 0 });
    try {
      await cleanUp(dataDir, deviceKey);
      await begin(dataDir, to);
      if (toKey !== undefined) await deviceKey.setDataKey(toKey);
      await within(clock, DRAIN_MS, drained);
      signal.throwIfAborted();
      const obstacle = await this.#activity();
      if (obstacle !== undefined) throw obstacle.error;
      isSuspended = true;
      await suspend();
      await this.#convert(to, toKey);
    } catch (error) {
      if (!signal.aborted) this.#error = this.#failure('failed', error);
    }
    // The next start settles the folder.
    if (signal.aborted) return;
    await this.cleanUp();
    if (isSuspended && !(await this.#untilDone(resume))) return;
    this.#converting = undefined;
    if (this.#isEnabled) this.#offered = undefined;
    this.gate.open();
    emit({ type: 'team' });
    emit({ type: 'dataEncryption', converting: null });
  }

  async #convert(to: Direction, toKey: DataKey | undefined): Promise<void> {
    const { dataDir, deviceKey } = this.#init;
    const { files, signal } = this.#scope;
    const staging = { ...this.#source, toKey, signal };
    await stageFolders(staging, (share) => this.#report({ to, percent: Math.floor(share * FOLDERS_PERCENT) }));
    await files.exclusive(async () => {
      const damaged = await convertFiles({ ...staging, to: stagingOf(dataDir).files });
      if (damaged.length > 0) this.#scope.log('warn', 'Damaged files were not converted.', { damaged });
      signal.throwIfAborted();
      try {
        await commit(dataDir, to);
      } finally {
        // A rename that reports a failure may have happened, so the state on disk decides.
        const isSettled = await this.#untilDone(async () => files.use(await replaceOriginals(dataDir, deviceKey)));
        if (!isSettled) files.lock();
      }
    });
  }

  /** Retries a step without which the member cannot work. Returns false if the member stops first. */
  async #untilDone(step: () => Promise<void>): Promise<boolean> {
    const { clock, emit, signal } = this.#scope;
    const earlier = this.#error;
    while (!signal.aborted) {
      try {
        await step();
        this.#error = earlier;
        return true;
      } catch (error) {
        if (this.#error === earlier) this.#error = this.#failure('delayed', error);
        emit({ type: 'dataEncryption', converting: this.#converting ?? null });
        await clock.sleep(RETRY_MS, signal);
      }
    }
    return false;
  }

  #report(converting: Conversion): void {
    if (converting.percent <= (this.#converting?.percent ?? -1)) return;
    this.#converting = converting;
    this.#scope.emit({ type: 'dataEncryption', converting });
  }

  #failure(outcome: 'failed' | 'delayed' | 'leftovers', thrown: unknown): ApiError {
    this.#scope.log('warn', 'A step of converting the data folder failed.', { outcome, err: thrown });
    const error = fromDiskError(thrown);
    if (!(error instanceof ApiError)) return new ApiError('INTERNAL', t.phrase(outcome, { reason: messageOf(error) }));
    const reason = error.code === 'STORE_READ_ONLY' ? t.phrase('diskFull') : (error.phrase ?? error.message);
    return new ApiError(error.code, t.phrase(outcome, { reason }));
  }
}
