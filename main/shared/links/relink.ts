/**
 * Pure: the links of a note after a key got another name. `[[links]]` and addresses that led to it
 * lead to it again; in a note that moved itself, the others lead to where they led. All else stays.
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
  /** There is a key as well that has this name without its `.md`: links without it lead there. */
  readonly hasTwin: boolean;
  /** Files that moved with it, because it alone links to them. */
  readonly files?: readonly Pick<Renamed, 'from' | 'to'>[];
}

const markdown = parser.configure(MARKDOWN_EXTENSIONS);

/** @param note The name of the note when its links were written. */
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

/** Where a note says what its links and pictures lead to, but for addresses that are read as words. */
export function targetsIn(text: string): readonly Place[] {
  const state = sourceOf(text);
  const found: Place[] = [];
  markdown.parse(text).iterate({
    enter({ node }) {
      if ((linkOf(state, node) ?? pictureOf(state, node)) === null) return;
      const target = node.getChild('NoteLinkTarget') ?? (node.name === 'Autolink' ? null : addressIn(node));
      if (target !== null) found.push({ from: target.from, to: target.to });
    },
  });
  return found;
}

/** All that a note may link to or show. */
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

/** An address outside a note, such as in a field of a record. @param record The name of what it stands in, when it was written. */
export function addressAfter(target: string, record: KeyName, renamed: Renamed): string {
  const next = isSameKey(record, renamed.from) ? renamed.to : record;
  return leadsTo({ kind: 'address', target }, { note: record, next }, renamed)?.target ?? target;
}

/** How the link has to be written now; `undefined`: as it is. */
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
    // Most files stand beside their note there as here.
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

/** What the link leads to, if it has another name now. */
function movedOf(
  names: readonly [KeyName, ...KeyName[]],
  { from, to, hasTwin, files = [] }: Renamed,
): Moved | undefined {
  const file = files.find((one) => names.some((name) => isSameKey(name, one.from)));
  if (file !== undefined) return { ...file, isFile: true };
  const isFound = hasTwin ? isSameKey(names[0], from) : names.some((name) => isSameKey(name, from));
  return isFound ? { from, to, isFile: false } : undefined;
}

/** @param isKept It leads where it did, and only the note has moved. */
function targetOf(link: WrittenTarget, name: KeyName, next: KeyName, isKept: boolean): string {
  if (link.kind === 'name') return targetTo(name, next);
  const isAbsolute = link.target.startsWith('/') || name.bucket !== next.bucket;
  const address = isAbsolute ? addressTo(name) : relative(next.key, name);
  // A sign that was written as one leads to a heading, for other programs as well.
  return isKept && link.target.includes('#') ? address.replaceAll(/(?<=.)%23/g, '#') : address;
}

/** What stands behind the name and leads to a place in the note. */
function headingOf(target: string, { key }: KeyName): string {
  const hash = target.lastIndexOf('#');
  return hash > 0 && !key.includes(target.slice(hash)) ? target.slice(hash) : '';
}

/** From the folder of a key to another one, as in a folder of files. */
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

export interface Place {
  readonly from: number;
  readonly to: number;
}
