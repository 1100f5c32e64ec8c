/**
 * Separates *rivals*: different files that were created concurrently under one key, as releases up to 0.4 attach them.
 * A link means the rival that its author had created. One rival keeps the key; the others are copied, and their links
 * are rewritten. Keys and write ids are derived from the versions, so members that repeat a step make one write.
 */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { KEY_BYTES_MAX } from '../../p2p/bounds.ts';
import { asLastChanged, EMPTY_CONTEXT, isInternalBucket, type ReadSibling, type Store } from '../../p2p/index.ts';
import { isReader } from '../base/engine/access.ts';
import type { Engine } from '../base/engine/engine.ts';
import { listPages, storedRows } from '../base/engine/every-key.ts';
import { type Keys, mergesAutomatically } from '../base/engine/keys.ts';
import { execute, unlessRefused } from '../base/engine/outcomes.ts';
import { workerRankOf } from '../base/engine/turns.ts';
import { splitExtension } from '../base/formats/name-type.ts';
import { savedRows } from '../base/runtime/saved.ts';
import type { Scope } from '../base/runtime/scope.ts';
import { repeat, WorkQueue } from '../base/runtime/work-queue.ts';
import type { KeyName } from '../contract/index.ts';
import { hasAnyArrived, replaceVersions } from '../data/moves/index.ts';
import { isFile } from '../shared/content-type.ts';
import { isSameKey, keyId } from '../shared/same-key.ts';
import { suffixedFile } from '../shared/meaning/rows.ts';
import { covering, isLive, isSame } from '../base/formats/versions.ts';
import { editsAddingLink, hasSeen, latestOf } from '../data/links/link-author.ts';
import { isWhole, type Links } from '../data/links/links.ts';
import { relink } from '../data/links/relink.ts';

interface RivalFilesInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'list' | 'meta' | 'commit'>;
  readonly self: string;
  readonly ports: Keys;
  readonly links: Pick<Links, 'links' | 'scan' | 'planRelink'>;
}

interface Rival {
  readonly author: string;
  readonly createdAt: number;
  /** The time of the first write that had seen this file and another rival, or `Infinity`. */
  readonly mergedAt: number;
  /** The last version before that write. */
  readonly last: ReadSibling;
}

/** The delay before each attempt. The records that link to a file may arrive long after it. */
const DELAYS_MS = [2_000, 5_000, 15_000, 60_000, 600_000] as const;
const TURN_MS = 10_000;
const WAITING_MAX = 10_000;
const PASS = { firstMs: 120_000, restMs: 86_400_000 };
/** The author that "Keep all" adds to a key, as in `report (Bo).pdf`. */
const KEPT_BY = / \((?:[^/()]|\([^/()]*\))+\)(?=(?:\.[^./]*)?$)/;

