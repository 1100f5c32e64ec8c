/**
 * Turns concurrent versions into the columns of a merge, in an order that does not depend on arrival. Versions with
 * equal content share a column, and so do deletions.
 *
 *   versions ──sort by dot──▶ group equal ──▶ columns   (+ their common base)
 */
import { canonical, parseLossless, type Json } from './json-value.ts';

export interface Version {
  /** `actor:counter`. */
  readonly dot: string;
  readonly deleted: boolean;
  /** `null` for a deletion. */
  readonly value: string | null;
  readonly encoding: 'utf8' | 'base64';
  readonly contentType: string;
  /** An import wrote this version, so its numbers were not computed from the stored ones. */
  readonly isImported?: boolean;
}

export interface Column {
  readonly deleted: boolean;
  /** `''` for a deletion. */
  readonly value: string;
  readonly encoding: 'utf8' | 'base64';
  readonly contentType: string;
  /** Present when the merge is of JSON and this is not a deletion. */
  readonly json?: Json;
}

export type MergeKind = 'json' | 'text' | 'binary';

export interface MergeInput<C extends Column = Column> {
  readonly kind: MergeKind;
  readonly columns: readonly C[];
  /** Absent if the common base is unknown. */
  readonly base?: C;
  /** Its extension tells a file of code or settings from prose. */
  readonly key?: string | undefined;
}

/** Versions with equal content, in dot order. */
export type EqualVersions<V extends Version> = readonly [V, ...V[]];

/** Documents whose bytes may be valid UTF-8, but whose offsets or nesting a merge of lines would break. */
const DOCUMENT = /^(?:application\/(?:pdf|postscript|rtf|msword|vnd\.oasis\.opendocument\.)|text\/rtf)/i;

/** Orders by actor, then numerically by counter: `a:9` before `a:10`. */
export function compareDotStrings(a: string, b: string): number {
  const [actorA, counterA] = splitDot(a);
  const [actorB, counterB] = splitDot(b);
  if (actorA !== actorB) return actorA < actorB ? -1 : 1;
  return counterA - counterB || (a < b ? -1 : a > b ? 1 : 0);
}

export function mergeKindOf(versions: readonly Version[]): MergeKind {
  const living = versions.filter((version) => !version.deleted);
  if (living.some((version) => version.encoding !== 'utf8' || DOCUMENT.test(version.contentType))) return 'binary';
  const isJson = living.every(
    ({ contentType, value }) => /[/+]json\b/i.test(contentType) && parseLossless(value ?? '') !== undefined,
  );
  return isJson && living.length > 0 ? 'json' : 'text';
}

export function groupEqual<V extends Version>(versions: readonly V[], kind: MergeKind): readonly EqualVersions<V>[] {
  const groups = new Map<string, [V, ...V[]]>();
  for (const version of versions.toSorted((a, b) => compareDotStrings(a.dot, b.dot))) {
    const identity = identityOf(version, kind);
    const group = groups.get(identity);
    if (group === undefined) groups.set(identity, [version]);
    else group.push(version);
  }
  return [...groups.values()];
}

/**
 * Picks the representative of equal versions, preferring one whose formatting differs from the base. If the base is in
 * the group, two releases merged the same versions concurrently with different formatting; every member then picks the
 * first, so that they converge.
 */
export function representativeOf<V extends Version>(group: EqualVersions<V>, base: Version | undefined): V {
  const [first] = group;
  return group.some(({ dot }) => dot === base?.dot)
    ? first
    : (group.find(({ value }) => value !== base?.value) ?? first);
}

export function columnOf({ deleted, encoding, contentType, ...version }: Version, kind: MergeKind): Column {
  const value = deleted ? '' : (version.value ?? '');
  const json = kind === 'json' && !deleted ? parseLossless(value) : undefined;
  return { deleted, value, encoding, contentType, ...(json === undefined ? {} : { json }) };
}

function identityOf(version: Version, kind: MergeKind): string {
  if (version.deleted) return 'deleted';
  const json = kind === 'json' ? parseLossless(version.value ?? '') : undefined;
  const content = json === undefined ? (version.value ?? '') : canonical(json);
  return `${version.encoding} ${version.contentType}\n${content}`;
}

function splitDot(dot: string): [string, number] {
  const at = dot.lastIndexOf(':');
  return [dot.slice(0, at), Number(dot.slice(at + 1))];
}

/** Content types whose lines are independent. In other texts, such as code, adjacent lines may depend on each other. */
const PROSE = /^text\/(plain|markdown)\b/i;

export function isProse(contentType: string): boolean {
  return PROSE.test(contentType);
}
