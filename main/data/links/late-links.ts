/**
 * Keeps a link leading to the record that its writer saw. A move rewrites only the links that its device has, so each
 * device remembers the targets of the links that it writes, and rewrites those that a move has missed.
 * renderer/content/notes/README.md explains the design.
 */
import * as v from 'valibot';
import { covers, isInternalBucket, MOVES_BUCKET, type ReadSibling, type Store } from '../../../p2p/index.ts';
import { writeKind, writeTraits } from '../../../p2p/write-id.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { type Keys, mergesAutomatically, openKeys, readLocal } from '../../base/engine/keys.ts';
import type { EngineStep, KeyEngine } from '../../base/engine/steps.ts';
import { savedRows, type SavedRows, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, repeat, WorkQueue } from '../../base/runtime/work-queue.ts';
import type { KeyName, WrittenTarget } from '../../contract/index.ts';
import { isFile, languageOf } from '../../shared/content-type.ts';
import { distinctNames } from '../../shared/links/graph.ts';
import { scanNote } from '../../shared/links/scan.ts';
import { isSameKey, keyId, keyNameOf } from '../../shared/same-key.ts';
import { dotOf, hashOfParts, hashOfKey, isLive } from '../../base/formats/versions.ts';
import { movesFrom, locate, loadHistoryTrail, type TrailVersion, resolveRecordOrigin } from '../moves/index.ts';
import { hasSeen, latestOf, replacesExactly } from './link-author.ts';
import type { Links } from './links.ts';
import { type LineFilter, relink } from './relink.ts';
import { DAY_MS } from '../../shared/time-of-day.ts';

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
const LINK_SIGNS = ['[[', '](', ']:'];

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
  readonly #checks: WorkQueue<string>;

  constructor(scope: Scope, init: LateLinksInit) {
    const { engine, ports } = (this.#init = init);
    this.#local = openKeys(engine, { reads: 'local' });
    this.#saved = savedRows(init.store, 'written-link/1/', { schema: WRITTEN_LINK });
    this.#checks = new WorkQueue(scope, {
      ...QUEUE,
      idOf: (id) => id,
      delayMs: DELAY_MS,
      run: (id) => this.#check(id),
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
    for (const id of this.#watched.get(log) ?? []) this.#checks.add(id);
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
    const [text, before] = [textOf(own), parents.map(textOf)];
    if (before.map(linkLinesOf).includes(linkLinesOf(text))) return;
    const scanned = await links.scan(name.bucket, [{ bytes: own.value, contentType: own.contentType }]);
    const targets = scanned.links.filter((link) => isAdded(link, text, before));
    const origin = targets.length === 0 ? undefined : await resolveRecordOrigin(this.#local, name, own);
    if (origin === undefined) return;
    // A write must not scan a table.
    const { resolved } = await links.resolve({ note: name, targets }, { byTitle: false });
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
      this.#checks.add(id);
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
    for (const id of this.#links.keys()) this.#checks.add(id, 0);
    if (dropped.length > 0) await store.commit(dropped.map(([id]) => this.#saved.mutation(id, undefined)));
  }

  async #check(id: string): Promise<Progress> {
    const written = this.#links.get(id);
    if (written === undefined || isReader(this.#init.engine)) return 'done';
    const isAtFirstKey = (await this.#recordsAt(written.note)).some(({ origin }) => origin === written.note.origin);
    const [note, target] = [await this.#locate(id, written.note), await this.#locate(id, written.target)];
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
    const result = await this.#redirect(written, note.name, target.name, mayCorrect);
    if (result !== 'settled') return result;
    if (!written.isRewrite) return 'done';
    if (this.#links.get(id) === written && this.#links.delete(id)) await this.#saved.remove(id);
    return 'done';
  }

  /** Whether a deleted record has only made room for a new one, which takes over its links. */
  async #wasReplaced(from: KeyName, now: KeyName): Promise<boolean> {
    return (await movesFrom(this.#local, from)).some(({ isDeleted, to }) => isDeleted && isSameKey(to, now));
  }

  async #locate(id: string, record: WrittenLink['target']): ReturnType<typeof locate> {
    const watch = (log: string): unknown => this.#watched.set(log, (this.#watched.get(log) ?? new Set()).add(id));
    watch(hashOfKey(record));
    const found = await locate(this.#local, record);
    if (found.state !== 'unknown') watch(hashOfKey(found.name));
    if (found.state === 'deleted' || found.state === 'departed') this.#deleted.add(hashOfKey(found.name));
    return found;
  }

  /**
   * Returns `settled` if the note no longer has the link as it was written.
   * @param mayCorrect Whether to redirect the link even if members have rewritten it.
   */
  async #redirect(
    written: WrittenLink,
    note: KeyName,
    target: KeyName,
    mayCorrect: boolean,
  ): Promise<Progress | 'settled'> {
    const { ports, links, self } = this.#init;
    const history = await ports.history(note);
    if (!mayCorrect && !hasLink(history.siblings, written.link)) return 'settled';
    const { siblings, versions } = await loadHistoryTrail(ports, note, history);
    const trail = [...siblings, ...versions].map((one) => ({ at: note, ...one }));
    // The trail lists a late edit only once if it has followed its note unchanged.
    const histories = await Promise.all(
      distinctNames([written.note, ...trail.map(({ at }) => at)]).map(async (at) => {
        const found = isSameKey(at, note) ? history : await ports.history(keyNameOf(at));
        return [...found.siblings, ...found.versions].map((one) => ({ ...one, at }));
      }),
    );
    const rewritten = mayCorrect ? findRewritten(written, histories, siblings) : undefined;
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
    if (isOwn !== undefined || plan.isDead) await relink(ports, note, plan.rewrites, isOwn);
    return 'settled';
  }
}

/**
 * Finds a link on a line that only members have changed since it was written. A line that another edit has also
 * written belongs to nobody, so two devices never correct each other.
 * @param histories The versions at each key that the note has had.
 */
function findRewritten(
  { note, dot, link }: WrittenLink,
  histories: readonly (readonly (ReadSibling & { readonly at: KeyName })[])[],
  siblings: readonly ReadSibling[],
): { readonly line: string; readonly link: WrittenTarget } | undefined {
  if (!histories.flat().some((one) => writeKind(one) === 'relink')) return undefined;
  const rewrites = new Map<string | undefined, readonly string[]>();
  const foreign = new Set<string>();
  /** The position of the link among the links of each line. */
  const places = new Map<string, number>();
  for (const { version, line, replaced } of histories.flatMap(addedLines))
    if (writeKind(version) === 'relink') rewrites.set(replaced, [...(rewrites.get(replaced) ?? []), line]);
    else if (version.dot !== dot || !isSameKey(version.at, note)) foreign.add(line);
    else if (countOf(link, line) === 1)
      places.set(
        line,
        scanNote(line).links.findIndex(({ target }) => target === link.target),
      );
  const present = new Set(siblings.map(textOf).flatMap(linesOf));
  for (const [line, place] of places) {
    if (foreign.has(line)) continue;
    for (const next of rewrites.get(line) ?? []) places.set(next, place);
    const found = present.has(line) ? scanNote(line).links[place] : undefined;
    if (found?.kind === link.kind && found.target !== link.target && countOf(found, line) === 1)
      return { line, link: { kind: found.kind, target: found.target } };
  }
  return undefined;
}

/** The lines that edits and rewrites have added at one key. `replaced` is known if the number of lines is unchanged. */
function addedLines(versions: readonly (ReadSibling & { readonly at: KeyName })[]) {
  return versions.flatMap((version) => {
    if (!writeTraits(version).watchesLinks) return [];
    const before = parentsOf(version, versions).map(textOf).flatMap(linesOf);
    const [old, lines] = [new Set(before), linesOf(textOf(version))];
    const aligned = lines.length === before.length ? before : [];
    return lines.flatMap((line, at) => (old.has(line) ? [] : { version, line, replaced: aligned[at] }));
  });
}

function hasLink(versions: readonly ReadSibling[], link: WrittenTarget): boolean {
  return versions.some((one) => countOf(link, textOf(one)) > 0);
}

/**
 * Tells the lines with this device's link from those on which somebody has written the same link since, who may have
 * meant another record. Returns `undefined` if the history does not reach back far enough.
 */
function ownLines(
  { note, dot, link }: WrittenLink,
  trail: readonly (TrailVersion & { readonly at: KeyName })[],
  self: string,
): LineFilter | undefined {
  const versionsAt = (name: KeyName) => trail.filter(({ at, otherRecord }) => !otherRecord && isSameKey(at, name));
  const since = versionsAt(note).filter((one) => one.dot === dot || covers(one.past, dotOf(dot)));
  const own = since.find((one) => one.writtenBy === self && !since.some((earlier) => hasSeen(one, earlier)));
  if (own === undefined) return undefined;
  const others = trail.flatMap((one) => {
    const isEarlier = isSameKey(one.at, note) && (one.dot === own.dot || hasSeen(own, one));
    if (isEarlier || one.otherRecord || writeTraits(one).repeatsLinks) return [];
    const before = parentsOf(one, versionsAt(one.at)).map(textOf);
    // An import of an export brings this device's own lines back.
    const old = new Set([...before, ...(writeTraits(one).watchesLinks ? [] : [textOf(own)])].flatMap(linesOf));
    return isAdded(link, textOf(one), before) ? linesOf(textOf(one)).filter((line) => !old.has(line)) : [];
  });
  const [written, excluded] = [new Set(linesOf(textOf(own))), new Set(others)];
  return (line) => excluded.size === 0 || (written.has(line) && !excluded.has(line));
}

function parentsOf(version: ReadSibling, all: readonly ReadSibling[]): readonly ReadSibling[] {
  return latestOf(all.filter((one) => hasSeen(version, one)));
}

/** Whether a text has the link more often than each of the texts that it replaces. */
function isAdded(link: WrittenTarget, text: string, before: readonly string[]): boolean {
  return countOf(link, text) > Math.max(0, ...before.map((one) => countOf(link, one)));
}

/** The lines on which a link's target can be written. An edit that keeps them adds no link, and needs no parsing. */
function linkLinesOf(text: string): string {
  const lines = linesOf(text).filter((line) => line.trim() !== '');
  return lines
    .filter((line, at) => LINK_SIGNS.some((sign) => line.includes(sign) || lines[at - 1]?.trimEnd().endsWith(sign)))
    .join('\n');
}

/** Counts without parsing, so the result includes links in code. */
function countOf({ kind, target }: WrittenTarget, text: string): number {
  const [opening, closing] = kind === 'name' ? [/\[\[\s*$/, /^\s*[\]|\\]/] : [/[(:<]\s*$/, /^(?:[\s)>"\\]|$)/];
  const parts = text.split(text.includes(target) ? target : JSON.stringify(target).slice(1, -1));
  return parts.filter((part, at) => closing.test(part) && opening.test(parts[at - 1] ?? '')).length;
}

function textOf({ value = new Uint8Array() }: ReadSibling): string {
  return Buffer.from(value).toString();
}

function linesOf(text: string): readonly string[] {
  return text.split('\n');
}
