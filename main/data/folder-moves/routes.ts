/**
 * Computes where a key, a mirror or a kept place belongs after the known moves of prefixes. Each has marks that name
 * jobs, and follows every move that it does not name. A mark also names the jobs that its job had seen, so one mark
 * usually suffices. Following a move adds its mark, so every route ends. A key that has followed a losing move is traced
 * back through the moves that it names, and then routed again, so its place does not depend on the order of arrival.
 */
import * as v from 'valibot';
import type { CausalContext } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { asContext, CARRIED, KNOWN, type Marks, decodeFolderMoveMarks } from './marks.ts';
import type { Entry } from './entries.ts';
import { folderContainsKey, moved, Ranking } from './ranking.ts';

export { decodeFolderMoveMarks, folderContainsKey, type Marks, moved };

export const storedMarks = v.record(v.string(), v.number());

/** An entry's own move, or a *correction*: the keys at `from` may have followed a move that loses to this entry. */
export interface Rule extends Entry {
  /** In a correction, the entry that took the keys to `from`. */
  readonly loser?: Entry;
}

type Applies = (rule: Rule, at: KeyName) => boolean;

export interface Route {
  readonly to: KeyName;
  /** The marks at `to`. */
  readonly marks: Marks;
  readonly rules: readonly Rule[];
  /** The next destination, if the job that leads there is still running. */
  readonly next?: KeyName;
}

export class Routes {
  /** Every entry comes after those that it has seen. An entry is missing here until those have arrived. */
  readonly entries: readonly Entry[];
  readonly rules: readonly Rule[];
  /** The moves of whole buckets that have ended without an undo, by source. Late records stay there. */
  readonly abandoned: ReadonlyMap<string, readonly Entry[]>;
  readonly #ranking: Ranking;
  readonly #byBucket: ReadonlyMap<string, readonly Rule[]>;
  readonly #byJob: ReadonlyMap<string, readonly Entry[]>;
  /** The routes of only the moves that some marks name. */
  readonly #earlier = new Map<string, Routes>();
  readonly #folders = new Map<string, Route>();

