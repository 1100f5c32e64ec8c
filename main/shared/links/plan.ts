/** Plans the changes that keep every link leading to the same note or file after keys have moved. */
import type { KeyName, WrittenTarget } from '../../contract/index.ts';
import { isSameKey, keyId } from '../same-key.ts';
import { blankKey, changedCatalogue, distinctNames, mentioningAny, withKnown, type Graph } from './graph.ts';
import { type Catalogue, catalogueOf, LinkableRows, resolveWrittenTarget, type Resolved, splitsOf } from './resolve.ts';
import type { Rewrite } from './rewrites.ts';
import { addressTo, encodedPart, fromHere, titleOf } from './targets.ts';
import { type FolderTitles, titleOfBucket } from '../folder-titles.ts';

export interface Move {
  readonly from: KeyName;
  readonly to: KeyName;
}

/** A note or record, by its name before the move. */
export interface RelinkSource extends KeyName {
  readonly rewrites: readonly Rewrite[];
}

interface Change {
  readonly before: Catalogue;
  readonly after: Catalogue;
  readonly nameAfter: (name: KeyName) => KeyName;
}

/** A link that led to a key before the move. */
interface Followed {
  readonly link: WrittenTarget;
  readonly was: Resolved;
}

/** Characters that a `[[link]]` cannot contain. */
const UNWRITABLE = /[[\]|\n]|\\$/;

/** @param index The state before the move. */
export function planRelink(index: Graph, moves: readonly Move[]): readonly RelinkSource[] {
  const before = withKnown(
    index,
    moves.flatMap(({ from }) => (index.entryOf(from) === undefined ? [blankKey(from)] : [])),
  );
  const leaving = moves.map(({ from }) => before.entryOf(from) ?? blankKey(from));
  const arriving = moves.map(({ from, to }) => ({ ...(before.entryOf(from) ?? blankKey(from)), ...to }));
  const names = new Map(moves.map(({ from, to }) => [keyId(from), to]));
  const change: Change = {
    before,
    after: { ...changedCatalogue(before, leaving, arriving), rows: movedRows(before, moves) },
    nameAfter: (name) => names.get(keyId(name)) ?? name,
  };
  return distinctNames([...leaving, ...mentioningAny(before, [...leaving, ...arriving])]).flatMap((source) => {
    const rewrites = rewritesOf(source, before.entryOf(source)?.links ?? [], change);
    return rewrites.length === 0 ? [] : [{ ...source, rewrites }];
  });
}

/** Like `planRelink`, for an index in which the keys have already moved. */
export function planRelinkAfter(index: Graph, moves: readonly Move[]): readonly RelinkSource[] {
  const targets = moves.map(({ to }) => to);
  const arrived = new Set(targets.map(keyId));
  const without: Graph = {
    ...changedCatalogue(index, targets, []),
    rows: movedRows(
      index,
      moves.map(({ from, to }) => ({ from: to, to: from })),
    ),
    entryOf: (name) => (arrived.has(keyId(name)) ? undefined : index.entryOf(name)),
    mentioning: (bucket, title) => index.mentioning(bucket, title).filter((name) => !arrived.has(keyId(name))),
  };
  const sources = moves.flatMap(({ from, to }) => {
    const entry = index.entryOf(to);
    return entry === undefined ? [] : [{ ...entry, ...from }];
  });
  return planRelink(withKnown(without, sources), moves);
}

function movedRows({ rows }: Catalogue, moves: readonly Move[]): LinkableRows | undefined {
  const names = new Map(moves.map(({ from, to }) => [keyId(from), to]));
  return rows && new LinkableRows(rows.all.map((row) => ({ ...row, ...names.get(keyId(row)) })));
}

/** The moves of a link's note and of its target. Either may have stayed at its key. */
export type LinkMoves = Readonly<Record<'note' | 'target', Move>>;

/** Lists the rewrites that may lead one link to its target again, best first. A link to an alias has none. */
export function redirectsOf(
  link: WrittenTarget,
  { note, target }: LinkMoves,
  folders: FolderTitles,
): readonly Rewrite[] {
  const was = resolveWrittenTarget(link, note.from, { ...catalogueOf([target.from]), folders });
  if (was === undefined || was.written === '') return [];
  const { bucket, key } = target.to;
  const old = { kind: link.kind, from: was.written };
  const addresses = addressesFor(target.to, note.to, was).map((to) => ({ ...old, to }));
  if (link.kind === 'address') return addresses;
  const names = namesFor(target.to, note.to, was, [titleOfBucket(folders, bucket), bucket]);
  return [...names.map((to) => ({ ...old, to })), ...addresses.map((one) => ({ ...one, label: titleOf(key) }))];
}

