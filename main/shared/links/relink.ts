/**
 * Updates the links in a note after a key was renamed. Links to that key follow it. If the note itself moved, its other
 * links are rewritten to keep their destinations. All other text is unchanged.
 */
import { parser } from '@lezer/markdown';
import type { KeyName } from '../../contract/index.ts';
import type { Splice } from '../merge/changes.ts';
import { isSameKey } from '../same-key.ts';
import { addressIn, linkOf, pictureOf, type Source } from './link-at.ts';
import { MARKDOWN_EXTENSIONS } from './markdown.ts';
import { addressTo, destinationOf, fromHere, linkTo, targetTo, type WrittenTarget } from './targets.ts';

export interface Renamed {
  readonly from: KeyName;
  readonly to: KeyName;
  /** Another key has the same name without `.md`, so links that omit the extension point to that key. */
  readonly hasTwin: boolean;
  /** Files that moved with the key, because no other key links to them. */
  readonly files?: readonly Pick<Renamed, 'from' | 'to'>[];
}

const markdown = parser.configure(MARKDOWN_EXTENSIONS);

/** @param note The note's name before the rename. */
export function relinked(text: string, note: KeyName, renamed: Renamed): readonly Splice[] {
  const state = sourceOf(text);
  const next = isSameKey(note, renamed.from) ? renamed.to : note;
  const splices: Splice[] = [];
  markdown.parse(text).iterate({
    enter({ node }) {
      const link = linkOf(state, node) ?? pictureOf(state, node);
      if (link === null) return;
      const target = (link.kind === 'name' ? node.getChild('NoteLinkTarget') : addressIn(node)) ?? node;
      const written = leadsTo(link, { note, next }, renamed);
      if (written === undefined) return;
      const isWritable = link.kind === 'address' || !/[[\]|\n]/.test(written.target);
      const words = node.getChild('NoteLinkWords');
      if (isWritable) splices.push({ from: target.from, to: target.to, insert: written.target });
      else
        splices.push({
          from: node.from,
          to: node.to,
          insert:
            (node.name === 'NotePicture' ? '!' : '') +
            linkTo(written.name, next, words === null ? '' : text.slice(words.from, words.to)),
        });
    },
  });
  return splices.filter(({ from, to, insert }) => text.slice(from, to) !== insert);
}

/** Every key that a link or picture in the note could resolve to. */
export function linkedNames(text: string, note: KeyName): readonly KeyName[] {
  const state = sourceOf(text);
  const names: KeyName[] = [];
  markdown.parse(text).iterate({
    enter({ node }) {
      const link = linkOf(state, node) ?? pictureOf(state, node);
      const destination = link === null ? null : destinationOf(link, note);
      if (destination?.to === 'note') names.push(...destination.names);
    },
  });
  return names;
}

/**
 * Updates one address outside a note, such as in a record's field.
 * @param record The name of the containing record before the rename.
 */
export function addressAfter(target: string, record: KeyName, renamed: Renamed): string {
  const next = isSameKey(record, renamed.from) ? renamed.to : record;
  return leadsTo({ kind: 'address', target }, { note: record, next }, renamed)?.target ?? target;
}

/** The new target for a link; `undefined` if it needs no change. */
function leadsTo(
  link: WrittenTarget,
  { note, next }: { readonly note: KeyName; readonly next: KeyName },
  renamed: Renamed,
): { readonly target: string; readonly name: KeyName } | undefined {
  const destination = destinationOf(link, note);
  if (destination?.to !== 'note') return undefined;
  const [first] = destination.names;
  const moved = movedOf(destination.names, renamed);
  const after = destinationOf(link, next);
  if (after?.to === 'note') {
    if (moved === undefined && isSameKey(after.names[0], first)) return undefined;
    // A relative link usually still resolves, because the file moved with the note.
    if (moved?.isFile === true && after.names.some((name) => isSameKey(name, moved.to))) return undefined;
  }
  const name = moved?.to ?? first;
  const heading = moved === undefined ? '' : headingOf(link.target, moved.from);
  return { target: targetOf(link, name, next, moved === undefined) + heading, name };
}

interface Moved {
  readonly from: KeyName;
  readonly to: KeyName;
  readonly isFile: boolean;
}

/** The renamed key or file that the link points to, if any. */
function movedOf(
  names: readonly [KeyName, ...KeyName[]],
  { from, to, hasTwin, files = [] }: Renamed,
): Moved | undefined {
  const file = files.find((one) => names.some((name) => isSameKey(name, one.from)));
  if (file !== undefined) return { ...file, isFile: true };
  const isFound = hasTwin ? isSameKey(names[0], from) : names.some((name) => isSameKey(name, from));
  return isFound ? { from, to, isFile: false } : undefined;
}

/** @param isKept The destination is unchanged; only the note has moved. */
function targetOf(link: WrittenTarget, name: KeyName, next: KeyName, isKept: boolean): string {
  if (link.kind === 'name') return targetTo(name, next);
  const isAbsolute = link.target.startsWith('/') || name.bucket !== next.bucket;
  const address = isAbsolute ? addressTo(name) : relative(next.key, name);
  // Keep an unescaped `#` unescaped, so that other programs still read it as a fragment.
  return isKept && link.target.includes('#') ? address.replaceAll(/(?<=.)%23/g, '#') : address;
}

/** The `#fragment` of a target, unless the `#` is part of the key. */
function headingOf(target: string, { key }: KeyName): string {
  const hash = target.lastIndexOf('#');
  return hash > 0 && !key.includes(target.slice(hash)) ? target.slice(hash) : '';
}

/** The relative path from the folder of the key `from` to `to`. */
function relative(from: string, to: KeyName): string {
  const [, , ...parts] = addressTo(to).split('/');
  const folders = from.split('/').slice(0, -1).map(encodeURIComponent);
  let same = 0;
  while (same < folders.length && same < parts.length - 1 && folders[same] === parts[same]) same += 1;
  return fromHere([...folders.slice(same).map(() => '..'), ...parts.slice(same)].join('/'));
}

function sourceOf(text: string): Source {
  return { doc: { sliceString: (from, to) => text.slice(from, to) } };
}