export function separateRivalFiles(scope: Scope, init: RivalFilesInit): void {
  const { engine, store, ports } = init;
  const failure = 'Attachments with the same name could not be separated; it is tried again.';
  const isWanted = (bucket: string): boolean =>
    !isInternalBucket(bucket) && mergesAutomatically(ports, bucket) && !isReader(engine);
  const queue = new WorkQueue<{ readonly name: KeyName; attempts: number }>(scope, {
    idOf: ({ name }) => keyId(name),
    waitingMax: WAITING_MAX,
    isDetached: true,
    failure,
    async run(task) {
      const { bucket, key } = task.name;
      task.attempts += 1;
      if (task.attempts > DELAYS_MS.length || !isWanted(bucket)) return 'done';
      const [row] = await store.list({ bucket, prefix: key, limit: 1, conflictsOnly: false, after: undefined });
      if (row?.key !== key || !isFile(row.contentType) || !(await separate(init, task.name))) return 'done';
      const retryMs = DELAYS_MS[task.attempts];
      return retryMs === undefined ? 'done' : { retryMs };
    },
  });
  const add = (bucket: string, key: string): void => {
    if (isWanted(bucket))
      queue.add({ name: { bucket, key }, attempts: 0 }, DELAYS_MS[0] + TURN_MS * workerRankOf(init, { bucket, key }));
  };
  scope.onStop(
    engine.onNotice((notice) => {
      if (notice.kind === 'conflict' || notice.kind === 'resolved') add(notice.bucket, notice.key);
      // A device that was off during the conflict receives only the result of "Keep all".
      else if (notice.kind === 'put' && KEPT_BY.test(notice.key)) add(notice.bucket, notice.key.replace(KEPT_BY, ''));
    }),
  );
  const searched = savedRows(store, 'rival-search/1/', { schema: v.literal(true) });
  repeat(scope, { ...PASS, failure }, async () => {
    const { configured } = await execute(engine, { kind: 'buckets' }, 'buckets');
    const buckets = configured.map(({ bucket }) => bucket).filter(isWanted);
    for (const bucket of buckets)
      for (const { key } of await storedRows(store, bucket, '', { conflictsOnly: true })) add(bucket, key);
    const done = await searched.all();
    for (const bucket of buckets)
      if (!done.has(bucket) && (await separateKept(init, bucket))) await searched.put(bucket, true);
  });
}

/** Searches all keys of a bucket for the results of "Keep all". Returns false if some links could not be checked. */
async function separateKept(init: RivalFilesInit, bucket: string): Promise<boolean> {
  const rows = await storedRows(init.store, bucket, '', { liveOnly: true });
  const files = new Set(rows.filter(({ contentType }) => isFile(contentType)).map(({ key }) => key));
  const originals = new Set([...files].filter((key) => KEPT_BY.test(key)).map((key) => key.replace(KEPT_BY, '')));
  let isChecked = true;
  for (const key of originals) {
    if (!files.has(key)) continue;
    const found = await init.links.links({ bucket, key }, { mode: 'proof' });
    if (!found.complete) return false;
    isChecked &&= isWhole(found);
    await separate(init, { bucket, key });
  }
  return isChecked;
}

/** Returns false if the key has no rivals. */
async function separate(init: RivalFilesInit, name: KeyName): Promise<boolean> {
  const { ports, links } = init;
  const { siblings, versions } = await ports.history(name);
  const rivals = siblings.every(isLive) ? rivalsIn([...siblings, ...versions.filter(isLive)]) : [];
  const keeper = siblings.length > 1 ? rivals[0]?.last : siblings[0];
  const leaving = rivals.filter(({ last }) => !isSame(last, keeper));
  if (keeper === undefined || leaving.length === 0) return false;
  const { backlinks, ...answer } = await links.links(name, { mode: 'proof' });
  const meant: (Rival | undefined)[] = [];
  for (const source of backlinks) meant.push(meantBy(await editsAddingLink(init, source, name), rivals));
  const sourcesOf = (rival: Rival): readonly KeyName[] => backlinks.filter((_, at) => meant[at] === rival);
  if (siblings.length === 1) {
    for (const rival of leaving)
      if (meant.includes(rival) && (await wasKept(init, name, rival)))
        await detach(init, name, rival, sourcesOf(rival));
    return true;
  }
  // A person decides if a link could mean any of the files, or if a file is no attachment.
  const areLinksKnown = isWhole(answer) && !meant.includes(undefined);
  if (!areLinksKnown || !siblings.every((one) => rivals.some(({ last }) => last === one))) return true;
  const copies = [keeper];
  for (const rival of leaving) {
    if (!(await detach(init, name, rival, sourcesOf(rival)))) return true;
    const copy = await ports.history(copyOf(name, rival));
    copies.push(...copy.siblings, ...copy.versions);
  }
  const step = { id: siblings.map(({ dot }) => dot).toSorted(), past: covering(siblings), kind: 'relink' } as const;
  await unlessRefused(replaceVersions(ports, { name, siblings }, keeper, step, { kind: 'copied', copies }));
  return true;
}

