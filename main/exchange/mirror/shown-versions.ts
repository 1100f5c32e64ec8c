/** Remembers the texts that a file has shown since its last save, as hashes of their lines and words. */
import { hash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import * as v from 'valibot';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import { unless } from '../../base/disk/local-file.ts';
import { decodeText } from '../../shared/decode-text.ts';
import { isTicked, unticked } from '../../shared/merge/outline.ts';
import { hunks, type Hunk } from '../../shared/merge/text-diff.ts';
import type { Entry } from './ledger.ts';
import type { Disk } from './ports.ts';

/** Each version costs a save one diff. */
export const VERSIONS_MAX = 32;
/** Of all versions together. The first version and the last two are kept regardless. */
const LINES_MAX = 100_000;
/** A line whose words are not kept is compared as a whole. */
const WORDS_MAX = 20_000;
/** The words of this many lines around a change are kept too. */
const CONTEXT_LINES = 2;
/** A diff of this size takes about 25 ms. A larger one is coarser, which can only add conflicts. */
const CELLS_MAX = 250_000;
const LINE_HASH_CHARS = 8;
const WORD_HASH_CHARS = 4;
/** A quotation mark is a word of its own, because JSON may have no spaces. */
const WORD = /\s*(?:"|[^\s"]+)/g;

const HASHES = v.array(v.string());
const STORED = v.object({ versions: v.array(HASHES), words: v.array(v.tuple([v.string(), HASHES])) });

export type Hashes = readonly string[];

export interface HashedText {
  readonly lines: Hashes;
  /** `undefined` for a tick, and for a line that the text lacks. */
  wordsOf(line: string): Hashes | undefined;
}

export interface ShownVersions {
  /** The lines of each version, oldest first. The last version is the file's. */
  readonly versions: readonly Hashes[];
  /** The words of the lines that have changed, by line, newest first. */
  readonly words: ReadonlyMap<string, Hashes>;
}

/**
 * Ignores the encoding, line endings, trailing spaces and blank lines. The tick of a checklist item counts as a further
 * line. Returns `undefined` for binary content.
 */
export function hashText(bytes: Uint8Array): HashedText | undefined {
  const text = decodeText(bytes)?.value;
  if (text === undefined) return undefined;
  const lines: string[] = [];
  const sources = new Map<string, string>();
  for (const written of text.split(/[\r\n]/).map((line) => line.trimEnd())) {
    if (written === '') continue;
    const source = unticked(written);
    const line = shortHash(source, LINE_HASH_CHARS);
    sources.set(line, source);
    lines.push(line);
    if (isTicked(written)) lines.push(tickOf(line));
  }
  // A word's hash includes the word before it, so that scattered words do not pass for a phrase.
  const wordsOf = (line: string): Hashes | undefined =>
    sources
      .get(line)
      ?.match(WORD)
      ?.map((word, at, all) => shortHash(`${all[at - 1] ?? ''}\n${word}`, WORD_HASH_CHARS));
  return { lines, wordsOf };
}

/** Returns `undefined` for a missing, binary or large file. */
export async function readText(
  disk: Disk,
  { path, size }: Pick<Entry, 'path' | 'size'>,
): Promise<HashedText | undefined> {
  if (size > VALUE_BYTES_MAX) return undefined;
  const bytes = await buffer(disk.read(path, { start: 0, end: size })).catch(unless('ENOENT', 'ENOTDIR'));
  return bytes && hashText(bytes);
}

/** Extends an entry's `shown` by the text of a file that leaves its path, and by the text that replaces it. */
export function addShown(
  stored: string | undefined,
  old: HashedText | undefined,
  next?: HashedText,
): string | undefined {
  const earlier = decodeShown(stored);
  const all = [...earlier.versions, ...[old, next].flatMap((text) => (text === undefined ? [] : [text.lines]))];
  const versions = withinBounds(
    [...new Map(all.toReversed().map((lines) => [lines.join(), lines])).values()].reverse(),
  );
  if (versions.length === 0) return undefined;
  const present = new Set(versions.flat());
  const words = new Map<string, Hashes>();
  let room = WORDS_MAX;
  for (const line of [
    ...(next === undefined ? [] : changedLines(old?.lines ?? [], next.lines)),
    ...earlier.words.keys(),
  ]) {
    if (room === 0 || words.has(line) || !present.has(line)) continue;
    const found = earlier.words.get(line) ?? next?.wordsOf(line) ?? old?.wordsOf(line);
    if (found === undefined || found.length > room) continue;
    words.set(line, found);
    room -= found.length;
  }
  // The versions are nearly equal, so together they take little more room than one.
  const params = { [constants.BROTLI_PARAM_QUALITY]: 4 };
  return brotliCompressSync(JSON.stringify({ versions, words: [...words] }), { params }).toString('base64url');
}

export function decodeShown(stored: string | undefined): ShownVersions {
  if (stored === undefined) return { versions: [], words: new Map() };
  const { versions, words } = v.parse(
    STORED,
    JSON.parse(brotliDecompressSync(Buffer.from(stored, 'base64url')).toString()),
  );
  return { versions, words: new Map(words) };
}

export function diffHashes(before: Hashes, after: Hashes): readonly Hunk[] {
  return hunks(before, after, CELLS_MAX);
}

/** Returns `undefined` unless the hash stands for a tick. */
export function tickedLineOf(tick: string): string | undefined {
  return tick.length > LINE_HASH_CHARS ? tick.slice(0, LINE_HASH_CHARS) : undefined;
}

function tickOf(line: string): string {
  return `${line}x`;
}

function shortHash(text: string, chars: number): string {
  return hash('sha256', text, 'base64url').slice(0, chars);
}

function changedLines(old: Hashes, next: Hashes): Hashes {
  return diffHashes(old, next).flatMap(({ at, removed, to, added }) => [
    ...next.slice(Math.max(0, to - CONTEXT_LINES), to + added + CONTEXT_LINES),
    ...old.slice(at, at + removed),
  ]);
}

/** Keeps the first version and the latest ones. A save from a version between them also lacks the latest changes. */
function withinBounds(all: readonly Hashes[]): readonly Hashes[] {
  const versions = [...all];
  const countLines = (): number => versions.reduce((sum, { length }) => sum + length, 0);
  while (versions.length > VERSIONS_MAX || (versions.length > 3 && countLines() > LINES_MAX)) versions.splice(1, 1);
  return versions;
}
