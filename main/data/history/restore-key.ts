/**
 * Restores one key to its state at a given time. The old value is written as a new version, so the history keeps
 * the replaced one. If the history no longer covers that time, the result is `unknown`.
 */
import { asLastChanged, EMPTY_CONTEXT } from '../../../p2p/index.ts';
import type { BucketSettings, CausalContext, HistoryOutcome, ReadOutcome } from '../../../p2p/index.ts';
import { isByMember, writeKind } from '../../../p2p/write-id.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { OfflineDeviceCollector } from '../../base/engine/away.ts';
import type { KeyName, RestoreChange } from '../../contract/index.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { type Keys, type KeysOptions, mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import { hasSameValue } from '../../base/formats/values.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { contextOf, isDeparture, isLive } from '../../base/formats/versions.ts';
import { DAY_MS } from '../../shared/time-of-day.ts';
import {
  locate,
  type Trail,
  loadHistoryTrail,
  type TrailVersion,
  closingMarks,
  resolveRecordOrigin,
  marksToRestore,
} from '../moves/index.ts';

/** `skipped`: somebody wrote the key after it was planned. `restored`: the job wrote it before a restart. */
export type KeyRestored =
  | { readonly is: 'unchanged' }
  | { readonly is: 'unknown' }
  | { readonly is: 'skipped' }
  | { readonly is: 'restored' }
  | { readonly is: 'changed'; readonly change: Omit<RestoreChange, 'key'> };

export interface KeyPlan {
  /** The key had a value when it was listed. */
  readonly isListedLive?: boolean;
  readonly writeId?: string;
  /** Whether a current version is one that the restore was meant to replace. */
  readonly isPlanned?: (now: Version) => boolean;
}

type Version = ReadOutcome['siblings'][number];
type Then = TrailVersion | 'absent' | 'unknown';

/** A restore stops waiting for automatic merges this long after its first wait. */
const MERGE_WAIT_MS = 15_000;
const MERGE_POLL_MS = 250;
const NOTHING = { value: undefined, contentType: '' } as const;

export class KeyRestorer {
  readonly #engine: Engine;
  readonly #reach: Keys;
  readonly #fallback: boolean;
  #waitsUntilMs: number | undefined;
  /** Offline devices that may hold the only copy of a newer write. */
  readonly away = new OfflineDeviceCollector();