  constructor(entries: readonly Entry[]) {
    this.#ranking = new Ranking(entries);
    this.entries = this.#ranking.entries;
    const open = this.entries.filter(({ isEnded }) => !isEnded);
    this.rules = [...open.flatMap((entry) => this.#correctionsOf(entry)), ...open];
    this.#byBucket = Map.groupBy(this.rules, ({ from }) => from.bucket);
    this.#byJob = Map.groupBy(open, ({ job }) => job);
    const undone = new Set(this.entries.map(({ undoes }) => undoes));
    this.abandoned = Map.groupBy(
      this.entries.filter(
        ({ isEnded, forwards, from, job }) => isEnded && forwards && from.key === '' && !undone.has(job),
      ),
      ({ from }) => from.bucket,
    );
  }

  /** The jobs that no other job has seen, as if the `omitted` ones had not arrived. */
  latest(omitted: ReadonlySet<string>): string[] {
    return this.#ranking.latestOf(this.entries.map(({ job }) => job).filter((job) => !omitted.has(job)));
  }

  /** The places of the keys that an entry moves: its source, and wherever concurrent moves have taken them. */
  placesOf(entry: Entry): readonly KeyName[] {
    const places = [entry.from];
    for (const one of this.#ranking.concurrentWith(entry)) {
      const at = places.findLast((place) => folderContainsKey(one.from, place));
      if (at !== undefined) places.push(moved(at, one));
    }
    return places;
  }

  /** The rules whose source contains a key or a place. */
  rulesAt({ bucket, key }: KeyName): readonly Rule[] {
    return this.#byBucket.get(bucket)?.filter(({ from }) => key.startsWith(from.key)) ?? [];
  }

  /** Marks that keep a new key from following earlier folder moves. */
  marksAt(name: KeyName): Marks {
    return this.#marksOf(this.rulesAt(name).map(({ job }) => job));
  }

  /** The marks that a key keeps in its next move, to tell it from the keys of the folder that it has joined. */
  joinsOf(name: KeyName, marks: Marks): Marks {
    const joins = this.#carriersOf(name, marks).filter(({ isRename, yields }) => !isRename && yields === true);
    return Object.fromEntries(joins.map(({ job }) => [job, KNOWN]));
  }

  #carriersOf(name: KeyName, marks: Marks): readonly Entry[] {
    return Object.keys(marks)
      .flatMap((job) => (marks[job] === CARRIED && this.#byJob.get(job)) || [])
      .filter(({ to }) => folderContainsKey(to, name));
  }

  ofKey(name: KeyName, marks: Marks): Route {
    return this.#route(name, marks, ({ forwards, done }, { key }) => forwards && done?.stayed.includes(key) !== true);
  }

  /** Where the version with this context belongs. */
  destinationOf(name: KeyName, context: CausalContext): KeyName {
    return this.ofKey(name, decodeFolderMoveMarks(context)).to;
  }

  /** A place stays where it is if one of its keys has stayed. */
  ofPlace(place: KeyName, marks: Marks): Route {
    return this.#route(place, marks, ({ done }, { key }) => done?.stayed.some((one) => one.startsWith(key)) !== true);
  }

  #route(at: KeyName, marks: Marks, applies: Applies): Route {
    const stay: Route = { to: at, marks, rules: [] };
    // A job that has not arrived may have seen any of the others.
    if (Object.keys(marks).some((job) => !this.#ranking.has(job))) return stay;
    const corrections = this.rulesAt(at).filter(
      ({ loser, job }) => loser !== undefined && this.names(marks, loser.job) && !this.names(marks, job),
    );
    if (corrections.some(({ done }) => done === undefined)) return stay;
    const onward = this.#follow(stay, applies);
    // A key that names concurrent jobs may have to follow one of them after its next move.
    const causes = [...corrections, ...(Object.keys(marks).length > 1 ? onward.rules.slice(0, 1) : [])];
    const start = causes.length === 0 ? undefined : this.#startOf(at, marks, applies);
    if (start === undefined) return onward;
    const route = this.#follow(start.route, applies);
    if (isSameKey(route.to, at)) return { ...route, ...stay };
    const jobs = [...Object.keys({ ...marks, ...route.marks }), ...corrections.map(({ job }) => job)];
    const carrier = route.rules.at(-1) ?? start.entry;
    return { ...route, marks: this.#marksOf(jobs, carrier.job), rules: [...causes, ...route.rules] };
  }

  /** Follows the winning moves that the marks do not name. */
  #follow(start: Route, applies: Applies): Route {
    const ranking = this.#ranking;
    for (let route = start; ;) {
      const { to: at, marks, rules } = route;
      // Rivals carry one folder. It would split if only the keys of one followed a move that the other had seen.
      const rivals = this.#carriersOf(at, marks).flatMap((one) => ranking.rivalsOf(one));
      const open = this.rulesAt(at).filter(
        (one) =>
          one.loser === undefined &&
          ranking.cycleOf(one).length === 0 &&
          (one.undoes === undefined
            ? !rivals.some(({ job }) => ranking.knows(job, one.job))
            : marks[one.undoes] === CARRIED &&
              // A new record inherits that mark if it reuses a key that a winner has vacated.
              !ranking
                .winnersOver(one)
                .some(({ from, job }) => folderContainsKey(from, at) && this.names(marks, job))) &&
          // A key that names a rival is here on purpose.
          ![one, ...ranking.rivalsOf(one)].some(({ job }) => this.names(marks, job)) &&
          applies(one, at),
      );
      // A job may never finish, and must not hold up a later move of the same prefix.
      const rule = ranking.first(open.filter(({ done }) => done !== undefined));
      if (rule === undefined) return { ...route, ...(open[0] && { next: moved(at, open[0]) }) };
      route = {
        to: moved(at, rule),
        marks: { ...this.joinsOf(at, marks), ...this.#marksOf([...Object.keys(marks), rule.job], rule.job) },
        rules: [...rules, rule],
      };
    }
  }

  /** Traces a key back through the moves that it names, to the earliest one that had a concurrent move. */
  #startOf(at: KeyName, marks: Marks, applies: Applies): { readonly entry: Entry; readonly route: Route } | undefined {
    const named = this.#namedBy(marks);
    const folders = named.entries.flatMap((entry) => this.#contestedOf(entry).map((folder) => ({ entry, folder })));
    const starts = folders.flatMap(({ entry, folder }) => {
      const { to, rules } = named.#routeOf(entry, folder);
      // A void move counts as the carrier of the keys that have returned.
      const path = named.#ranking.cycleOf(entry).length > 0 ? [entry, ...rules] : rules;
      const carrier = path.findLastIndex(({ job }) => marks[job] === CARRIED);
      if (path[0] !== entry || carrier < 0 || !folderContainsKey(to, at)) return [];
      // The move after a join also carried the keys that the destination had before.
      if (!path.slice(0, carrier).every(({ job, isRename }) => isRename || job in marks)) return [];
      const from = moved(at, { from: to, to: folder });
      // A key that names the move of a subfolder, and has not followed it, was created there afterwards.
      const inner = named.#ranking
        .concurrentWith(entry)
        .filter((one) => folderContainsKey(one.from, from) && !folderContainsKey(one.from, entry.from));
      const before = this.rulesAt(from).filter(({ job }) => job !== entry.job && this.#ranking.knows(entry.job, job));
      const route = {
        to: from,
        marks: this.#marksOf(
          [...before, ...inner].map(({ job }) => job),
          entry.undoes,
        ),
        rules: [],
      };
      return isSameKey(named.#follow(route, applies).to, at) ? { entry, route, moves: path.length } : [];
    });
    return starts.toSorted((a, b) => b.moves - a.moves)[0];
  }

  /** The folders that an entry may lose to concurrent moves. A subfolder may have moved on by itself since. */
  #contestedOf(entry: Entry): readonly KeyName[] {
    if (entry.isEnded || this.#ranking.concurrentWith(entry).length === 0) return [];
    const winners = entry.yields === true ? this.#ranking.winnersOver(entry) : [];
    return [entry.from, ...winners.map(({ from }) => from).filter((from) => !isSameKey(from, entry.from))];
  }

  /** The route of an entry's folder, or of one of its subfolders. */
  #routeOf(entry: Entry, folder: KeyName): Route {
    const id = `${entry.id} ${folder.key}`;
    return this.#folders.getOrInsertComputed(id, () =>
      this.#follow({ to: folder, marks: this.#marksOf(entry.seen, entry.undoes), rules: [] }, () => true),
    );
  }

  #namedBy(marks: Marks): Routes {
    const id = Object.keys(marks).toSorted().join();
    return this.#earlier.getOrInsertComputed(
      id,
      () => new Routes(this.entries.filter(({ job }) => this.names(marks, job))),
    );
  }

  #correctionsOf(loser: Entry): readonly Rule[] {
    const ranking = this.#ranking;
    const rules: Rule[] = ranking
      .cycleOf(loser)
      .map((one) => ({ ...one, from: loser.to, to: loser.from, done: loser.done && one.done }));
    for (const winner of ranking.winnersOver(loser)) {
      const chain = ranking.chainOf(winner, loser);
      rules.push({
        ...(chain.at(-1) ?? winner),
        from: moved(winner.from, loser),
        to: chain.reduce(moved, winner.from),
      });
    }
    // The keys may have followed a move of their destination that came before a rival.
    for (const rival of ranking.rivalsOf(loser))
      for (const one of ranking.concurrentWith(loser))
        if (one.job !== rival.job && ranking.knows(rival.job, one.job) && folderContainsKey(one.from, loser.to))
          rules.push({ ...rival, from: moved(loser.to, one), to: loser.to });
    // The keys have returned if this move looked void before a third one arrived.
    for (const third of ranking.cycleBreakersOf(loser)) rules.push({ ...third, from: loser.from, to: loser.to });
    return rules.flatMap((rule) => {
      // The keys may have followed further moves before the winner was known.
      const places = new Map([[loser, rule.from]]);
      for (const [last, at] of places)
        for (const one of this.entries)
          if (
            folderContainsKey(one.from, at) &&
            !places.has(one) &&
            ranking.competes(one) &&
            !ranking.knows(last.job, one.job) &&
            !ranking.knows(one.job, rule.job)
          )
            places.set(one, moved(at, one));
      return [...places].map(([last, from]) => ({ ...rule, id: `${last.id}>${rule.id}`, from, loser: last }));
    });
  }

  #marksOf(jobs: readonly string[], carrier?: string): Marks {
    const known = Object.fromEntries(this.#ranking.latestOf(jobs).map((job) => [job, KNOWN]));
    return { ...known, ...(carrier !== undefined && { [carrier]: CARRIED }) };
  }

  /** Whether the marks name a job, or one that had seen it. */
  names(marks: Marks, job: string): boolean {
    return Object.keys(marks).some((one) => this.#ranking.knows(one, job));
  }
}

/** The options for `moveKey` when a job moves the key with its folder. */
export function carriedBy(job: string): { readonly folder: string; readonly marks: CausalContext } {
  return { folder: job, marks: asContext({ [job]: CARRIED }) };
}
