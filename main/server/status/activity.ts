/**
 * A bounded log of recent events. It is fed by the engine's notices (writes) and trace (members, repairs, hints,
 * transfers), and saved by `activity-file.ts`.
 *
 * Writes have their own buffer, so that a burst of them cannot evict other events. Similar events that are close in
 * time share one entry with a count. Every write passes through here, so adding an event takes constant time.
 */
import type { MemberId, MemberStatus, Notice, TraceEvent } from '../../../p2p/index.ts';
import type { KeyChange } from '../../base/engine/engine.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import type { Access, ActivityEntry, ActivityFact, ActivityPage, KeyMove } from '../../contract/index.ts';
import type { Clock } from '../../base/runtime/clock.ts';

/** The list keeps this many writes, and this many other events. The oldest are dropped. */
const WRITES_MAX = 300;
const EVENTS_MAX = 300;
/** Similar events within this time share an entry. */
const JOIN_MS = 5 * 60_000;
/** `onChange` is called at most this often. */
const NOTIFY_EVERY_MS = 500;
const MESSAGE_CHARS_MAX = 500;
/** In a burst of moves, only this many keys get their own entry. The others share one. */
const NAMED_MOVES_MAX = 8;
/** A pause of this length ends a burst. */
const BURST_PAUSE_MS = 5_000;

export type MovedEntry = Extract<ActivityEntry, { readonly by: string }>;

const IGNORED_KINDS = [
  'alone-again',
  'caught-up',
  'ring',
  'hint-stored',
  'owed',
  'refused',
  'rejected',
  'overloaded',
  'hints-full',
  'scrubbed',
  'write-acknowledged',
  'write-refused',
  'write-forwarded',
] as const;

interface Entry {
  readonly id: number;
  readonly name: string;
  readonly sinceMs: number;
  fact: ActivityFact;
  revision: number;
  atMs: number;
  count: number;
}

/** A bounded set of entries, ordered by last update. */
class Recent {
  readonly #max: number;
  readonly #entries = new Map<number, Entry>();
  readonly #latest = new Map<string, Entry>();

  constructor(max: number) {
    this.#max = max;
  }

  /** Returns the entry with this name if it is recent enough to absorb another event. */
  recent(name: string, nowMs: number): Entry | undefined {
    const entry = this.#latest.get(name);
    return entry !== undefined && Math.abs(nowMs - entry.atMs) <= JOIN_MS ? entry : undefined;
  }

  get(id: number): Entry | undefined {
    return this.#entries.get(id);
  }

