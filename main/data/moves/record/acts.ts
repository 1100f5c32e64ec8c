/**
 * Reads a record's acts (`fate.ts`) from the histories and move logs of its keys. An automatic write, such as a copy or
 * a merge, is not an act, but is traced to the versions it was made from. A version that the history has dropped counts
 * as an edit, unless the log proves that it was a copy, so a gap in the history never deletes a record.
 */
import { covers, difference, EMPTY_CONTEXT, intersection, only } from '../../../../p2p/index.ts';
import type { CausalContext, Dot, EarlierVersion, ReadSibling } from '../../../../p2p/index.ts';
import { unionOf, withoutMarks, withWrite } from '../../../../p2p/index.ts';
import { isByMember, writeKind } from '../../../../p2p/write-id.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { keyId } from '../../../shared/same-key.ts';
import { type Act, type Fate, fateOf } from './fate.ts';
import { HOPS_MAX, type Lineage, readKeyHistory, moveContextParts } from './lineage.ts';
import {
  covering,
  dotOf,
  dotsOf,
  hasMark,
  isIn,
  isLive,
  isSame,
  lastChangeOf,
} from '../../../base/formats/versions.ts';
import { arrivalMark, arrivalsIn, carriedMark, hasCarried, hasOpenDeletion, recoveredMark } from './marks.ts';
import { isBirth, hasBackupImportMark, rewrittenCounterIn } from './marks.ts';
import { ABANDONED_MS, type Move, readMoves } from './move-log.ts';
import { markedSourcesOf } from './rewrites.ts';
import type { Relink } from '../late/rewritten-base.ts';
import type { Writes } from '../proofs/version-graph.ts';

export type { Writes };

/** The histories and log entries of a record as they were read, from which a proof is checked. */
export interface Evidence {
  readonly sites: readonly Pick<Site, 'name' | 'lineage' | 'values'>[];
  readonly moves: readonly Move[];
  /** An owner has not replied, or an entry of the log is missing. */
  readonly isPartial: boolean;
}

export interface Deletion extends Writes {
  /** The deletion moved the record to another team. */
  readonly hasLeft: boolean;
}

export interface VersionAt {
  readonly name: KeyName;
  readonly version: ReadSibling;
}

/** The writes that a version descends from, by `keyId`. */
type Ancestry = ReadonlyMap<string, CausalContext>;

interface Site {
  readonly name: KeyName;
  readonly lineage: Lineage;
  readonly values: readonly EarlierVersion[];
  /** The subset of `values` that belongs to this record. */
  readonly own: Set<ReadSibling>;
  /** The dot of the key's only sibling. */
  readonly sole: string | undefined;
  readonly isPartial: boolean;
}

export function writesOf(name: KeyName, version: ReadSibling): Writes {
  return { name, context: covering([version]) };
}

export function isOwnMove({ fork, folder, isDeleted }: Move): boolean {
  return fork === undefined && folder === undefined && isDeleted === undefined;
}

export class Acts {
  readonly #sites = new Map<string, Site>();
  readonly #moves = new Map<string, Move>();
  /** Maps each act to its writes. A context that covers them has seen the act. */
  readonly #acts = new Map<Act, Writes>();
  /** The versions that a move may have carried, each with the mark that its carried copy would have. */
  readonly #carried: (Writes & VersionAt & { readonly mark: CausalContext; readonly isRecovered?: true })[] = [];
  /** The deletions that members have replaced after recovering the deleted versions. */
  readonly #recovered: Deletion[] = [];
  /** The arrivals whose moves are missing from the log. Each counts as an own move. */
  readonly #unlogged = new Map<string, Pick<Move, 'to' | 'arrival'>>();

  static readFor(keys: Keys, values: readonly VersionAt[]): Promise<Acts | undefined> {
    const starts = values.map(({ name, version }) => writesOf(name, version));
    return Acts.read(keys, starts);
  }