/** Returns the rivals, oldest first, or none unless each is a file with a single last version. */
function rivalsIn(versions: readonly ReadSibling[]): readonly Rival[] {
  const creations = latestOf(versions.filter((one) => isCreation(one, versions)));
  if (creations.length < 2) return [];
  const isMerge = (version: ReadSibling): boolean => creations.filter((one) => hasSeen(version, one)).length > 1;
  const rivals = creations.flatMap((creation) => {
    const later = versions.filter((one) => hasSeen(one, creation));
    const [last, ...others] = latestOf([creation, ...later.filter((one) => !isMerge(one))]);
    if (last === undefined || others.length > 0 || !isFile(last.contentType)) return [];
    const { writtenBy: author, writtenAt: createdAt } = asLastChanged(creation);
    return [{ author, createdAt, last, mergedAt: Math.min(...later.filter(isMerge).map((one) => one.writtenAt)) }];
  });
  if (rivals.length < creations.length) return [];
  return rivals.toSorted((a, b) => a.createdAt - b.createdAt || (a.last.dot < b.last.dot ? -1 : 1));
}

/** A creation over a deletion has an arrival that the deleted versions lack. */
function isCreation(version: ReadSibling, versions: readonly ReadSibling[]): boolean {
  const earlier = versions.filter((one) => hasSeen(version, one));
  if (earlier.length === 0) return version.isFirst === true;
  return hasAnyArrived(version.past, covering(earlier));
}

/** The only rival whose author made all these edits while the file was under the key. */
function meantBy(edits: readonly ReadSibling[], rivals: readonly Rival[]): Rival | undefined {
  const fitting = rivals.filter(({ author, createdAt, mergedAt }) =>
    edits.every(({ writtenBy, writtenAt }) => writtenBy === author && writtenAt >= createdAt && writtenAt < mergedAt),
  );
  return fitting.length === 1 ? fitting[0] : undefined;
}

/** Whether the rival survived the merge under another key. Otherwise a person has chosen to discard it. */
async function wasKept({ engine, ports }: RivalFilesInit, name: KeyName, rival: Rival): Promise<boolean> {
  const { bucket } = name;
  const keys = [copyOf(name, rival).key];
  for await (const { entries } of listPages(engine, { bucket, prefix: `${splitExtension(name.key)[0]} (` }))
    keys.push(...entries.map(({ key }) => key));
  for (const key of keys)
    if ((await ports.read({ bucket, key })).siblings.some((one) => isSame(one, rival.last))) return true;
  return false;
}

/**
 * Points `sources` to a copy of the rival. They cannot use the key from "Keep all", because an undo deletes that key.
 * @returns Whether the copy exists and every source links to it.
 */
async function detach(
  { ports, links }: RivalFilesInit,
  from: KeyName,
  rival: Rival,
  sources: readonly KeyName[],
): Promise<boolean> {
  const to = copyOf(from, rival);
  if (Buffer.byteLength(to.key) > KEY_BYTES_MAX) return false;
  const { siblings } = await ports.read(to);
  if (siblings.length === 0 && sources.length > 0)
    await replaceVersions(ports, { name: to, siblings }, rival.last, {
      id: [rival.last.dot],
      past: EMPTY_CONTEXT,
      isCopy: true,
    });
  else if (!siblings.some(isLive)) return false;
  const plan = await links.planRelink([{ from, to }]);
  for (const source of sources) {
    const rewrites = plan.sources.find((one) => isSameKey(one, source))?.rewrites;
    if (rewrites === undefined || (await relink(ports, source, rewrites)) === 'skipped') return false;
  }
  return true;
}

function copyOf({ bucket, key }: KeyName, { last }: Rival): KeyName {
  return { bucket, key: suffixedFile(key, createHash('sha256').update(last.dot).digest('hex')) };
}