  /** Makes the entry the newest, and evicts the oldest if the set is full. */
  keep(entry: Entry): void {
    this.#entries.delete(entry.id);
    this.#entries.set(entry.id, entry);
    this.#latest.set(entry.name, entry);
    if (this.#entries.size <= this.#max) return;
    for (const oldest of this.#entries.values()) {
      this.#entries.delete(oldest.id);
      if (this.#latest.get(oldest.name) === oldest) this.#latest.delete(oldest.name);
      return;
    }
  }

  /** Entries that are new or have grown since a revision. */
  after(revision: number): readonly Entry[] {
    return [...this.#entries.values()].filter((entry) => entry.revision > revision);
  }

  clear(): void {
    this.#entries.clear();
    this.#latest.clear();
  }
}

/** Errors that affect the whole data folder. */
const TROUBLES = {
  copied: 'Another device is running with a copy of this device’s data folder.',
  stale: 'The data folder is out of date. Downloading the missing changes.',
  behind: 'The data folder is too old to sync. Ringleaf is archiving it and downloading the team’s data again.',
} as const;

function isTrouble(event: TraceEvent): event is Extract<TraceEvent, { readonly kind: keyof typeof TROUBLES }> {
  return event.kind in TROUBLES;
}

export class ActivityLog {
  readonly #clock: Pick<Clock, 'wallMs' | 'after'>;
  readonly #onChange: () => void;
  readonly #writes = new Recent(WRITES_MAX);
  readonly #events = new Recent(EVENTS_MAX);
  readonly #statuses = new Map<MemberId, MemberStatus>();
  readonly #accesses = new Map<MemberId, Access>();
  /** The number of moved keys in the current burst, by kind, bucket and writer. */
  readonly #burst = new Map<string, number>();
  #burstId = 0;
  #lastMoveMs = -Infinity;
  readonly #offline = new Set<MemberId>();
  #isChangePending = false;
  #sinceMs: number;
  #hasBegun = false;
  #revision = 0;

  /** @param onChange Called shortly after new events. */
  constructor(clock: Pick<Clock, 'wallMs' | 'after'>, onChange: () => void) {
    this.#clock = clock;
    this.#onChange = onChange;
    this.#sinceMs = clock.wallMs();
  }

  /** Increases whenever an entry is added or updated. */
  get revision(): number {
    return this.#revision;
  }

  /**
   * Starts the log of a team session.
   * @param saved Entries of earlier sessions, newest first. New events never join them.
   */
  reset(saved: readonly ActivityEntry[] = []): void {
    this.#writes.clear();
    this.#events.clear();
    this.#statuses.clear();
    this.#accesses.clear();
    this.#offline.clear();
    this.#hasBegun = false;
    this.#sinceMs = this.#clock.wallMs();
    for (const { id, revision, since, at, count, ...fact } of saved.toReversed()) {
      const recent = 'bucket' in fact ? this.#writes : this.#events;
      recent.keep({ id, name: '', sinceMs: Date.parse(since), fact, revision, atMs: Date.parse(at), count });
      this.#revision = Math.max(this.#revision, id, revision);
    }
  }

  /** Records the members' initial statuses, so that only later changes are logged. */
  begin(members: Iterable<{ readonly member: MemberId; readonly status: MemberStatus }>): void {
    for (const { member, status } of members) this.#statuses.set(member, status);
    this.#hasBegun = true;
  }

  /**
   * @param after Only entries with a later revision are returned.
   * @param all Includes the kinds `columns` and `access`.
   */
  page({ after, limit, all = false }: Readonly<{ after: number; limit: number; all?: boolean }>): ActivityPage {
    const entries = [...this.#writes.after(after), ...this.#events.after(after)]
      .filter(({ fact }) => all || (fact.kind !== 'columns' && fact.kind !== 'access'))
      .sort((a, b) => b.revision - a.revision);
    return { since: toIso(this.#sinceMs), latest: this.#revision, entries: entries.slice(0, limit).map(toEntry) };
  }

  notice(notice: Notice): void {
    if (notice.kind === 'members' || notice.kind === 'copies' || notice.kind === 'merging' || notice.kind === 'typing')
      return;
    const { kind, bucket, key, by, writtenAt, isMergedByItself: byItself, isExpired: expired } = notice;
    if (notice.isMove === true) return this.#move({ kind, bucket, key, by, writtenAt: toIso(writtenAt), moved: true });
    const name = `${byItself === true ? 'merged' : expired === true ? 'expired' : kind}\0${bucket}\0${key}\0${by}`;
    this.#add(this.#writes, name, () => ({
      kind,
      bucket,
      key,
      by,
      writtenAt: toIso(writtenAt),
      ...(byItself && { byItself }),
      ...(notice.isDeleted && { deleted: true }),
      ...(expired && { expired }),
    }));
  }

  /** Logs a write to a folder's schema, unless it only joins concurrent versions. */
  columnsChanged(folder: string, { kind, by: member, writtenAt, isMergedByItself, isRepeated }: KeyChange): void {
    if (kind === 'resolved' || isMergedByItself === true || isRepeated === true) return;
    const fact = { kind: 'columns', folder, member, writtenAt: toIso(writtenAt) } as const;
    this.#add(this.#events, `columns\0${folder}\0${member}`, () => fact);
  }

  /** Logs the access of a member if it differs from the last one reported. */
  setAccess(member: MemberId, access: Access): void {
    const before = this.#accesses.get(member) ?? access;
    this.#accesses.set(member, access);
    if (access !== before)
      this.#add(this.#events, `access\0${member}\0${access}`, () => ({ kind: 'access', member, access }));
  }

  /** The entries at old keys that lack `move`, oldest first. */
  movesWithoutTarget(): readonly MovedEntry[] {
    return this.#writes
      .after(0)
      .filter(({ fact }) => 'moved' in fact && fact.kind !== 'put' && fact.move === undefined)
      .map(toEntry)
      .filter((entry) => 'by' in entry);
  }

  setMove(id: number, move: KeyMove): void {
    const entry = this.#writes.get(id);
    if (entry === undefined || !('by' in entry.fact)) return;
    this.#revision += 1;
    entry.fact = { ...entry.fact, move };
    this.#publish(this.#writes, entry);
  }

  trace(event: TraceEvent): void {
    if (isIgnored(event)) return;
    if (isTrouble(event)) {
      this.#trouble(TROUBLES[event.kind]);
      return;
    }
    switch (event.kind) {
      case 'liveness':
        return this.#liveness(event.member, event.to);
      case 'member':
        return this.#status(event.member, event.status);
      case 'hint-delivered':
        return this.#keys('hints', event.target, 1);
      case 'read-repair':
        for (const member of event.members) this.#keys('repair', member, 1);
        return;
      case 'exchange':
        return this.#keys('repair', event.peer, event.repaired);
      case 'transfer':
        return this.#keys('transfer', event.peer, event.keys);
      case 'dropped':
      case 'reaped':
        return this.#here(event.kind, event.keys);
      case 'damaged':
      case 'mended':
        return this.#here(event.kind, 1);
      case 'store-failed':
        return this.#trouble(event.message.slice(0, MESSAGE_CHARS_MAX));
    }
  }

  #move(fact: Extract<ActivityFact, { readonly by: string }>): void {
    const { kind, bucket, key, by, writtenAt } = fact;
    const nowMs = this.#clock.wallMs();
    if (Math.abs(nowMs - this.#lastMoveMs) > BURST_PAUSE_MS) {
      this.#burst.clear();
      this.#burstId = this.#revision;
    }
    this.#lastMoveMs = nowMs;
    const source = `moved\0${kind}\0${bucket}\0${by}`;
    const name = `${source}\0${key}\0${writtenAt}`;
    if (this.#writes.recent(name, nowMs) !== undefined) return;
    const count = (this.#burst.get(source) ?? 0) + 1;
    this.#burst.set(source, count);
    // Each `resolved` follows a late edit, and may be a note that needs a title.
    const isNamed = count <= NAMED_MOVES_MAX || kind === 'resolved';
    this.#add(this.#writes, isNamed ? name : `${source}\0${this.#burstId}`, (before) => before ?? fact);
  }

  #trouble(message: string): void {
    this.#add(this.#events, `trouble\0${message}`, () => ({ kind: 'trouble', message }));
  }

  /** Logs a member going down and coming back, but not a brief suspicion. */
  #liveness(member: MemberId, to: 'alive' | 'suspect' | 'down'): void {
    if (to === 'suspect' || this.#offline.has(member) === (to === 'down')) return;
    if (to === 'down') this.#offline.add(member);
    else this.#offline.delete(member);
    this.#add(this.#events, `${to}\0${member}`, () => ({ kind: to === 'down' ? 'away' : 'back', member }));
  }

  /** Members republish their status on every start and address change, so repeats are ignored. */
  #status(member: MemberId, status: MemberStatus): void {
    if (this.#statuses.get(member) === status) return;
    this.#statuses.set(member, status);
    if (this.#hasBegun)
      this.#add(this.#events, `status\0${member}\0${status}`, () => ({ kind: 'status', member, status }));
  }

  #keys(kind: 'hints' | 'repair' | 'transfer', member: MemberId, keys: number): void {
    if (keys > 0)
      this.#add(this.#events, `${kind}\0${member}`, (before) => ({ kind, member, keys: keys + keysIn(before) }));
  }

  #here(kind: 'dropped' | 'damaged' | 'mended' | 'reaped', keys: number): void {
    this.#add(this.#events, kind, (before) => ({ kind, keys: keys + keysIn(before) }));
  }

  #add(recent: Recent, name: string, factAfter: (before: ActivityFact | undefined) => ActivityFact): void {
    const atMs = this.#clock.wallMs();
    this.#revision += 1;
    const entry: Entry = recent.recent(name, atMs) ?? {
      id: this.#revision,
      name,
      sinceMs: atMs,
      fact: factAfter(undefined),
      revision: 0,
      atMs,
      count: 0,
    };
    if (entry.count > 0) entry.fact = factAfter(entry.fact);
    entry.count += 1;
    entry.atMs = atMs;
    this.#publish(recent, entry);
  }

  #publish(recent: Recent, entry: Entry): void {
    entry.revision = this.#revision;
    recent.keep(entry);
    if (this.#isChangePending) return;
    this.#isChangePending = true;
    this.#clock.after(NOTIFY_EVERY_MS, () => {
      this.#isChangePending = false;
      this.#onChange();
    });
  }
}

function isIgnored(event: TraceEvent): event is Extract<TraceEvent, { readonly kind: (typeof IGNORED_KINDS)[number] }> {
  return (IGNORED_KINDS as readonly string[]).includes(event.kind);
}

function keysIn(fact: ActivityFact | undefined): number {
  return fact !== undefined && 'keys' in fact ? fact.keys : 0;
}

function toEntry({ id, revision, fact, sinceMs, atMs, count }: Entry): ActivityEntry {
  return { id, revision, since: toIso(sinceMs), at: toIso(atMs), count, ...fact };
}