function rewritesOf(source: KeyName, links: readonly WrittenTarget[], change: Change): readonly Rewrite[] {
  const { before, after, nameAfter } = change;
  const note = nameAfter(source);
  const followed = links.flatMap((link): readonly Followed[] => {
    const was = resolveWrittenTarget(link, source, before);
    return was === undefined || was.written === '' ? [] : [{ link, was }];
  });
  const holds = ({ link, was }: Followed): boolean => {
    const now = resolveWrittenTarget(link, note, after);
    if (now?.written !== was.written || !isSameKey(now, nameAfter(was)) || (was.isUnique && !now.isUnique))
      return false;
    // Other programs read an address only as a path from the note's folder.
    return link.kind === 'name' || was.step !== 'folder' || now.step === 'folder';
  };
  const broken = new Map(followed.filter((one) => !holds(one)).map((one) => [pathId(one.link, one.was.written), one]));
  if (broken.size === 0) return [];
  /** The `#fragments` that follow each path. With one of them, a new path could spell the title of another key. */
  const fragments = new Map<string, string[]>();
  for (const { link, was } of followed) {
    const id = pathId(link, was.written);
    const same = fragments.get(id) ?? [];
    same.push(link.target.trim().slice(was.written.length).trimStart());
    fragments.set(id, same);
  }
  /** `relinked` leaves a link that begins with a new path, so no link that must change may begin with one. */
  const beginnings = new Set(
    followed
      .filter(({ link, was }) => broken.has(pathId(link, was.written)))
      .flatMap(({ link, was }) =>
        splitsOf(link)
          .filter(({ written }) => written.length >= was.written.length)
          .map(({ written }) => pathId(link, written)),
      ),
  );
  const rewrites = [...broken].flatMap(([id, { link, was }]): readonly Rewrite[] => {
    const { kind } = link;
    const from = was.written;
    const name = nameAfter(was);
    const fits = (as: Rewrite['kind'], path: string): boolean =>
      !beginnings.has(pathId({ kind: as }, path)) &&
      (fragments.get(id) ?? []).every((fragment) => {
        const next = { kind: as, target: path + fragment };
        // No new path equals an old one, so that a second application changes nothing, even after a swap of titles.
        if (splitsOf(next).some(({ written }) => written.length >= path.length && broken.has(pathId(next, written))))
          return false;
        const now = resolveWrittenTarget(next, note, after);
        return now?.written === path && now.isUnique && isSameKey(now, name);
      });
    const folders = [...new Set([titleOfBucket(after.folders ?? [], name.bucket), name.bucket])];
    const short = kind === 'name' ? namesFor(name, note, was, folders).find((path) => fits(kind, path)) : undefined;
    if (short !== undefined) return [{ kind, from, to: short }];
    const to = addressesFor(name, note, was).find((path) => fits('address', path));
    return to === undefined ? [] : [{ kind, from, to, ...(kind === 'name' && { label: titleOf(name.key) }) }];
  });
  // `[[C# notes]]` must not be read as a heading of a renamed note `C`.
  const lookalikes = followed
    .filter(({ link, was }) => !broken.has(pathId(link, was.written)))
    .filter(({ link }) => splitsOf(link).some(({ written }) => broken.has(pathId(link, written))))
    .map(({ link: { kind }, was: { written } }) => ({ kind, from: written, to: written }));
  return [...rewrites, ...lookalikes];
}

function pathId({ kind }: Pick<WrittenTarget, 'kind'>, written: string): string {
  return `${kind} ${written}`;
}

/**
 * Lists the ways to write a `[[link]]` to a key, beginning with the style of the old link.
 * @param folders The spellings of the key's top-level folder.
 */
function namesFor(
  name: KeyName,
  note: KeyName,
  { written, step }: Resolved,
  folders: readonly string[],
): readonly string[] {
  const parts = name.key.split('/');
  const absolute = folders.map((folder) => `/${folder}/${name.key}`);
  const endings = parts.map((_, at) => parts.slice(-1 - at).join('/'));
  const isFullPath = step === 'exact' && written.includes('/');
  const paths =
    written.startsWith('/') || name.bucket !== note.bucket
      ? absolute
      : [
          ...(/^\.\.?\//.test(written) ? [dotted(relativeParts(note, name).join('/'))] : []),
          ...(isFullPath ? [name.key] : endings.slice(Math.min(written.split('/').length, parts.length) - 1)),
          ...absolute,
        ];
  return spellings(paths, written).filter((path) => !UNWRITABLE.test(path));
}

function addressesFor(name: KeyName, note: KeyName, { written }: Resolved): readonly string[] {
  const absolute = addressTo(name);
  const relative = fromHere(relativeParts(note, name).map(encodedPart).join('/'));
  const paths =
    written.startsWith('/') || name.bucket !== note.bucket
      ? [absolute]
      : [...(written.startsWith('./') ? [] : [relative]), dotted(relative), absolute];
  // An encoded letter gives one more spelling, for a swap in which the note already uses all the others.
  const encoded = absolute.replace(/(?<=\/)\w/, (letter) => `%${letter.charCodeAt(0).toString(16)}`);
  return [...spellings(paths, written), encoded];
}

/** Prefers paths without `.md`, unless the old link had it. As a last resort it adds `.md`. */
function spellings(paths: readonly string[], written: string): readonly string[] {
  const short = paths.map((path) => path.replace(/(?<=[^/])\.md$/i, ''));
  const preferred = /\.md$/i.test(written) ? [...paths, ...short] : [...short, ...paths];
  return [...preferred, ...short.map((path) => `${path}.md`)];
}

function dotted(path: string): string {
  return /^\.\.?\//.test(path) ? path : `./${path}`;
}

/** The segments of the path from the folder of `note` to `to`. */
function relativeParts(note: KeyName, to: KeyName): readonly string[] {
  const parts = to.key.split('/');
  const folders = note.key.split('/').slice(0, -1);
  let same = 0;
  while (same < folders.length && same < parts.length - 1 && folders[same] === parts[same]) same += 1;
  return [...folders.slice(same).map(() => '..'), ...parts.slice(same)];
}
