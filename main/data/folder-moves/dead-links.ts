/**
 * Rewrites the links that the job of a folder's move could not see: those in late, undeleted and restored notes, and
 * those to the destination of a rival that has lost. A link that leads somewhere is left alone.
 */
import { KEY_BYTES_MAX } from '../../../p2p/bounds.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import type { KeyName, WrittenTarget } from '../../contract/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { distinctNames } from '../../shared/links/graph.ts';
import type { Move } from '../../shared/links/plan.ts';
import { attemptsOf, exactNamesOf, splitsOf, titleKey } from '../../shared/links/resolve.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import { isWhole, type Links } from '../links/links.ts';
import { loadLineage } from '../moves/record/lineage.ts';
import { covering, isLive } from '../../base/formats/versions.ts';
import { findMove, movedTo } from '../moves/lookup/trail.ts';
import type { Search } from '../search/search.ts';
import { whenIndexed } from '../index-queries/still-indexing.ts';
import { notesLinkingTo } from '../links/relink-moved.ts';
import { relink } from '../links/relink.ts';
import type { Routes } from './routes.ts';

export interface LinkPorts {
  readonly ports: Keys;
  readonly routes: Routes;
  readonly links: Pick<Links, 'planRelink' | 'resolve' | 'scan'>;
  readonly search: Pick<Search, 'linkIndex'>;
  /** Ends a wait for an index that is being built. */
  readonly signal?: AbortSignal | undefined;
}

const INDEX_WAIT_MS = 60_000;

/**
 * @param vacated Keys that a link may name by the end of their path.
 * @param editedAt The key at which the only note received a late edit.
 * @returns False if a link was left alone because its target may be on an unavailable device.
 */
export async function repairDeadLinks(
  init: LinkPorts,
  notes: readonly KeyName[],
  vacated: readonly KeyName[],
  editedAt?: KeyName,
): Promise<boolean> {
  const { ports, routes } = init;
  const byTitle = Map.groupBy(vacated, ({ key }) => titleKey(key));
  const dead = new Map<string, readonly WrittenTarget[]>();
  const moves = new Map<string, Move>();
  const targets: KeyName[] = [];
  let isComplete = true;
  const merging = distinctNames(notes).filter(({ bucket }) => mergesAutomatically(ports, bucket));
  await eachLimit(merging, UNSIZED_KEYS, async (note) => {
    const { links, former, isProven } = await findDeadLinks(init, note, editedAt);
    isComplete &&= isProven;
    dead.set(keyId(note), links);
    if (former !== undefined) moves.set(keyId(former), { from: former, to: note });
    for (const name of links.flatMap((link) => exactNamesOf(link, former ?? note)))
      targets.push(name, ...(byTitle.get(titleKey(name.key)) ?? []));
  });
  await eachLimit(distinctNames(targets), UNSIZED_KEYS, async (from) => {
    if (editedAt === undefined && routes.rulesAt(from).length === 0) return;
    if (Buffer.byteLength(from.key) > KEY_BYTES_MAX) return;
    const read = await ports.read(from);
    // Once the deletion at the old key is collected, only the entries tell where the key went.
    const to = read.siblings.length === 0 ? routes.ofKey(from, {}).to : await movedTo(ports, from, read);
    if (to === undefined || isSameKey(from, to) || Buffer.byteLength(to.key) > KEY_BYTES_MAX) return;
    if ((await ports.read(to)).siblings.some(isLive)) moves.set(keyId(from), { from, to });
  });
  for (const { rewrites, ...note } of await notesLinkingTo(init, [...moves.values()])) {
    const links = dead.get(keyId(note)) ?? [];
    const needed = rewrites.filter(
      ({ kind, from, to }) =>
        from === to ||
        links.some((link) => link.kind === kind && splitsOf(link).some(({ written }) => written === from)),
    );
    if (needed.length > 0) await relink(ports, note, needed);
  }
  return isComplete;
}

/** `former` is `editedAt`, or the key from which a folder's move took the note. Relative links were written there. */
async function findDeadLinks(
  { ports, links, search, signal }: LinkPorts,
  note: KeyName,
  editedAt: KeyName | undefined,
): Promise<{ readonly links: readonly WrittenTarget[]; readonly former?: KeyName; readonly isProven: boolean }> {
  const read = await ports.read(note);
  const values = read.siblings.flatMap(({ value, contentType }) => (value ? { bytes: value, contentType } : []));
  const targets = (await links.scan(note.bucket, values)).links;
  if (targets.length === 0) return { links: [], isProven: true };
  await whenIndexed(() => search.linkIndex().catchUp(INDEX_WAIT_MS), signal);
  const answer = await links.resolve({ note, targets }, { mode: 'proof', signal });
  const unresolved = targets.filter((_, at) => answer.resolved[at] === null);
  // The caller reads the key that a path names. Only the index can tell that no key has a short name.
  const dead = unresolved.filter(
    (link) => isWhole(answer) || attemptsOf(link, note).every(({ step }) => step !== 'ending'),
  );
  const found = { links: dead, isProven: dead.length === unresolved.length };
  if (dead.length === 0) return found;
  if (editedAt !== undefined) return { ...found, former: editedAt };
  const arrival = (await loadLineage(ports, note, read)).lastArrivalOf(covering(read.siblings));
  const move = arrival && (await findMove(ports, arrival));
  return { ...found, ...(move?.folder !== undefined && { former: move.from }) };
}
