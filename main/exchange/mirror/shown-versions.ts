/** Remembers the texts that a file has shown since its last save, as hashes. */
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import * as v from 'valibot';
import { diffHashes, hashWords, withTicks, type HashedText, type Hashes, type TextVersion } from './text-hashes.ts';

/** Each version costs a save one diff. */
export const VERSIONS_MAX = 32;
/** The maximum number of line hashes in all versions. The first version and the last two are kept regardless. */
const LINES_MAX = 100_000;
/** The maximum number of line hashes that remain of forgotten versions. */
const FORGOTTEN_MAX = 20_000;
/** The maximum number of word hashes. A line whose words are not kept is compared as a whole. */
const WORDS_MAX = 20_000;
/** The words of this many lines around a change are kept too. */
const CONTEXT_LINES = 2;
/** Stands for binary or large content, which has no lines to compare. */
export const NO_TEXT: HashedText = { lines: [], ticks: '', gaps: [''], format: '', sources: [] };

/** Lists of hashes are joined by spaces, which is several times faster to parse and to compare. */
const VERSION = v.object({ lines: v.string(), ticks: v.string(), gaps: v.string(), format: v.string() });
const STORED = v.object({
  versions: v.array(VERSION),
  words: v.array(v.tuple([v.string(), v.string()])),
  forgotten: v.optional(v.nullable(v.string())),
});

type Stored = v.InferOutput<typeof STORED>;
type StoredVersion = v.InferOutput<typeof VERSION>;

export interface ShownVersions {
  /** Oldest first. The last version is the file's. */
  readonly versions: readonly TextVersion[];
  /** The words of the lines that have changed, by line, newest first. */
  readonly words: ReadonlyMap<string, Hashes>;
  /** The lines that forgotten versions had and the first version lacks. `null` if unknown; absent if none is forgotten. */
  readonly forgotten: Hashes | null | undefined;
}

/**
 * Extends an entry's `shown` by the text of a file that leaves its path, and by the text that replaces it.
 * @param old `null` if the file has shown a text that is not known.
 */
export function addShown(
  stored: string | undefined,
  old: HashedText | null | undefined,
  next?: HashedText,
): string | undefined {
  const earlier = parse(stored);
  let { versions } = earlier;
  for (const text of [old, next]) {
    if (!text) continue;
    const added = { lines: text.lines.join(' '), ticks: text.ticks, gaps: text.gaps.join(' '), format: text.format };
    versions = [...versions.filter((one) => !isSame(one, added)), added];
  }
  if (versions.every(({ format }) => format === NO_TEXT.format)) return undefined;
  const bounded = withinBounds(versions, old === null ? null : earlier.forgotten);
  const words = next === undefined ? earlier.words : withChangedWords(earlier.words, old ?? NO_TEXT, next);
  // The versions are nearly equal, so together they take little more room than one.
  const params = { [constants.BROTLI_PARAM_QUALITY]: 2 };
  return brotliCompressSync(JSON.stringify({ ...bounded, words } satisfies Stored), { params }).toString('base64url');
}

export function decodeShown(stored: string | undefined): ShownVersions {
  const { versions, words, forgotten } = parse(stored);
  return {
    versions: versions.map((one) => ({ ...one, lines: split(one.lines), gaps: one.gaps.split(' ') })),
    words: new Map(words.map(([line, hashes]) => [line, split(hashes)])),
    forgotten: typeof forgotten === 'string' ? split(forgotten) : forgotten,
  };
}

function parse(stored: string | undefined): Stored {
  if (stored === undefined) return { versions: [], words: [] };
  return v.parse(STORED, JSON.parse(brotliDecompressSync(Buffer.from(stored, 'base64url')).toString()));
}

function split(joined: string): string[] {
  return joined === '' ? [] : joined.split(' ');
}

function isSame(a: StoredVersion, b: StoredVersion): boolean {
  return a.lines === b.lines && a.ticks === b.ticks && a.gaps === b.gaps && a.format === b.format;
}

function withChangedWords(earlier: Stored['words'], old: HashedText, next: HashedText): Stored['words'] {
  const words = new Map<string, string>();
  let room = WORDS_MAX;
  for (const [line, hashes] of newestWords(earlier, old, next)) {
    if (words.has(line) || hashes.length > WORDS_MAX) continue;
    room -= hashes.length;
    if (room < 0) break;
    words.set(line, hashes.join(' '));
  }
  return [...words];
}

function* newestWords(earlier: Stored['words'], old: HashedText, next: HashedText): Generator<[string, Hashes]> {
  const [before, after] = old.ticks === next.ticks ? [old.lines, next.lines] : [withTicks(old), withTicks(next)];
  for (const { at, removed, to, added } of diffHashes(before, after)) {
    yield* wordsIn(next, Math.max(0, to - CONTEXT_LINES), to + added + CONTEXT_LINES);
    yield* wordsIn(old, at, at + removed);
  }
  for (const [line, hashes] of earlier) yield [line, split(hashes)];
}

function* wordsIn({ lines, sources }: HashedText, start: number, end: number): Generator<[string, Hashes]> {
  for (const [at, line] of lines.slice(start, end).entries()) yield [line, hashWords(sources[start + at] ?? '')];
}

/** Keeps the first version and the latest ones. */
function withinBounds(all: readonly StoredVersion[], earlier: Stored['forgotten']): Omit<Stored, 'words'> {
  const versions = [...all];
  const countLines = (): number => versions.reduce((sum, { ticks }) => sum + ticks.length, 0);
  const dropped: StoredVersion[] = [];
  while (versions.length > VERSIONS_MAX || (versions.length > 3 && countLines() > LINES_MAX))
    dropped.push(...versions.splice(1, 1));
  if (dropped.length === 0 || earlier === null) return { versions, forgotten: earlier };
  const first = new Set(split(versions[0]?.lines ?? ''));
  const lines = new Set(split(earlier ?? ''));
  for (const version of dropped) for (const line of split(version.lines)) if (!first.has(line)) lines.add(line);
  return { versions, forgotten: lines.size > FORGOTTEN_MAX ? null : [...lines].join(' ') };
}
