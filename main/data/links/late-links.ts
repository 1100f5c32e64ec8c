/**
 * Keeps a link leading to the record that its writer saw. A move rewrites only the links that its device has, so each
 * device remembers the targets of the links that it writes, and rewrites those that a move has missed.
 * renderer/content/notes/README.md explains the design.
 */
import * as v from 'valibot';
import {
  type HistoryOutcome,
  isInternalBucket,
  MOVES_BUCKET,
  type ReadSibling,
  type Store,
} from '../../../p2p/index.ts';
import { writeKind, writeTraits } from '../../../p2p/write-id.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { type Keys, mergesAutomatically, openKeys, readLocal } from '../../base/engine/keys.ts';
import type { EngineStep, KeyEngine } from '../../base/engine/steps.ts';
import { hasFileExtension } from '../../base/formats/name-type.ts';
import { savedRows, type SavedRows, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, repeat, WorkQueue } from '../../base/runtime/work-queue.ts';
import type { KeyName, WrittenTarget } from '../../contract/index.ts';
import { isFile, languageOf } from '../../shared/content-type.ts';
import { distinctNames } from '../../shared/links/graph.ts';
import { isSameKey, keyId, keyNameOf } from '../../shared/same-key.ts';
import { hashOfParts, hashOfKey, isLive } from '../../base/formats/versions.ts';
import { loadHistoryTrail, locate, type Located, movesFrom, resolveRecordOrigin } from '../moves/index.ts';
import { latestOf, replacesExactly } from './link-author.ts';
import type { Links } from './links.ts';
import { relink } from './relink.ts';
import { DAY_MS } from '../../shared/time-of-day.ts';
import { hasLink, isAdded, LINK_SIGNS, linkLinesOf, ownLines, parentsOf, rewrittenLinksIn } from './link-lines.ts';

const RECORD = v.object({ bucket: v.string(), key: v.string(), origin: v.string() });
const WRITTEN_LINK = v.object({
  note: RECORD,
  /** The version of the note that added the link, and its wall time in ms. */
  dot: v.string(),
  at: v.number(),
  link: v.object({ kind: v.picklist(['name', 'address']), target: v.string() }),
  target: RECORD,
  /** A member has rewritten the link. It went by the title, so the link's writer may correct it. */
  isRewrite: v.optional(v.boolean(), false),
});
type WrittenLink = v.InferOutput<typeof WRITTEN_LINK>;

/** The links of one note that are due. They share its reads, because a note may have thousands. */
interface Check {
  readonly note: WrittenLink['note'];
  readonly ids: Set<string>;
}

/** The reads of a note, each made when a link first needs it. */
interface NoteReads {
  readonly isAtFirstKey: boolean;
  readonly found: Located;
  history?: HistoryOutcome;
  past?: Awaited<ReturnType<typeof readPast>>;
  /** A link has been rewritten since. */
  isOutdated?: true;
}

/** A write of this device. */
interface Write extends KeyName {
  /** The hash of its value. */
  readonly hash: string;
  /** The versions that the write has probably replaced, if they are known. */
  readonly before?: Promise<readonly ReadSibling[] | undefined> | undefined;
}
export type WriteListeners = Set<(write: Write) => void>;

interface LateLinksInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly ports: Keys;
  readonly links: Pick<Links, 'scan' | 'resolve' | 'planRedirect'>;
  readonly linkWrites: WriteListeners;
  /** Receives a note to which this device has added a link to a missing file. */
  readonly onDeadLink: (note: KeyName) => void;
  readonly self: string;
}

/** A device corrects only the links that it remembers, within this age and `LINKS_MAX`. */
const KEPT_MS = 180 * DAY_MS;
const LINKS_MAX = 20_000;
/** While more writes than this wait, further ones drop their earlier values, to bound memory. */
const WRITES_WITH_VALUES_MAX = 32;
/** Bounds the share of the engine's capacity that reading before writes takes from a burst of writes. */
const EARLY_READS_MAX = 4;
/** The move's own job has usually rewritten the link by then. */
const DELAY_MS = 4_000;
const QUEUE = { failure: 'A link could not follow its target; it is tried again.', isDetached: true };
/** Reports the writes that may add links, in buckets that merge automatically. */
export function reportLinkWrites(listeners: WriteListeners): EngineStep {
  let reads = 0;
  const readBefore = async (engine: KeyEngine, name: KeyName): Promise<readonly ReadSibling[] | undefined> => {
    if (reads >= EARLY_READS_MAX) return undefined;
    reads += 1;
    return siblingsHere(engine, name).finally(() => (reads -= 1));
  };
  return (command, next) => {
    if (command.kind !== 'put' || !mergesAutomatically(next, command.bucket)) return next.execute(command);
    const { bucket, key, value, contentType, context = '' } = command;
    if (value === undefined || isInternalBucket(bucket) || languageOf(contentType) === 'text')
      return next.execute(command);
    const bytes = Buffer.from(value.buffer, value.byteOffset, value.length);
    if (!writeTraits(command).watchesLinks || !LINK_SIGNS.some((sign) => bytes.includes(sign)))
      return next.execute(command);
    // The write does not wait for this read. `replacesExactly` rejects a result that came too late.
    const before = context === '' ? Promise.resolve([]) : readBefore(next, { bucket, key });
    // A write that misses its quorum may be stored too.
    return next
      .execute(command)
      .finally(() => listeners.forEach((listener) => listener({ bucket, key, hash: hashOfParts(value), before })));
  };
}

