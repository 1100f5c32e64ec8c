/** Describes moves in the list of changes. A move is logged as a write and a deletion, but shown once. */
import type { ActivityEntry, KeyName } from '../../../main/contract/index.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { visible } from '../../../main/shared/visible.ts';
import { t } from './messages.ts';
import { folderName, visibleFolder, visiblePlace } from '../../client/folder-names.ts';

/** The deletion that a move left at the old key. */
export type Departure = Extract<ActivityEntry, { readonly by: string }> & { readonly moved: true };

export function isDepartureEntry(entry: ActivityEntry): entry is Departure {
  return 'moved' in entry && entry.kind !== 'put';
}

/**
 * Omits the writes at new keys, the conflicts with late edits, and all but the first entry of each move.
 * @param entries Newest first.
 */
export function movesOnce(entries: readonly ActivityEntry[]): readonly ActivityEntry[] {
  const kept = new Map<string, Departure>();
  for (const entry of entries.filter(isDepartureEntry)) {
    const other = kept.get(moveIdOf(entry));
    if (other === undefined || entry.id < other.id) kept.set(moveIdOf(entry), entry);
  }
  const left = new Set<string>();
  return entries.filter((entry) => {
    if (!('key' in entry)) return true;
    const name = JSON.stringify([entry.bucket, entry.key]);
    if (isDepartureEntry(entry)) left.add(name);
    if (entry.moved === true) return kept.get(moveIdOf(entry)) === entry;
    return entry.kind !== 'conflict' || !left.has(name);
  });
}

function moveIdOf({ id, bucket, key, move }: Extract<ActivityEntry, { readonly by: string }>): string {
  return JSON.stringify(move === undefined ? id : [bucket, key, move.to, move.at]);
}

/** Whether two moves share a line: both went from one folder to another, or they were part of a large burst. */
export function isSameBatch(a: Departure, b: Departure): boolean {
  if (a.bucket !== b.bucket || a.by !== b.by || a.move?.joins === true || b.move?.joins === true) return false;
  const route = routeOf(a);
  return a.count > 1 || b.count > 1 || (route !== undefined && JSON.stringify(route) === JSON.stringify(routeOf(b)));
}

/** @param writerOf Returns `null` for this device. */
export function moveText(
  bundle: readonly [Departure, ...Departure[]],
  writerOf: (member: string) => string | null,
): { readonly words: string; readonly detail: string } {
  const [entry] = bundle;
  const { move } = entry;
  const mover = move === undefined ? (entry.kind === 'delete' ? entry.by : undefined) : move.by;
  const name = mover === undefined ? t('somebody') : writerOf(mover);
  const by = { who: name === null ? 'you' : 'other', name: name ?? '' };
  const from = visiblePlace(entry.bucket, entry.key);
  const count = bundle.reduce((sum, part) => sum + part.count, 0);
  if (count > 1) {
    const [route, ...others] = bundle.filter((part) => part.move !== undefined).map(routeOf);
    const isOneRoute = route !== undefined && others.every((other) => JSON.stringify(other) === JSON.stringify(route));
    const words = isOneRoute
      ? t('movedFolder', { ...by, count, ...route })
      : t('movedMany', { ...by, count, folder: visibleFolder(entry.bucket) });
    return { words, detail: '' };
  }
  if (move === undefined) return { words: t('movedAway', { ...by, from }), detail: '' };
  const to = visiblePlace(move.to.bucket, move.to.key);
  if (move.joins === true) return { words: t('renamedTwice', { from, to }), detail: t('renamedTwiceDetail') };
  const isRenamed = JSON.stringify(pathOf(entry).slice(0, -1)) === JSON.stringify(pathOf(move.to).slice(0, -1));
  const title = visibleTitle(pathOf(move.to).at(-1) ?? '');
  return { words: isRenamed ? t('renamed', { ...by, from, to: title }) : t('moved', { ...by, from, to }), detail: '' };
}

/** The folders that a note moved between, without the subfolders that moved with it. `undefined` for a new title. */
function routeOf(entry: Departure): { readonly from: string; readonly to: string } | undefined {
  if (entry.move === undefined) return undefined;
  const [from, to] = [pathOf(entry), pathOf(entry.move.to)];
  if (from.at(-1) !== to.at(-1)) return undefined;
  while (from.length > 1 && to.length > 1 && from.at(-1) === to.at(-1)) {
    from.pop();
    to.pop();
  }
  return { from: visible(from.join('/')), to: visible(to.join('/')) };
}

function pathOf({ bucket, key }: KeyName): string[] {
  return [folderName(bucket), ...key.split('/')];
}
