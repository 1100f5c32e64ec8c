/**
 * Counts replies towards a quorum. Each target counts once, and a reply overrides a failure in either order. `met` is
 * final; `impossible` can be undone by a late reply or an added fallback.
 */
import type { Copy, MemberId } from '../types.ts';
import type { Target } from './targets.ts';

export type Verdict = 'pending' | 'met' | 'impossible';

/**
 * How replies are counted. Writes count distinct `machines`. Reads also count distinct `places` in the preference list,
 * where a primary and its fallbacks share one place: two fallbacks for the same primary may both be empty while other
 * owners have the key.
 */
export type Counting = 'machines' | 'places';

/** A machine or a preference list position, which counts once however many targets share it. */
interface Share {
  readonly name: string;
  /** The last counting pass that included this share. */
  countedAt: number;
}

interface Entry {
  readonly target: Target;
  readonly machine: Share;
  readonly place: Share;
  state: 'awaited' | 'answered' | 'failed';
}

export class Tally {
  readonly needed: number;
  /** In request order. There are few, so a linear search beats a map. */
  readonly #entries: Entry[] = [];
  readonly #machineOf: (member: MemberId) => string;
  readonly #counting: Counting;
  /** Allocated lazily, since it is usually empty. */
  #lagging: Set<MemberId> | undefined;
  #counts = 0;
  #awaited = 0;

  /** @param machineOf Members on the same machine count once. */
  constructor(
    targets: readonly Target[],
    needed: number,
    machineOf = (member: MemberId): string => member,
    counting: Counting = 'machines',
  ) {
    this.needed = needed;
    this.#counting = counting;
    this.#machineOf = machineOf;
    for (const target of targets) {
      const known = this.#entries.findIndex((entry) => entry.target.member === target.member);
      this.#enter(target, known < 0 ? this.#entries.length : known);
    }
  }

  /** Adds a target after the request has started. */
  add(target: Target): void {
    if (!this.has(target.member)) this.#enter(target, this.#entries.length);
  }

  #enter(target: Target, at: number): void {
    const [machine, place] = [this.#machineOf(target.member), placeOf(target)];
    if (at === this.#entries.length) this.#awaited += 1;
    this.#entries[at] = {
      target,
      machine: this.#entries.find((entry) => entry.machine.name === machine)?.machine ?? {
        name: machine,
        countedAt: 0,
      },
      place: this.#entries.find((entry) => entry.place.name === place)?.place ?? { name: place, countedAt: 0 },
      state: 'awaited',
    };
  }

  /** False when the target is unknown or was counted already. */
  answer(member: MemberId): boolean {
    const entry = this.#entryOf(member);
    if (entry === undefined || entry.state === 'answered') return false;
    this.#transition(entry, 'answered');
    return true;
  }

  fail(member: MemberId): void {
    const entry = this.#entryOf(member);
    if (entry?.state === 'awaited') this.#transition(entry, 'failed');
  }

  /** Marks a target as slow. Its reply still counts, but a fallback may be tried. */
  lag(member: MemberId): void {
    this.#lagging ??= new Set();
    this.#lagging.add(member);
  }

  has(member: MemberId): boolean {
    return this.#entryOf(member) !== undefined;
  }

  isPrimary(member: MemberId): boolean {
    return this.#entryOf(member)?.target.role === 'primary';
  }

  /** Whether the primary has a fallback that is neither failed nor lagging. */
  hasFallback(primary: MemberId): boolean {
    return this.#entries.some(
      ({ target, state }) =>
        target.standsFor === primary && (state === 'answered' || (state === 'awaited' && !this.#isLagging(target))),
    );
  }

  #isLagging({ member }: Target): boolean {
    return this.#lagging?.has(member) ?? false;
  }

  /** The primary that a target represents: itself, or the one it is a fallback for. */
  primaryOf(member: MemberId): MemberId | undefined {
    const target = this.#entryOf(member)?.target;
    return target?.role === 'primary' ? member : target?.standsFor;
  }

  hasAnswered(member: MemberId): boolean {
    return this.#entryOf(member)?.state === 'answered';
  }

  /** Replies, counted by machine and, for reads, by place. */
  get acks(): number {
    return this.#count(isAnswered);
  }

  /** Like `acks`, but only for the targets that `isEvidence` accepts. */
  acksOf(isEvidence: (target: Target) => boolean): number {
    return this.#count((entry) => isAnswered(entry) && isEvidence(entry.target));
  }

  /** Targets that answered, primaries first. */
  answered(): readonly Target[] {
    const answered = this.#targets(isAnswered);
    const isMixed = answered.some(({ role }) => role === 'fallback');
    return isMixed ? answered.sort((a, b) => Number(a.role === 'fallback') - Number(b.role === 'fallback')) : answered;
  }

  /** The copies of a write that are on disk. */
  copies(): readonly Copy[] {
    return this.answered().map(({ member, role }) => ({ member, role, durable: true }));
  }

  /** Whether any target has neither answered nor failed. */
  get isAwaiting(): boolean {
    return this.#awaited > 0;
  }

  /** Targets that have neither answered nor failed. */
  outstanding(): readonly Target[] {
    return this.#awaited === 0 ? [] : this.#targets(({ state }) => state === 'awaited');
  }

  /** Whether any outstanding target matches. */
  awaits(matches: (target: Target) => boolean): boolean {
    for (const { state, target } of this.#entries) if (state === 'awaited' && matches(target)) return true;
    return false;
  }

  isOutstanding(member: MemberId): boolean {
    return this.#entryOf(member)?.state === 'awaited';
  }

  /** Targets that have not answered, failed ones included. */
  unanswered(): readonly Target[] {
    return this.#targets((entry) => !isAnswered(entry));
  }

  verdict(): Verdict {
    if (this.acks >= this.needed) return 'met';
    return this.#count(({ state }) => state !== 'failed') < this.needed ? 'impossible' : 'pending';
  }

  #entryOf(member: MemberId): Entry | undefined {
    for (const entry of this.#entries) if (entry.target.member === member) return entry;
    return undefined;
  }

  #transition(entry: Entry, state: 'answered' | 'failed'): void {
    if (entry.state === 'awaited') this.#awaited -= 1;
    entry.state = state;
  }

  #targets(matches: (entry: Entry) => boolean): Target[] {
    const targets: Target[] = [];
    for (const entry of this.#entries) if (matches(entry)) targets.push(entry.target);
    return targets;
  }

  #count(isCounted: (entry: Entry) => boolean): number {
    this.#counts += 1;
    let machines = 0;
    let places = 0;
    for (const entry of this.#entries) {
      if (!isCounted(entry)) continue;
      machines += this.#isNew(entry.machine);
      places += this.#isNew(entry.place);
    }
    return this.#counting === 'machines' ? machines : Math.min(machines, places);
  }

  /** Returns 1 the first time a share is seen in a counting pass. */
  #isNew(share: Share): 0 | 1 {
    if (share.countedAt === this.#counts) return 0;
    share.countedAt = this.#counts;
    return 1;
  }
}

function isAnswered({ state }: Entry): boolean {
  return state === 'answered';
}

function placeOf({ member, role, standsFor }: Target): MemberId {
  return role === 'primary' ? member : (standsFor ?? member);
}
