/**
 * One key as it was at a time. Nothing is taken back: what it held then is written over what it holds
 * now, as people would, so that it can be undone in the same way. What the history no longer has is
 * said, never guessed.
 */
import type { BucketSettings, HistoryOutcome, ReadOutcome } from '../../p2p/index.ts';
import type { Engine } from '../engine/engine.ts';
import { ApiError } from '../contract/api-error.ts';
import { Away } from '../engine/away.ts';
import type { KeyName, RestoredKey } from '../contract/index.ts';
import { Reach } from '../engine/offline-fallback.ts';

export type KeyRestored =
  | { readonly is: 'unchanged' }
  | { readonly is: 'unknown' }
  | ({ readonly is: 'changed' } & RestoredKey);

type Version = ReadOutcome['siblings'][number];
type Then = Version | 'absent' | 'unknown';

const DAY_MS = 24 * 3_600_000;
const NOTHING = { value: undefined, contentType: '' } as const;

export class KeyRestorer {
  readonly #engine: Engine;
  readonly #reach: Reach;
  readonly #isHereEnough: boolean;
  /** Devices that may have later work which nobody else has. */
  readonly away = new Away();

  /** @param isHereEnough While others are away, this device is enough. */
  constructor(engine: Engine, isHereEnough: boolean) {
    [this.#engine, this.#reach, this.#isHereEnough] = [engine, new Reach(engine, isHereEnough), isHereEnough];
  }

  /** @param at Wall ms. @throws ApiError when the key cannot be read or written now. */
  async restore(name: KeyName, at: number, dryRun: boolean): Promise<KeyRestored> {
    const read = await this.#read(name).catch((error: unknown) => {
      if (this.#isHereEnough && error instanceof ApiError && error.code === 'QUORUM_UNREACHABLE') return undefined;
      throw error;
    });
    if (read === undefined) return { is: 'unknown' };
    const [history, now] = read;
    this.away.note(now);
    const then = this.#stateAt(at, now.siblings, history, this.#engine.bucketSettings(name.bucket));
    if (then === 'unknown') {
      const isConflict = now.siblings.length > 1;
      if (!isConflict) this.away.note({ away: history.silent });
      return { is: 'unknown' };
    }
    if (isSame(now.siblings, then)) return { is: 'unchanged' };
    const isGone = then === 'absent' || then.value === undefined;
    const wasGone = now.siblings.every(({ value }) => value === undefined);
    const context = dryRun ? now.context : await this.#write(name, then === 'absent' ? NOTHING : then, now.context);
    return {
      is: 'changed',
      key: name.key,
      becomes: isGone ? 'deleted' : wasGone ? 'back' : 'earlier',
      context,
      was: now.siblings[0]?.dot ?? '',
      ...(then !== 'absent' && { then: then.dot }),
    };
  }

  /** False: somebody has written to the key since, or what was there before is no longer kept; it stays as it is. */
  async undo(bucket: string, { key, becomes, context, was, then }: RestoredKey): Promise<boolean> {
    const name = { bucket, key };
    const [history, now] = await this.#read(name);
    // The history keeps no deletions.
    const before = becomes === 'back' ? NOTHING : history.versions.find(({ dot }) => dot === was);
    // An undo that broke off has been here, or the way back had not.
    const isBefore = now.siblings.length === 1 && now.siblings[0]?.dot === was;
    if (isBefore || (before !== undefined && isSame(now.siblings, before))) return true;
    const restored = becomes === 'deleted' ? 'absent' : history.versions.find(({ dot }) => dot === then);
    const isLast = history.versions[0]?.dot === was && restored !== undefined && isSame(now.siblings, restored);
    const isUntouched = now.siblings.length === 1 && (now.context === context || isLast);
    if (before === undefined || !isUntouched) return false;
    await this.#write(name, before, now.context);
    return true;
  }

  /** People merge a conflict; a time cannot decide it. */
  #stateAt(at: number, siblings: readonly Version[], history: HistoryOutcome, settings: BucketSettings): Then {
    const { versions } = history;
    const [now, ...others] = siblings;
    if (others.length > 0) return 'unknown';
    if (now !== undefined && now.writtenAt <= at) return now;
    const then = versions.find(({ writtenAt }) => writtenAt <= at);
    // Between two versions that are kept there may have been others, or a deletion.
    if (then !== undefined) return then.until !== undefined && at < then.until ? then : 'unknown';
    const first = versions.at(-1) ?? now;
    return first?.isFirst === true && this.#isAll(at, history, settings) ? 'absent' : 'unknown';
  }

  /** Whether nothing was there before the first version that is kept. Its writer had seen nothing, but may not have looked. */
  #isAll(
    at: number,
    { versions, unbroken, silent, isWhole }: HistoryOutcome,
    { resolution, historyVersions, historyDays }: BucketSettings,
  ): boolean {
    // Versions of an earlier life, and its deletion, are forgotten by then.
    if (at < this.#engine.earliestMs() - historyDays * DAY_MS) return false;
    const hasAnswers = silent.length === 0 && isWhole;
    // There a write replaces what its writer has not seen. Of what was replaced since, the oldest is always kept.
    if (resolution === 'lww') return hasAnswers && historyVersions > 0;
    return (hasAnswers && versions.length < historyVersions) || unbroken === versions.length;
  }

  #read(name: KeyName): Promise<readonly [HistoryOutcome, ReadOutcome]> {
    return Promise.all([this.#reach.history(name), this.#reach.read(name)]);
  }

  #write(
    name: KeyName,
    { value, contentType }: Pick<Version, 'value' | 'contentType'>,
    context: string,
  ): Promise<string> {
    return this.#reach.write({ ...name, context, value, contentType });
  }
}

function isSame(siblings: readonly Version[], then: Pick<Version, 'value' | 'contentType'> | 'absent'): boolean {
  const [now, ...others] = siblings;
  if (then === 'absent') return siblings.every(({ value }) => value === undefined);
  if (now === undefined || others.length > 0 || now.contentType !== then.contentType) return false;
  return now.value === undefined || then.value === undefined
    ? now.value === then.value
    : Buffer.compare(now.value, then.value) === 0;
}