/** Returns `undefined` if the read fails. */
function siblingsHere(engine: KeyEngine, name: KeyName): Promise<readonly ReadSibling[] | undefined> {
  return readLocal(engine, name).then(
    ({ siblings }) => siblings,
    () => undefined,
  );
}

export function followLateLinks(scope: Scope, init: LateLinksInit): void {
  void new LateLinks(scope, init);
}

class LateLinks {
  readonly #init: LateLinksInit;
  /** Its reads prefer this device's copy. */
  readonly #local: Keys;
  readonly #saved: SavedRows<WrittenLink>;
  readonly #links = new Map<string, WrittenLink>();
  /** The ids of the links that a move away from a key concerns, by the `hashOfKey` of that key. */
  readonly #watched = new Map<string, Set<string>>();
  /** The `hashOfKey` of the keys at which a note or target is deleted. This device's own write may undelete it. */
  readonly #deleted = new Set<string>();
  readonly #checks: WorkQueue<Check>;

  constructor(scope: Scope, init: LateLinksInit) {
    const { engine, ports } = (this.#init = init);
    this.#local = openKeys(engine, { reads: 'local' });
    this.#saved = savedRows(init.store, 'written-link/1/', { schema: WRITTEN_LINK });
    this.#checks = new WorkQueue(scope, {
      ...QUEUE,
      idOf: ({ note }) => keyId(note) + note.origin,
      merge(earlier, later) {
        for (const id of later.ids) earlier.ids.add(id);
        return earlier;
      },
      delayMs: DELAY_MS,
      run: (check, signal) => this.#checkNote(check, signal),
    });
    const writes = new WorkQueue<Write>(scope, {
      ...QUEUE,
      idOf: (write) => write.hash + keyId(write),
      waitingMax: LINKS_MAX,
      // A later attempt could find other records than the writer saw.
      run: (write) => unlessRefused(this.#remember(write)).then(() => 'done'),
    });
    init.linkWrites.add((write) =>
      writes.add(writes.size < WRITES_WITH_VALUES_MAX ? write : { ...write, before: undefined }),
    );
    scope.onStop(engine.onKeyChange(MOVES_BUCKET, (log) => this.#changed(log)));
    // The deletion at the old key may arrive after the log's entry, and inside a later write.
    scope.onStop(
      engine.onNotice((notice) => {
        if (this.#links.size === 0 || !('writtenAt' in notice) || !mergesAutomatically(ports, notice.bucket)) return;
        const log = hashOfKey(notice);
        if (this.#deleted.delete(log) || notice.kind !== 'put' || notice.by !== init.self) this.#changed(log);
      }),
    );
    repeat(scope, { ...QUEUE, firstMs: DELAY_MS, restMs: DAY_MS }, () => this.#checkAll());
  }

  #changed(log: string): void {
    for (const id of this.#watched.get(log) ?? []) this.#schedule(id);
  }

  #schedule(id: string, delayMs?: number): void {
    const note = this.#links.get(id)?.note;
    if (note !== undefined) this.#checks.add({ note, ids: new Set([id]) }, delayMs);
  }

  /** Finds the version that a write has made, and its parents. Only a write that met another one needs the history. */
  async #findVersion({ hash, before, ...name }: Write) {
    const { engine, ports, self } = this.#init;
    const isOwn = ({ writtenBy, value }: ReadSibling): boolean => writtenBy === self && hashOfParts(value) === hash;
    const replaced = await before;
    const current = replaced && (await siblingsHere(engine, name))?.find(isOwn);
    if (replaced && current && replacesExactly(current, replaced)) return { own: current, parents: latestOf(replaced) };
    const find = async (isHere: boolean) => {
      const { siblings, versions } = await ports.history({ ...name, isHere });
      const all = [...siblings, ...versions];
      const own = all.find(isOwn);
      return own && { own, parents: parentsOf(own, all) };
    };
    return (await find(true)) ?? find(false);
  }

  async #remember(write: Write): Promise<void> {
    const { ports, links, store } = this.#init;
    const name = keyNameOf(write);
    const { own, parents = [] } = (await this.#findVersion(write)) ?? {};
    if (own?.value === undefined) return;
    const isRewrite = writeKind(own) === 'relink';
    if (isRewrite) this.#changed(hashOfKey(name));
    if (parents.map(linkLinesOf).includes(linkLinesOf(own))) return;
    const scanned = await links.scan(name.bucket, [{ bytes: own.value, contentType: own.contentType }]);
    const targets = scanned.links.filter((link) => isAdded(link, own, parents));
    const origin = targets.length === 0 ? undefined : await resolveRecordOrigin(this.#local, name, own);
    if (origin === undefined) return;
    // A write must not scan a table.
    const { resolved } = await links.resolve({ note: name, targets }, { byTitle: false });
    // The check updates the index, which a link to a note that is yet to be written must not cost.
    const mayNameFile = ({ kind, target }: WrittenTarget): boolean => kind === 'address' || hasFileExtension(target);
    if (targets.some((link, at) => resolved[at] === null && mayNameFile(link))) this.#init.onDeadLink(name);
    const mutations = [];
    for (const [at, { kind, target: written }] of targets.entries()) {
      const to = resolved[at];
      const [target, other] = to && mergesAutomatically(ports, to.bucket) ? await this.#recordsAt(to) : [];
      if (target === undefined || other !== undefined) continue;
      const id = hashOfParts(origin, kind, written, target.origin, String(isRewrite));
      const one = {
        note: { ...name, origin },
        dot: own.dot,
        at: own.writtenAt,
        link: { kind, target: written },
        target,
        isRewrite,
      };
      this.#links.set(id, one);
      this.#schedule(id);
      mutations.push(this.#saved.mutation(id, one));
    }
    if (mutations.length > 0) await store.commit(mutations);
  }

  async #recordsAt({ bucket, key }: KeyName): Promise<readonly WrittenLink['target'][]> {
    const name = { bucket, key };
    const live = (await this.#local.read(name)).siblings.filter(isLive);
    const origins = await Promise.all(live.map((one) => resolveRecordOrigin(this.#local, name, one)));
    return [...new Set(origins)].flatMap((origin) => (origin === undefined ? [] : { ...name, origin }));
  }

  /** Finds the moves that arrived just before a stop, and drops the oldest links. */
  async #checkAll(): Promise<void> {
    const { engine, store } = this.#init;
    for (const [id, row] of await this.#saved.all()) {
      const link = this.#links.get(id) ?? savedValueOrUndefined(row);
      if (link !== undefined) this.#links.set(id, link);
    }
    const oldestMs = engine.earliestMs() - KEPT_MS;
    const dropped = [...this.#links]
      .sort(([, a], [, b]) => b.at - a.at)
      .filter(([, { at }], rank) => rank >= LINKS_MAX || at < oldestMs);
    for (const [id] of dropped) this.#links.delete(id);
    this.#watched.clear();
    this.#deleted.clear();
    for (const id of this.#links.keys()) this.#schedule(id, 0);
    if (dropped.length > 0) await store.commit(dropped.map(([id]) => this.#saved.mutation(id, undefined)));
  }

  async #checkNote({ note, ids }: Check, signal: AbortSignal): Promise<Progress> {
    if (isReader(this.#init.engine)) return 'done';
    let reads: NoteReads | undefined;
    // The note's key is watched before it is read, so that no move falls between the two.
    for (const id of ids) this.#watch(id, note);
    for (const id of ids) {
      const written = this.#links.get(id);
      if (signal.aborted) break;
      if (written !== undefined && (reads === undefined || reads.isOutdated)) {
        reads = await this.#readNote(note);
        for (const waiting of ids) this.#watchFound(waiting, reads.found);
      }
      // One link that cannot be checked must not hold up the others.
      const progress = written && reads ? await unlessRefused(this.#check(id, written, reads)) : 'done';
      if (progress === 'done') ids.delete(id);
    }
    return ids.size === 0 ? 'done' : 'retry';
  }

  async #readNote(note: WrittenLink['note']): Promise<NoteReads> {
    const isAtFirstKey = (await this.#recordsAt(note)).some(({ origin }) => origin === note.origin);
    return { isAtFirstKey, found: await locate(this.#local, note) };
  }

  async #check(id: string, written: WrittenLink, reads: NoteReads): Promise<Progress> {
    const { isAtFirstKey, found: note } = reads;
    this.#watch(id, written.target);
    const target = await locate(this.#local, written.target);
    for (const found of [note, target]) this.#watchFound(id, found);
    if ([note, target].some((one) => one.state === 'unknown' && one.isArriving)) return 'retry';
    if (note.state !== 'live' || target.state === 'unknown' || target.siblings.length === 0) return 'done';
    const hasNoteMoved = !isSameKey(note.name, written.note);
    const hasMoved = hasNoteMoved || !isSameKey(target.name, written.target);
    if (!hasMoved && hasLink(note.siblings, written.link)) return 'done';
    if (target.state !== 'live' && (await this.#wasReplaced(written.target, target.name))) return 'done';
    // The edit with the link has yet to follow its note.
    if (hasNoteMoved && isAtFirstKey) return 'retry';
    // A deleted record leaves its links to its successor, and a rival file leaves them to its copy.
    const mayCorrect = !written.isRewrite && target.siblings.some((one) => isLive(one) && !isFile(one.contentType));
    const result = await this.#redirect(written, { note: note.name, target: target.name }, reads, mayCorrect);
    if (result !== 'settled') return result;
    if (!written.isRewrite) return 'done';
    if (this.#links.get(id) === written && this.#links.delete(id)) await this.#saved.remove(id);
    return 'done';
  }

  /** Whether a deleted record has only made room for a new one, which takes over its links. */
  async #wasReplaced(from: KeyName, now: KeyName): Promise<boolean> {
    return (await movesFrom(this.#local, from)).some(({ isDeleted, to }) => isDeleted && isSameKey(to, now));
  }

  #watchFound(id: string, found: NoteReads['found']): void {
    if (found.state !== 'unknown') this.#watch(id, found.name);
    if (found.state === 'deleted' || found.state === 'departed') this.#deleted.add(hashOfKey(found.name));
  }

  #watch(id: string, name: KeyName): void {
    const log = hashOfKey(name);
    this.#watched.getOrInsert(log, new Set()).add(id);
  }

  /**
   * Returns `settled` if the note no longer has the link as it was written.
   * @param mayCorrect Whether to redirect the link even if members have rewritten it.
   */
  async #redirect(
    written: WrittenLink,
    { note, target }: Readonly<Record<'note' | 'target', KeyName>>,
    reads: NoteReads,
    mayCorrect: boolean,
  ): Promise<Progress | 'settled'> {
    const { ports, links, self } = this.#init;
    reads.history ??= await ports.history(note);
    if (!mayCorrect && !hasLink(reads.history.siblings, written.link)) return 'settled';
    reads.past ??= await readPast(ports, { first: written.note, note }, reads.history);
    const { siblings, trail, histories, findRewritten } = reads.past;
    const rewritten = mayCorrect ? findRewritten(written) : undefined;
    const { link } = rewritten ?? written;
    if (!hasLink(siblings, link)) return 'settled';
    const moves = { note: { from: written.note, to: note }, target: { from: written.target, to: target } };
    if ((await links.planRedirect(written.link, link, moves, []))?.rewrites.length === 0) return 'done';
    const taken = [...this.#links.values()]
      .filter((one) => one.note.origin === written.note.origin && one.target.origin !== written.target.origin)
      .flatMap((one) => (hasLink(siblings, one.link) ? one.link.target : []));
    const plan = await links.planRedirect(written.link, link, moves, taken);
    if (plan === undefined) return 'retry';
    if (plan.rewrites.length === 0) return 'done';
    const late = histories.flat().filter(({ at, dot }) => dot === written.dot && !isSameKey(at, note));
    const isOwn = rewritten ? (line: string) => line === rewritten.line : ownLines(written, [...trail, ...late], self);
    if (isOwn === undefined && !plan.isDead) return 'settled';
    reads.isOutdated = true;
    await relink(ports, note, plan.rewrites, isOwn);
    return 'settled';
  }
}

/** The versions of a note at all its keys. `first` is the key at which its links were written. */
async function readPast(
  keys: Keys,
  { first, note }: Readonly<Record<'first' | 'note', KeyName>>,
  history: HistoryOutcome,
) {
  const { siblings, versions } = await loadHistoryTrail(keys, note, history);
  const trail = [...siblings, ...versions].map((one) => ({ at: note, ...one }));
  // The trail lists a late edit only once if it has followed its note unchanged.
  const histories = await Promise.all(
    distinctNames([first, ...trail.map(({ at }) => at)]).map(async (at) => {
      const found = isSameKey(at, note) ? history : await keys.history(keyNameOf(at));
      return [...found.siblings, ...found.versions].map((one) => ({ ...one, at }));
    }),
  );
  return { siblings, trail, histories, findRewritten: rewrittenLinksIn(histories, siblings) };
}
