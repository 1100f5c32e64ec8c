/**
 * Counting replies. Each target is counted once; an answer outweighs a failure, whichever came
 * first. `met` is final. `impossible` is not: a late answer, or a fallback called in, undoes it.
 */
import type { Copy, MemberId } from '../types.ts';
import type { Target } from './targets.ts';

export type Verdict = 'pending' | 'met' | 'impossible';

/**
 * What makes a quorum. `machines`, for writes: copies on distinct machines. `places`, for reads: of
 * these also distinct places in the preference list, where a primary and all who stand in for it
 * share one. Two who stand in for one primary may both have nothing while the others have the key.
 */
export type Counting = 'machines' | 'places';

/** Something that counts once, however many targets share it: a machine, or a place in the preference list. */
interface Share {
  readonly name: string;
  /** The last count that it was in. */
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
  /** A few, in the order in which they were asked: looked through faster than looked up. */
  readonly #entries: Entry[] = [];
  readonly #machineOf: (member: MemberId) => string;
  readonly #counting: Counting;
  /** Seldom any. */
  #lagging: Set<MemberId> | undefined;
  #counts = 0;
  #awaited = 0;

  /** @param machineOf members on one machine count once. */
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

  /** A fallback called in later, for one that is slow. */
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
    this.#turn(entry, 'answered');
    return true;
  }

  fail(member: MemberId): void {
    const entry = this.#entryOf(member);
    if (entry?.state === 'awaited') this.#turn(entry, 'failed');
  }

  /** Its answer still counts, but somebody else may be asked in its place. */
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

  /** Some fallback that has neither failed nor lagged was asked to stand in for it. */
  isStoodFor(primary: MemberId): boolean {
    return this.#entries.some(
      ({ target, state }) =>
        target.standsFor === primary && (state === 'answered' || (state === 'awaited' && !this.#isLagging(target))),
    );
  }

  #isLagging({ member }: Target): boolean {
    return this.#lagging?.has(member) ?? false;
  }

  /** The primary whose place in the quorum a target has: its own, or whom it stands in for. */
  primaryOf(member: MemberId): MemberId | undefined {
    const target = this.#entryOf(member)?.target;
    return target?.role === 'primary' ? member : target?.standsFor;
  }

  hasAnswered(member: MemberId): boolean {
    return this.#entryOf(member)?.state === 'answered';
  }

  /** Answers as they count: by machine, in reads also by place. */
  get acks(): number {
    return this.#count(isAnswered);
  }

  /** The same, of those answers alone that count as evidence. */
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

  /** Is there a target that has neither answered nor failed? */
  get isAwaiting(): boolean {
    return this.#awaited > 0;
  }

  /** Targets that have neither answered nor failed. */
  outstanding(): readonly Target[] {
    return this.#awaited === 0 ? [] : this.#targets(({ state }) => state === 'awaited');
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

  #turn(entry: Entry, state: 'answered' | 'failed'): void {
    if (entry.state === 'awaited') this.#awaited -= 1;
    entry.state = state;
  }

  #targets(isMeant: (entry: Entry) => boolean): Target[] {
    const targets: Target[] = [];
    for (const entry of this.#entries) if (isMeant(entry)) targets.push(entry.target);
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

  /** 1 the first time in a count. */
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