  /** Returns `undefined` while a move of the record is still arriving. */
  static async read(keys: Keys, starts: readonly Writes[]): Promise<Acts | undefined> {
    const acts = new Acts();
    const queue = [...starts];
    for (const { name, context } of queue) {
      const { lineage, values, own } = await acts.#siteAt(keys, name);
      if (!lineage.isComplete) return undefined;
      for (const one of values) if (lineage.isSameNote(covering([one]), context)) own.add(one);
      const moves = lineage.moves.filter((move) => lineage.hasTaken(move, context));
      for (const arrival of lineage.arrivalsOf(context).filter((one) => !isBirth(one) && !acts.#moves.has(one.id))) {
        const move = (await readMoves(keys, arrival.log)).find(({ id }) => id === arrival.id);
        if (move === undefined) acts.#unlogged.set(arrival.id, { to: name, arrival });
        else moves.push(move);
      }
      for (const move of moves) {
        if (acts.#moves.has(move.id) || acts.#moves.size >= HOPS_MAX) continue;
        acts.#moves.set(move.id, move);
        queue.push(arrivalOf(move), ...moveContextParts(move).map((part) => ({ name: move.from, context: part })));
      }
    }
    if (await acts.#awaitsRival(keys)) return undefined;
    for (const move of acts.#moves.values()) acts.#addMove(move);
    acts.#addRecovered();
    for (const move of acts.#unlogged.values()) acts.#add('move', arrivalOf(move), move);
    for (const site of acts.#sites.values())
      for (const version of site.own) acts.#add('edit', { name: site.name, context: acts.#editsIn(site, version) });
    return acts;
  }

  get evidence(): Evidence {
    const sites = [...this.#sites.values()];
    const away = sites.flatMap(({ lineage }) => lineage.moves.filter(({ id }) => !this.#moves.has(id)));
    const isPartial = this.#unlogged.size > 0 || sites.some((site) => site.isPartial);
    return { sites, moves: [...this.#moves.values(), ...away], isPartial };
  }

  /** The record's fate, considering only these deletions and the acts that `sides` descend from. */
  fateOf(sides: readonly Writes[], deletions: readonly Deletion[] = []): Fate {
    const ends = deletions.map((one): Act => ({ kind: one.hasLeft ? 'depart' : 'delete', hasSeen: this.#sees([one]) }));
    return fateOf([...[...this.#acts.keys()].filter(this.#sees(sides)), ...ends]);
  }

  /** Whether a value survives these deletions. A value that `read` did not find always survives. */
  survives(name: KeyName, version: ReadSibling, deletions: readonly Deletion[]): boolean {
    const ends = [...deletions, ...this.#recovered];
    return !this.#isKnown({ name, version }) || this.fateOf([writesOf(name, version)], ends).isLive;
  }

  /** Whether a value may have an edit that none of these deletions had seen. */
  hasUnseenEdit(value: VersionAt, deletions: readonly Writes[]): boolean {
    if (!this.#isKnown(value) || this.#unlogged.size > 0) return true;
    const isInValue = this.#sees([writesOf(value.name, value.version)]);
    const isSeen = this.#sees([...deletions, ...this.#recovered]);
    return this.#acts.keys().some((act) => act.kind === 'edit' && isInValue(act) && !isSeen(act));
  }

  /**
   * Candidate merge bases of two values, from any key: first their latest common ancestor, then whichever of the two
   * has only edits that the other one contains.
   */
  basesOf(a: VersionAt, b: VersionAt): readonly VersionAt[] {
    if (!this.#isKnown(a) || !this.#isKnown(b)) return [];
    const { latest, required } = this.#sharedBy(a, b);
    return [
      ...latest.filter((one) => containsAll(this.#ancestryOf(one), required)),
      ...(this.contains(a, b) ? [b] : this.contains(b, a) ? [a] : []),
    ];
  }

  /** Whether `a` certainly has every edit of `b`. */
  contains(a: VersionAt, b: VersionAt): boolean {
    return this.#isKnown(a) && this.#isKnown(b) && containsAll(this.#ancestryOf(a), this.#editsOf(b));
  }

  /** Two common ancestors, at different keys, of which neither has all shared writes. Their merge is the base. */
  splitBaseOf(a: VersionAt, b: VersionAt): readonly [VersionAt, VersionAt] | undefined {
    if (!this.#isKnown(a) || !this.#isKnown(b)) return undefined;
    const { latest, required } = this.#sharedBy(a, b);
    const parts = latest.map((value) => ({ value, ancestry: this.#ancestryOf(value) }));
    if (parts.some(({ ancestry }) => containsAll(ancestry, required))) return undefined;
    for (const { value, ancestry } of parts) {
      const missing = required.filter((writes) => !containsAll(ancestry, [writes]));
      const other = parts.find((part) => containsAll(part.ancestry, missing));
      if (other !== undefined) return [value, other.value];
    }
    return undefined;
  }

  /** The latest common ancestor of two values at each key, and the writes that their base must contain. */
  #sharedBy(
    a: VersionAt,
    b: VersionAt,
  ): { readonly latest: readonly VersionAt[]; readonly required: readonly Writes[] } {
    const [inA, inB] = [this.#ancestryOf(a), this.#ancestryOf(b)];
    const shared = [...this.#sites].map(([id, site]) => ({
      ...site,
      context: intersection(inA.get(id) ?? EMPTY_CONTEXT, inB.get(id) ?? EMPTY_CONTEXT),
    }));
    const latest = shared.flatMap(({ name, values, context }) =>
      values
        .filter((one) => isIn(context, one))
        .slice(0, 1)
        .map((version) => ({ name, version })),
    );
    const mayBeIn = (...values: VersionAt[]) => this.#behind(values.map(this.#sourcesOf, this), 'siblings');
    // The history may be too short to show whether an edit is in a common ancestor. Both values then inherit that doubt.
    const [mayBeInA, mayBeInB, isInherited] = [mayBeIn(a), mayBeIn(b), mayBeIn(...latest)];
    const required = [
      ...shared.map(({ name, values, context }) => ({ name, context: withoutGaps(context, values) })),
      ...this.#editsOf(a).filter((edit) => mayBeInA(edit) && mayBeInB(edit) && !isInherited(edit)),
    ];
    return { latest, required };
  }

  /** The link rewrites that `value` contains and its ancestor `base` lacks. */
  relinksSince(base: VersionAt, value: VersionAt): readonly Relink[] {
    const [inBase, inValue] = [this.#ancestryOf(base), this.#ancestryOf(value)];
    return [...this.#sites].flatMap(([id, { values }]) => {
      const since = difference(inValue.get(id) ?? EMPTY_CONTEXT, inBase.get(id) ?? EMPTY_CONTEXT);
      return values.flatMap((after) => {
        if (writeKind(after) !== 'relink' || !isIn(since, after)) return [];
        const replaced = withoutGaps(withoutMarks(after.past), values);
        const before = values.find(
          (one) => isIn(after.past, one) && difference(replaced, covering([one])).upper.size === 0,
        );
        return before === undefined ? [] : { before, after };
      });
    });
  }

  /** Whether concurrent moves made these two copies. Also true if the log is too incomplete to tell. */
  mayBeRivals(a: Writes, b: Writes): boolean {
    const [ours = [], theirs = []] = [a, b].map((side) => {
      const isBehind = this.#behind([side], 'earlier-stays');
      return [...this.#moves.values()].filter((move) => move.fork === undefined && isBehind(arrivalOf(move)));
    });
    // A record that was moved while it was deleted is never joined.
    if (theirs.some(({ isDeleted, to }) => isDeleted && keyId(to) === keyId(b.name))) return false;
    const isRival = (one: Move, other: Move): boolean =>
      one.arrival.log === other.arrival.log &&
      !theirs.includes(one) &&
      !ours.includes(other) &&
      this.#sites.get(keyId(one.from))?.lineage.hasTaken(one, other.context) === true;
    return this.#unlogged.size > 0 || ours.some((one) => theirs.some((other) => isRival(one, other)));
  }

  #isKnown({ name, version }: VersionAt): boolean {
    return [...(this.#sites.get(keyId(name))?.own ?? [])].some(({ dot }) => dot === version.dot);
  }

  /** The writes that a value descends from. Omits the arrival mark if the value is only a sibling of the moved copy. */
  #sourcesOf({ name, version }: VersionAt): Writes {
    const seen = difference(covering([version]), coveringAttempts(this.#losersUnder({ name, version })));
    const beside =
      this.#sites.get(keyId(name))?.values.filter(({ origin }) => origin !== 'moved' && origin !== 'apart') ?? [];
    const rest = difference(withoutMarks(seen), unionOf(beside.map(({ dot }) => only(dotOf(dot)))));
    return { name, context: rest.upper.size > 0 ? seen : difference(seen, unionOf(arrivalsIn(seen).map(arrivalMark))) };
  }

  /** The versions of a losing rival copy at the value's key. The value replaces them, but lacks their edits. */
  #losersUnder({ name, version: { past } }: VersionAt): readonly EarlierVersion[] {
    const site = this.#sites.get(keyId(name));
    if (site === undefined) return [];
    const { lineage, values } = site;
    const joins = lineage.seenBy(past).filter(({ fork }) => fork !== undefined);
    return values.filter(
      (one) =>
        joins.some((join) => lineage.hasTaken(join, one.past)) &&
        !lineage.arrivalsOf(past).some((arrival) => hasMark(one.past, arrivalMark(arrival))),
    );
  }

  /** All edits that a value may contain. */
  #editsOf({ name, version }: VersionAt): readonly Writes[] {
    const isBehind = this.#behind([writesOf(name, version)]);
    return [...this.#acts].flatMap(([{ kind }, writes]) => (kind === 'edit' && isBehind(writes) ? [writes] : []));
  }

  /**
   * The writes that a value certainly contains. `#behind` returns more, because a context also covers other copies that
   * were once at its key, and a move's context covers all siblings.
   */
  #ancestryOf(start: VersionAt, trustsMerges = true): Ancestry {
    const ancestry = new Map<string, CausalContext>();
    const add = (name: KeyName, contexts: readonly CausalContext[]): void =>
      void ancestry.set(keyId(name), withoutMarks(unionOf([ancestry.get(keyId(name)) ?? EMPTY_CONTEXT, ...contexts])));
    const queue = new Map<ReadSibling | Move, Writes>([[start.version, writesOf(start.name, start.version)]]);
    for (const [item, { name, context: seen }] of queue) {
      const site = this.#sites.get(keyId(name));
      if (site === undefined) continue;
      const { lineage, values } = site;
      const others = values.filter((one) => isIn(seen, one) && !lineage.isSameNote(covering([one]), seen));
      const own = difference(
        seen,
        unionOf([coveringAttempts(others), ...lineage.seenBy(seen).map(({ context }) => context)]),
      );
      const ancestors = values.filter((one) => isIn(own, one));
      const copies = ancestors.filter((one) => one.origin === 'moved' && isByMember(one));
      // A copy replaces the tombstones at its new key, but does not descend from them.
      const since = difference(own, unionOf(copies.map(({ past }) => past)));
      add(name, [since, dotsOf(ancestors)]);
      const arrival = lineage.lastArrivalOf(seen);
      const isRoot = ({ past }: ReadSibling): boolean => withoutMarks(past).upper.size === 0;
      // The history may have dropped the copy. Only a carried version can be at this key without descending from it.
      const hasCopy =
        copies.length > 0 ||
        ('dot' in item ? item.dot === site.sole : item.versions.length === 1) ||
        ancestors.some((one) => !isRoot(one) && !hasCarried(intersection(own, one.past)));
      // Releases up to 0.7 add only a late edit's own changes to a sibling of the copy, so its ancestors do not count.
      if (trustsMerges && arrival && !hasCopy && ancestors.some(isRoot)) return this.#ancestryOf(start, false);
      for (const source of this.#carried.filter(({ mark }) => hasMark(own, mark))) {
        const isWhole = (one: ReadSibling): boolean =>
          hasMark(one.past, source.mark) && (isRoot(one) || isSame(one, source.version));
        if (trustsMerges || source.isRecovered || ancestors.some(isWhole)) queue.set(source.version, source);
      }
      const arrivals = hasCopy ? [arrival, ...copies.map(({ past }) => lineage.lastArrivalOf(past))] : [];
      for (const move of arrivals.flatMap((one) => this.#moves.get(one?.id ?? '') ?? [])) {
        if (move.versions.length === 1) add(move.from, move.versions.map(dotOf).map(only));
        const source = this.#ancestorOfCopies(move);
        if (source !== undefined) queue.set(...source);
      }
    }
    return ancestry;
  }

  /** The log stands in for versions that the history has dropped, unless the move also covered a deletion. */
  #ancestorOfCopies(move: Move): [ReadSibling | Move, Writes] | undefined {
    const [dot, ...others] = move.versions.map(dotOf);
    const source = dot && this.#sites.get(keyId(move.from))?.values.find((one) => isIn(only(dot), one));
    if (source && others.length === 0) return [source, writesOf(move.from, source)];
    const context = moveContextParts(move).reduce((all, part) => intersection(all, part));
    return dot && !hasOpenDeletion(context) && !this.#copiedBy(move) ? [move, { name: move.from, context }] : undefined;
  }

  async #siteAt(keys: Keys, name: KeyName): Promise<Site> {
    const known = this.#sites.get(keyId(name));
    if (known !== undefined) return known;
    const { history, lineage } = await readKeyHistory(keys, name);
    const values = [...history.siblings, ...history.versions].filter(isLive);
    const sole = history.siblings.length === 1 && !history.overruled ? history.siblings[0]?.dot : undefined;
    const site: Site = { name, lineage, values, own: new Set(), sole, isPartial: history.silent.length > 0 };
    this.#sites.set(keyId(name), site);
    return site;
  }

  /** Whether a join arrived before the moves that it joins. A log with a later entry may have dropped them instead. */
  async #awaitsRival(keys: Keys): Promise<boolean> {
    for (const { fork, at } of this.#moves.size < HOPS_MAX ? this.#moves.values() : []) {
      if (fork?.rivals === undefined || keys.clock.wallMs() - at > ABANDONED_MS) continue;
      if (this.#moves.has(fork.rivals.from) && this.#moves.has(fork.rivals.to)) continue;
      const { moves, lost } = (await this.#siteAt(keys, fork.at)).lineage;
      if (lost.length === 0 && moves.every((move) => move.at <= at)) return true;
    }
    return false;
  }

  #addRecovered(): void {
    const marks = covering([...this.#sites.values()].flatMap(({ own }) => [...own]));
    for (const { name, own } of hasCarried(marks) ? this.#sites.values() : [])
      for (const version of [...own].filter((one) => hasMark(marks, recoveredMark(one)))) {
        this.#carried.push({ ...writesOf(name, version), version, mark: recoveredMark(version), isRecovered: true });
        this.#recovered.push({ ...writesOf(name, version), hasLeft: false });
      }
  }

  #addMove(move: Move): void {
    const own = [...(this.#sites.get(keyId(move.from))?.own ?? [])];
    this.#carried.push(
      ...own.map((one) => ({ ...writesOf(move.from, one), version: one, mark: carriedMark(move, one) })),
    );
    if (move.fork === undefined) this.#add(isOwnMove(move) ? 'move' : 'forward', arrivalOf(move), move);
    if (this.#isUnedited(move.from, move.context, move.lastChange) || this.#tookFirstCopy(move)) return;
    if (move.lastEdit !== undefined && this.#isUneditedSource(move.from, move.context, dotOf(move.lastEdit))) return;
    for (const dot of move.versions.filter((moved) => !own.some((one) => one.dot === moved)))
      this.#add('edit', { name: move.from, context: only(dotOf(move.lastEdit ?? dot)) });
  }

  /** Whether a version has the last change that its record had on arrival. A backup's version would keep it too. */
  #isUnedited(name: KeyName, context: CausalContext, lastChange: string | undefined): boolean {
    return lastChange !== undefined && this.#lastChangeOnArrival(name, context) === lastChange;
  }

  /** Like `#isUnedited`, for a source of link rewrites (`rewrites.ts`). */
  #isUneditedSource(name: KeyName, context: CausalContext, { actor, counter }: Dot): boolean {
    const lastChange = this.#lastChangeOnArrival(name, context);
    return lastChange !== undefined && rewrittenCounterIn(context, lastChange, actor) === counter;
  }

  #lastChangeOnArrival(name: KeyName, context: CausalContext): string | undefined {
    if (hasBackupImportMark(context)) return undefined;
    const arrival = this.#sites.get(keyId(name))?.lineage.lastArrivalOf(context);
    return arrival && this.#moves.get(arrival.id)?.lastChange;
  }

  /**
   * Whether the move took an unedited copy from a previously unused key. An edit would have added a second dot. Moves
   * without `lastChange` have no other proof.
   */
  #tookFirstCopy({ from, context, versions: [dot, ...others] }: Move): boolean {
    if (dot === undefined || others.length > 0 || hasCarried(context) || hasBackupImportMark(context)) return false;
    const arrival = this.#sites.get(keyId(from))?.lineage.lastArrivalOf(context);
    const isCopied = arrival !== undefined && this.#moves.get(arrival.id)?.versions.length === 1;
    return isCopied && difference(withoutMarks(context), only(dotOf(dot))).upper.size === 0;
  }

  #add(kind: Act['kind'], writes: Writes, move?: Pick<Move, 'arrival'>): void {
    if (writes.context.upper.size > 0)
      this.#acts.set({ kind, hasSeen: this.#sees([writes]), ...(move && { arrival: move.arrival }) }, writes);
  }

  /** The edits that a version adds to its known ancestors: the version itself, ancestors the history lacks, or none. */
  #editsIn({ name, lineage, own }: Site, version: ReadSibling): CausalContext {
    const { past, dot, origin } = version;
    const itself = only(dotOf(dot));
    if (!isByMember(version)) return itself;
    const ancestors = [...own].filter((one) => covers(past, dotOf(one.dot)));
    const added = difference(past, covering(ancestors));
    if (origin === 'moved')
      return lineage.arrivalsOf(past).some(({ id }) => this.#moves.has(id)) ? EMPTY_CONTEXT : itself;
    const lastChange = lastChangeOf(version);
    if (writeKind(version) === 'relink' && this.#isUnedited(name, past, lastChange)) return EMPTY_CONTEXT;
    const isRepeated = ancestors.some((one) => lastChangeOf(one) === lastChange);
    const sources = markedSourcesOf(version);
    const edits = sources.filter((one) => covers(added, one) && !this.#isUneditedSource(name, past, one));
    const unknown = sources.length > 0 ? unionOf(edits.map(only)) : added;
    const missing = isRepeated ? EMPTY_CONTEXT : withoutMarks(unknown);
    if (ancestors.length > 0 && writeKind(version) !== 'follow' && hasBackupImportMark(added)) return itself;
    if (writeKind(version) !== 'follow') return withoutMarks(past).upper.size === 0 ? itself : missing;
    // A context also covers unused counters below its ancestors. A missing parent would have a higher counter.
    const missingParents = difference(missing, { ...covering(ancestors), except: [] });
    // A sibling that is rewritten to replace deletions inherits their carried marks, but is not a carried edit.
    if (hasCarried(added) && !(isRepeated && withoutMarks(added).upper.size > 0)) {
      if (hasCarried(difference(added, unionOf(this.#carried.map(({ mark }) => mark))))) return itself;
      return missingParents;
    }
    const isBehind = this.#behind([{ name, context: past }]);
    const repeats = (site: Site): boolean =>
      [...site.own].some((one) => isSame(one, version) && isBehind({ ...site, context: only(dotOf(one.dot)) }));
    return isRepeated || this.#sites.values().some(repeats) ? missingParents : itself;
  }

  #sees(starts: readonly Writes[]): Act['hasSeen'] {
    let isBehind: ((writes: Writes) => boolean) | undefined;
    return (act) => {
      const writes = this.#acts.get(act);
      isBehind ??= this.#behind(starts, 'earlier-stays');
      return writes !== undefined && isBehind(writes);
    };
  }

  /**
   * Removes the record's earlier stays at this key from a context. A returning record replaces all departures, so its
   * context also covers edits that left with a rival copy. Its marks still identify the versions that did return.
   */
  #sinceReturn({ name, context }: Writes): Writes {
    const site = this.#sites.get(keyId(name));
    const arrivals = site?.lineage.arrivalsOf(context) ?? [];
    if (site === undefined || !arrivals.some(({ id }) => this.#moves.has(id))) return { name, context };
    const { lineage, values } = site;
    const isEarlier = (past: CausalContext): boolean => !arrivals.some((one) => hasMark(past, arrivalMark(one)));
    const moves = lineage
      .seenBy(context)
      .filter((move) => this.#moves.has(move.id) && move.versions.length > 0 && isEarlier(move.context));
    const left = values.filter(({ past }) => isEarlier(past) && moves.some((move) => lineage.hasTaken(move, past)));
    const earlier = unionOf([coveringAttempts(left), ...moves.map((move) => move.context)]);
    const later = unionOf(values.filter(({ past }) => !isEarlier(past)).map(({ dot }) => only(dotOf(dot))));
    return { name, context: difference(context, difference(earlier, later)) };
  }

  /** The versions that the move copied, if the history has them all. */
  #copiedBy({ from, versions }: Move): readonly ReadSibling[] | undefined {
    const found = [...(this.#sites.get(keyId(from))?.own ?? [])].filter(({ dot }) => versions.includes(dot));
    return found.length > 0 && found.length === versions.length ? found : undefined;
  }

  /**
   * Returns a predicate: do `starts` descend from the given writes, at any key of the record?
   * @param skips `earlier-stays` ignores versions that merely had the same key earlier. `siblings` also ignores
   * versions that merely moved as siblings.
   */
  #behind(starts: readonly Writes[], skips?: 'siblings' | 'earlier-stays'): (writes: Writes) => boolean {
    const seen = new Map<string, CausalContext>();
    const at = (name: KeyName): CausalContext => seen.get(keyId(name)) ?? EMPTY_CONTEXT;
    const sources = new Set<Writes & { readonly mark: CausalContext }>(this.#carried);
    for (const move of [...this.#moves.values()].filter(({ fork }) => fork === undefined)) {
      const copied = skips === 'siblings' ? this.#copiedBy(move) : undefined;
      // Each of several copies has a carried mark that finds its source.
      const context = copied === undefined ? move.context : covering(copied.length === 1 ? copied : []);
      sources.add({ name: move.from, context, mark: arrivalMark(move.arrival) });
    }
    const queue = [...starts];
    for (const writes of queue) {
      const { name, context } = skips === undefined ? writes : this.#sinceReturn(writes);
      // A retry or a restore stores one write under several dots.
      const retries = (this.#sites.get(keyId(name))?.values ?? []).flatMap(({ attempts = [] }) =>
        attempts.some((dot) => covers(context, dot)) ? attempts.map(only) : [],
      );
      seen.set(keyId(name), unionOf([at(name), context, ...retries]));
      for (const source of sources) if (hasMark(context, source.mark) && sources.delete(source)) queue.push(source);
    }
    return ({ name, context }) => difference(context, at(name)).upper.size === 0;
  }
}

export function arrivalOf({ to, arrival }: Pick<Move, 'to' | 'arrival'>): Writes {
  return { name: to, context: arrivalMark(arrival) };
}

/** Like `covering`, with every dot of a retried write. A context that keeps one of them still includes the version. */
function coveringAttempts(versions: readonly EarlierVersion[]): CausalContext {
  return unionOf([covering(versions), dotsOf(versions)]);
}

/** Drops the counters that the writer used for other keys. A token covers them, but they are not writes at this key. */
function withoutGaps(context: CausalContext, values: readonly EarlierVersion[]): CausalContext {
  const known = values.filter((one) => isIn(context, one));
  // A member's write names the versions that it replaces one by one, so its context lacks the counters between them.
  const pastOf = (one: ReadSibling): CausalContext => (isByMember(one) ? { ...one.past, except: [] } : one.past);
  const filled = unionOf(known.map((one) => withWrite(pastOf(one), dotOf(one.dot))));
  return difference(context, difference(filled, covering(known)));
}

/** Returns false if `writes` is empty, because that proves no ancestry. */
function containsAll(ancestry: Ancestry, writes: readonly Writes[]): boolean {
  return (
    writes.length > 0 &&
    writes.every(
      ({ name, context }) => difference(context, ancestry.get(keyId(name)) ?? EMPTY_CONTEXT).upper.size === 0,
    )
  );
}
