/** Finds the lines of a note on which this device has written a link, in the note's history. */
import { covers, type ReadSibling } from '../../../p2p/index.ts';
import { writeKind, writeTraits } from '../../../p2p/write-id.ts';
import { dotOf } from '../../base/formats/versions.ts';
import type { KeyName, WrittenTarget } from '../../contract/index.ts';
import { scanNote } from '../../shared/links/scan.ts';
import { isSameKey } from '../../shared/same-key.ts';
import type { TrailVersion } from '../moves/index.ts';
import { hasSeen, latestOf } from './link-author.ts';
import { Occurrences } from './occurrences.ts';
import type { LineFilter } from './relink.ts';

/** A link, and the version of the note that added it. */
interface AddedLink {
  readonly note: KeyName;
  readonly dot: string;
  readonly link: WrittenTarget;
}

type VersionAt = ReadSibling & { readonly at: KeyName };

export const LINK_SIGNS = ['[[', '](', ']:'];

/** By a version's value. */
const occurrences = new WeakMap<Uint8Array, Occurrences>();

/**
 * Returns a function that finds a link on a line that only members have changed since it was written. A line that
 * another edit has also written belongs to nobody, so two devices never correct each other.
 * @param histories The versions at each key that the note has had.
 */
export function rewrittenLinksIn(histories: readonly (readonly VersionAt[])[], siblings: readonly ReadSibling[]) {
  const isRewritten = histories.flat().some((one) => writeKind(one) === 'relink');
  const added = isRewritten ? histories.flatMap(addedLines) : [];
  const isRewrite = ({ version }: (typeof added)[number]): boolean => writeKind(version) === 'relink';
  const rewrites = Map.groupBy(added.filter(isRewrite), ({ replaced }) => replaced);
  const edits = added.filter((one) => !isRewrite(one));
  const writers = Map.groupBy(edits, ({ line }) => line);
  const present = new Set(siblings.map(textOf).flatMap(linesOf));
  const replaced = new Occurrences([...writers.keys()].filter((line) => rewrites.has(line)).join('\n'));
  return ({ note, dot, link }: AddedLink): { readonly line: string; readonly link: WrittenTarget } | undefined => {
    const isOwn = ({ version }: (typeof added)[number]): boolean => version.dot === dot && isSameKey(version.at, note);
    /** The position of the link among the links of each line. */
    const places = new Map<string, number>();
    for (const [line, found] of Map.groupBy(replaced.of(link), (at) => replaced.lineAt(at)))
      if (found.length === 1 && writers.get(line)?.some(isOwn) === true)
        places.set(
          line,
          scanNote(line).links.findIndex(({ target }) => target === link.target),
        );
    for (const [line, place] of places) {
      if (writers.get(line)?.every(isOwn) === false) continue;
      for (const next of rewrites.get(line) ?? []) places.set(next.line, place);
      const found = present.has(line) ? scanNote(line).links[place] : undefined;
      if (found?.kind === link.kind && found.target !== link.target && new Occurrences(line).of(found).length === 1)
        return { line, link: { kind: found.kind, target: found.target } };
    }
    return undefined;
  };
}

/** The lines that edits and rewrites have added at one key. `replaced` is known if the number of lines is unchanged. */
function addedLines(versions: readonly VersionAt[]) {
  return versions.flatMap((version) => {
    if (!writeTraits(version).watchesLinks) return [];
    const before = parentsOf(version, versions).map(textOf).flatMap(linesOf);
    const [old, lines] = [new Set(before), linesOf(textOf(version))];
    const aligned = lines.length === before.length ? before : [];
    return lines.flatMap((line, at) => (old.has(line) ? [] : { version, line, replaced: aligned[at] }));
  });
}

export function hasLink(versions: readonly ReadSibling[], link: WrittenTarget): boolean {
  return versions.some((one) => countOf(link, one) > 0);
}

/**
 * Tells the lines with this device's link from those on which somebody has written the same link since, who may have
 * meant another record. Returns `undefined` if the history does not reach back far enough.
 */
export function ownLines(
  { note, dot, link }: AddedLink,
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
    const before = parentsOf(one, versionsAt(one.at));
    // An import of an export brings this device's own lines back.
    const old = new Set([...before, ...(writeTraits(one).watchesLinks ? [] : [own])].map(textOf).flatMap(linesOf));
    return isAdded(link, one, before) ? linesOf(textOf(one)).filter((line) => !old.has(line)) : [];
  });
  const [written, excluded] = [new Set(linesOf(textOf(own))), new Set(others)];
  return (line) => excluded.size === 0 || (written.has(line) && !excluded.has(line));
}

export function parentsOf(version: ReadSibling, all: readonly ReadSibling[]): readonly ReadSibling[] {
  return latestOf(all.filter((one) => hasSeen(version, one)));
}

/** Whether a version has the link more often than each of the versions that it replaces. */
export function isAdded(link: WrittenTarget, version: ReadSibling, before: readonly ReadSibling[]): boolean {
  return countOf(link, version) > Math.max(0, ...before.map((one) => countOf(link, one)));
}

/** The lines on which a link's target can be written. An edit that keeps them adds no link, and needs no parsing. */
export function linkLinesOf(version: ReadSibling): string {
  const lines = linesOf(textOf(version)).filter((line) => line.trim() !== '');
  return lines
    .filter((line, at) => LINK_SIGNS.some((sign) => line.includes(sign) || lines[at - 1]?.trimEnd().endsWith(sign)))
    .join('\n');
}

function countOf(link: WrittenTarget, version: ReadSibling): number {
  if (version.value === undefined) return 0;
  const found = occurrences.getOrInsertComputed(version.value, () => new Occurrences(textOf(version)));
  return found.of(link).length;
}

function textOf({ value = new Uint8Array() }: ReadSibling): string {
  return Buffer.from(value).toString();
}

function linesOf(text: string): readonly string[] {
  return text.split('\n');
}
