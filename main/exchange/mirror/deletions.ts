/** Turns missing files into deletions, and decides when they are too many to delete without asking. */
import { unionOf } from '../../../p2p/index.ts';
import { GROUP_KEYS } from '../../base/engine/groups.ts';
import { covering, isLive } from '../../base/formats/versions.ts';
import { locate, alignedDeleted, hasDeparted } from '../../data/moves/index.ts';
import { isSameKey } from '../../shared/same-key.ts';
import type { Change, Entry } from './ledger.ts';
import { push } from './push.ts';
import type { MirrorSettings } from './settings.ts';
import { encodePast, contextReplacedBySave } from './versions.ts';
import type { Workspace } from './workspace.ts';

/** Deletions within this time count together, so that a slow `rm -r` is noticed. */
const WINDOW_MS = 60 * 60_000;
const UNASKED_MAX = 20;
/** From this number on, more than half of a folder is too many. */
const HALF_MIN = 5;

/** The keys that have no file left. */
export function keysGone({ ledger }: Workspace, missing: readonly Entry[]): readonly string[] {
  const gone = new Set(missing);
  return [...new Set(missing.map(({ key }) => key))].filter((key) => ledger.of(key).every((one) => gone.has(one)));
}

/**
 * Forgets the missing paths that are another spelling of a linked file, so that their keys get files of their own.
 * Earlier releases linked such a file to two keys.
 */
export async function unlinkAliases({ disk, ledger, changed }: Workspace, missing: readonly Entry[]): Promise<void> {
  if (missing.length === 0) return;
  const gone = new Set(missing);
  const linked = new Set(ledger.entries.filter((one) => one.role !== 'aside' && !gone.has(one)).map(({ id }) => id));
  const drop: string[] = [];
  for (const { path, key, id } of missing) {
    if (!linked.has(id) || (await disk.stat(path))?.kind !== 'file') continue;
    drop.push(path);
    changed.add(key);
  }
  await ledger.commit({ drop });
}

export function areTooMany(space: Workspace, keys: readonly string[]): boolean {
  if (keys.length === 0) return false;
  const { ledger } = space;
  const earlier = recentDeletions(space).filter(({ key }) => ledger.of(key).length === 0).length;
  const count = earlier + keys.length;
  const total = earlier + new Set(ledger.entries.flatMap(({ key, role }) => (role === 'aside' ? [] : key))).size;
  return count > UNASKED_MAX || (count >= HALF_MIN && 2 * count > total) || (count > 1 && count === total);
}

/**
 * Deletes the keys that have no file left. If a conflict has another file, that file is written in place of the missing
 * ones, which resolves the conflict.
 * @param approved Paths whose deletion the user has confirmed. They do not count towards the next question.
 */
export async function deleteMissing(
  space: Workspace,
  missing: readonly Entry[],
  approved: ReadonlySet<string>,
): Promise<void> {
  const { bucket, ledger, team, unstored, signal } = space;
  const gone = new Set(missing);
  const changes: Change[] = [];
  const deleted: Entry[] = [];
  for (const key of new Set(missing.map((entry) => entry.key))) {
    const entries = ledger.of(key).toSorted((a, b) => Number(a.role !== 'main') - Number(b.role !== 'main'));
    const survivor = entries.find((entry) => !gone.has(entry));
    const heir = survivor ?? entries[0];
    if (heir === undefined) continue;
    const others = entries.filter((entry) => gone.has(entry) && entry !== heir);
    const past = encodePast(unionOf([heir, ...others].map((entry) => contextReplacedBySave(bucket, entry))));
    const next = others.length === 0 ? heir : { ...heir, past, ...(survivor && { hash: '', stamp: '' }) };
    if (next !== heir) changes.push({ drop: others.map(({ path }) => path), set: [next] });
    if (survivor === undefined && !unstored.isWaiting(next.path)) deleted.push(next);
  }
  const unasked = deleted
    .filter(({ path }) => !approved.has(path))
    .map(({ key }) => ({ key, at: team.moves.clock.wallMs() }));
  const earlier = recentDeletions(space).filter(({ key }) => !unasked.some((one) => one.key === key));
  if (unasked.length > 0) changes.push({ settings: { ...ledger.settings, deleted: [...earlier, ...unasked] } });
  await ledger.commit(...changes);
  for (let at = 0; at < deleted.length && !signal.aborted; at += GROUP_KEYS)
    await push(
      space,
      deleted.slice(at, at + GROUP_KEYS).map((entry) => ({ entry, stat: undefined })),
    );
}

/** Restores the keys that were deleted before the mirror noticed that the deletions were many. */
export async function undeleteRecent(space: Workspace): Promise<void> {
  const { bucket, team, changed } = space;
  for (const { key } of recentDeletions(space)) {
    const name = { bucket, key };
    const history = await team.moves.history(name);
    const { siblings, context } = history;
    const last = (await alignedDeleted(team.moves, name, history)).find(isLive);
    if (last === undefined || siblings.some(isLive)) continue;
    const found = await locate(team.moves, { ...name, context: covering([last]), dot: last.dot });
    if (found.state !== 'deleted' || hasDeparted(found) || !isSameKey(found.name, name)) continue;
    await team.moves.write({ ...name, value: last.value, contentType: last.contentType, context });
    changed.add(key);
  }
}

function recentDeletions({ ledger, team }: Workspace): MirrorSettings['deleted'] {
  return ledger.settings.deleted.filter(({ at }) => team.moves.clock.wallMs() - at < WINDOW_MS);
}
