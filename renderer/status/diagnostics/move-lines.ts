/** Describes moves in the list of changes. A move is logged as a write and a deletion, but shown once. */
import type { ActivityEntry, KeyName } from '../../../main/contract/index.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { visible } from '../../../main/shared/visible.ts';
import { t } from './messages.ts';
import { folderName, visibleFolder, visiblePlace } from '../../client/folder-names.ts';
import { itemPlace } from '../../client/key-place.ts';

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
  isRow: (name: KeyName) => boolean,
): { readonly words: string; readonly detail: string } {
  const [entry] = bundle;
  const { move } = entry;
  const mover = move === undefined ? (entry.kind === 'delete' ? entry.by : undefined) : move.by;
  const name = mover === undefined ? t('somebody') : writerOf(mover);
  const by = { who: name === null ? 'you' : 'other', name: name ?? '' };
  const count = bundle.reduce((sum, part) => sum + part.count, 0);
  if (count > 1) {
    const [route, ...others] = bundle.filter((part) => part.move !== undefined).map(routeOf);
    const isOneRoute = route !== undefined && others.every((other) => JSON.stringify(other) === JSON.stringify(route));
    const words = isOneRoute
      ? t('movedFolder', { ...by, count, ...route })
      : t('movedMany', { ...by, count, folder: visibleFolder(entry.bucket) });
    return { words, detail: '' };
  }
  const placeOf = (item: KeyName) => itemPlace(item, isRow(item) ? visibleTitle(item.key) : undefined);
  const old = placeOf(entry);
  if (move === undefined) return { words: t('movedAway', { ...by, from: t('itemIn', old) }), detail: '' };
  if (move.joins === true) {
    const paths = { from: visiblePlace(entry.bucket, entry.key), to: visiblePlace(move.to.bucket, move.to.key) };
    return { words: t('renamedTwice', paths), detail: t('renamedTwiceDetail') };
  }
  const { title, folder } = placeOf(move.to);
  if (folder === old.folder) return { words: t('renamed', { ...by, from: old.title, to: title, folder }), detail: '' };
  return {
    words: t('moved', { ...by, title: old.title, from: old.folder, to: folder }),
    detail: title === old.title ? '' : t('movedAs', { title }),
  };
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