  constructor(engine: Engine, options: KeysOptions & { readonly fallback: boolean }) {
    const keys = openKeys(engine, options);
    [this.#reach, this.#engine, this.#fallback] = [keys, keys.engine, options.fallback];
  }

  /**
   * @param at Wall-clock time in milliseconds.
   * @throws ApiError if the key cannot be read or written.
   */
  async restore(
    name: KeyName,
    at: number,
    dryRun: boolean,
    { isListedLive = false, writeId, isPlanned = () => true }: KeyPlan = {},
  ): Promise<KeyRestored> {
    const read = await (this.#fallback ? unlessUnreachable(this.#read(name, at)) : this.#read(name, at));
    if (read === undefined) return { is: 'unknown' };
    const [history, now] = read;
    this.away.note(now);
    if (writeId !== undefined && now.siblings.some((one) => one.writeId === writeId)) return { is: 'restored' };
    // A restore keeps titles. The note is restored at its new key, unless that key is newer than the listing.
    if (hasOnlyDepartures(now) && isListedLive) return { is: 'unknown' };
    const deleted = await this.#deletedSince(name, at, now, history);
    if (deleted === 'absent') return { is: 'unchanged' };
    const settings = this.#engine.bucketSettings(name.bucket);
    const then = deleted ?? this.#stateAt(at, now.siblings, history, settings);
    // This comes first, because a picture may have returned with its note since it was planned.
    if (isSame(now.siblings, then)) return { is: 'unchanged' };
    if (now.siblings.length === 1 && !now.siblings.every(isPlanned)) return { is: 'skipped' };
    if (isOnlyRelinkedSince(at, [...now.siblings, ...history.versions], settings)) return { is: 'unchanged' };
    if (then === 'unknown') {
      const isConflict = now.siblings.length > 1;
      if (!isConflict) this.away.note({ away: history.silent });
      return { is: 'unknown' };
    }
    const past = then === 'absent' ? EMPTY_CONTEXT : await this.#marksFor(name, now, then);
    if (typeof past === 'string') return { is: past };
    return { is: 'changed', change: await this.#change(name, now, then, { dryRun, past, writeId }) };
  }

  /** For a vacated key, the state at `at` of a record that was deleted there before another record took the key. */
  async #deletedSince(name: KeyName, at: number, now: ReadOutcome, { versions }: Trail): Promise<Then | undefined> {
    if (!hasOnlyDepartures(now)) return undefined;
    const ports = openKeys(this.#engine);
    let state: Then = 'absent';
    for (const version of mergesAutomatically(ports, name.bucket) ? versions : []) {
      const { writtenAt, until } = version;
      if (until !== undefined && until <= at) continue;
      const origin = await resolveRecordOrigin(ports, name, version);
      const found = origin === undefined ? undefined : await locate(ports, { ...name, origin });
      if (found?.state !== 'deleted' || !isSameKey(found.name, name)) continue;
      if (writtenAt <= at && until !== undefined) return { ...version, otherRecord: true };
      state = 'unknown';
    }
    return state;
  }

  /** The marks that give the write the origin of `then`. A record that has moved to another team does not return. */
  async #marksFor(
    name: KeyName,
    now: ReadOutcome,
    then: TrailVersion,
  ): Promise<CausalContext | 'unchanged' | 'unknown'> {
    if (then.otherRecord !== true && now.siblings.some(isLive)) return EMPTY_CONTEXT;
    const ports = openKeys(this.#engine);
    const origin = await resolveRecordOrigin(ports, then.at ?? name, then);
    if (origin === undefined) return 'unknown';
    const { state } = await locate(ports, { ...name, origin });
    if (state === 'departed') return 'unchanged';
    if (then.otherRecord !== true) return closingMarks(contextOf(now));
    return state === 'live' ? 'unknown' : marksToRestore(ports, name, contextOf(now), origin, then.dot);
  }

  async #change(
    name: KeyName,
    now: ReadOutcome,
    then: Version | 'absent',
    {
      dryRun,
      past,
      writeId,
    }: { readonly dryRun: boolean; readonly past: CausalContext; readonly writeId: string | undefined },
  ): Promise<Omit<RestoreChange, 'key'>> {
    const { value, contentType } = then === 'absent' ? NOTHING : then;
    const wasGone = !now.siblings.some(isLive);
    if (!dryRun)
      await this.#reach.write({
        ...name,
        context: now.context,
        past,
        value,
        contentType,
        ...(writeId !== undefined && { writeId }),
      });
    const becomes = value === undefined ? 'deleted' : wasGone ? 'back' : 'earlier';
    return { becomes, was: now.siblings[0]?.dot ?? '', ...(then !== 'absent' && { then: then.dot }) };
  }

  /** A key in conflict is `unknown`: a timestamp cannot choose between siblings. */
  #stateAt(at: number, siblings: readonly Version[], history: Trail, settings: BucketSettings): Then {
    // Records that were created at one key in turn never need it at the same time.
    const versions =
      history.hasMoved !== true && history.versions.some(({ otherRecord }) => otherRecord === true)
        ? history.versions.toSorted((a, b) => b.writtenAt - a.writtenAt)
        : history.versions.filter(({ otherRecord }) => otherRecord !== true);
    const [now, ...others] = siblings;
    if (others.length > 0) return 'unknown';
    if (now !== undefined && now.writtenAt <= at) return now;
    const then = versions.find(({ writtenAt }) => writtenAt <= at);
    // Two notes would need this key: the one that had it then, and the one that has moved here since.
    const wasElsewhere = then === undefined || then.at !== undefined;
    if (wasElsewhere && history.versions.some((one) => hadKeyBy(at, one))) return 'unknown';
    // The history is thinned, so other versions or a deletion may have existed between two retained versions.
    if (then !== undefined)
      return then.until !== undefined && at < then.until ? lastCopyOf(then, [...siblings, ...versions]) : 'unknown';
    const first = versions.at(-1) ?? now;
    return first?.isFirst === true && this.#isAll(at, history, settings) ? 'absent' : 'unknown';
  }

  /**
   * Whether the key did not exist before its oldest retained version. An empty context on that version is not proof,
   * because its writer may not have read first.
   */
  #isAll(
    at: number,
    { versions, unbroken, silent, isWhole }: HistoryOutcome,
    { resolution, historyVersions, historyDays }: BucketSettings,
  ): boolean {
    // Before the retention period the key may have existed and been deleted without a trace.
    if (at < this.#engine.earliestMs() - historyDays * DAY_MS) return false;
    const hasAnswers = silent.length === 0 && isWhole;
    // In a last-writer-wins bucket a write also replaces unseen versions, but the oldest replaced version is always
    // retained.
    if (resolution === 'lww') return hasAnswers && historyVersions > 0;
    return (hasAnswers && versions.length < historyVersions) || unbroken === versions.length;
  }

  /** A record that was just created beside a deletion is no conflict: an automatic merge is about to drop the deletion. */
  async #read(name: KeyName, at: number): Promise<readonly [Trail, ReadOutcome]> {
    const { clock } = this.#engine;
    const both = () => Promise.all([this.#trail(name, at), this.#reach.read(name)]);
    let read = await both();
    while (read.some(isCreatedBesideDeletion) && mergesAutomatically(this.#engine, name.bucket)) {
      this.#waitsUntilMs ??= clock.nowMs() + MERGE_WAIT_MS;
      if (clock.nowMs() >= this.#waitsUntilMs) break;
      await clock.sleep(MERGE_POLL_MS);
      read = await both();
    }
    return read;
  }

  /** Includes the earlier versions of a record that has moved here since `at`, and that a new record has replaced. */
  async #trail(name: KeyName, at: number): Promise<Trail> {
    const ports = openKeys(this.#engine);
    const history = await this.#reach.history(name);
    const trail = await loadHistoryTrail(ports, name, history, { withLate: false });
    const oldest = trail.versions.at(-1);
    if (trail.hasMoved === true || oldest?.otherRecord !== true || oldest.writtenAt <= at) return trail;
    const earlier = await loadHistoryTrail(
      ports,
      name,
      { ...history, siblings: [oldest], versions: [] },
      { withLate: false },
    );
    const versions = [...trail.versions, ...earlier.versions.map((one) => ({ ...one, otherRecord: true as const }))];
    return { ...trail, versions, silent: earlier.silent, isWhole: earlier.isWhole };
  }
}

function hasOnlyDepartures({ siblings }: ReadOutcome): boolean {
  return siblings.length > 0 && siblings.every(isDeparture);
}

function isCreatedBesideDeletion({ siblings }: Pick<ReadOutcome, 'siblings'>): boolean {
  const live = siblings.filter(isLive);
  return siblings.length > 1 && live.length === 1 && live.every(({ isFirst }) => isFirst === true);
}

/** Whether the version shows that another record was at this key by that time. */
function hadKeyBy(time: number, { otherRecord, at, writtenAt }: TrailVersion): boolean {
  return otherRecord === true && at === undefined && writtenAt <= time;
}

/**
 * Whether every write since `at` only rewrote links. Reverting those writes would break the links, since a restore
 * keeps the new titles. The newest versions are all retained, so none is missing among them.
 */
function isOnlyRelinkedSince(
  at: number,
  newestFirst: readonly Version[],
  { historyVersions }: BucketSettings,
): boolean {
  const count = newestFirst.findIndex(({ writtenAt }) => writtenAt <= at);
  const since = newestFirst.slice(0, count);
  const isRelinked = (one: Version): boolean => writeKind(one) === 'relink';
  // The edits in a merge are listed themselves, but a late edit is listed only as the write that carried it here.
  const isMechanical = (one: Version): boolean => isLive(one) && isByMember(one) && writeKind(one) !== 'follow';
  return count > 0 && count <= historyVersions && since.some(isRelinked) && since.every(isMechanical);
}

/** A later copy of a version has the links that moves have rewritten. */
function lastCopyOf(version: TrailVersion, newestFirst: readonly TrailVersion[]): TrailVersion {
  const { writtenAt, writtenBy } = asLastChanged(version);
  const isCopy = (one: TrailVersion): boolean => {
    const change = asLastChanged(one);
    // Two imports can give different contents the same date.
    if (writeKind(one) === 'import') return false;
    return change !== one && change.writtenAt === writtenAt && change.writtenBy === writtenBy;
  };
  return (
    newestFirst.find((one) => one === version || (one.otherRecord === version.otherRecord && isCopy(one))) ?? version
  );
}

function isSame(siblings: readonly Version[], then: Then): boolean {
  const [now, ...others] = siblings;
  if (then === 'unknown') return false;
  if (then === 'absent') return siblings.every(({ value }) => value === undefined);
  if (now === undefined || others.length > 0 || now.contentType !== then.contentType) return false;
  return now.value === then.value || hasSameValue(now, then);
}
