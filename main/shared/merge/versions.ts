/**
 * What a merge starts from: concurrent versions in an order that does not depend on arrival, those
 * that say the same as one column, deletions as columns of their own.
 *
 *   versions ──sort by dot──▶ collapse alike ──▶ columns   (+ the base, which all of them come from)
 */
import { canonical, parseLossless, type Json } from './json-value.ts';

/** A version as it was read. */
export interface Version {
  /** `actor:counter`. */
  readonly dot: string;
  readonly deleted: boolean;
  /** `null` for a deletion. */
  readonly value: string | null;
  readonly encoding: 'utf8' | 'base64';
  readonly contentType: string;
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
  /** Absent: the common version is unknown. */
  readonly base?: C;
}

/** Versions that say the same, in the order of their dots. */
export type Alike<V extends Version> = readonly [V, ...V[]];

/** By actor, then by counter as a number: `a:9` before `a:10`. */
export function compareDots(a: string, b: string): number {
  const [actorA, counterA] = splitDot(a);
  const [actorB, counterB] = splitDot(b);
  if (actorA !== actorB) return actorA < actorB ? -1 : 1;
  return counterA - counterB || (a < b ? -1 : a > b ? 1 : 0);
}

export function kindOf(versions: readonly Version[]): MergeKind {
  const living = versions.filter((version) => !version.deleted);
  if (living.some((version) => version.encoding !== 'utf8')) return 'binary';
  const isJson = living.every(
    ({ contentType, value }) => /[/+]json\b/i.test(contentType) && parseLossless(value ?? '') !== undefined,
  );
  return isJson && living.length > 0 ? 'json' : 'text';
}

export function alike<V extends Version>(versions: readonly V[], kind: MergeKind): readonly Alike<V>[] {
  const groups = new Map<string, [V, ...V[]]>();
  for (const version of versions.toSorted((a, b) => compareDots(a.dot, b.dot))) {
    const identity = identityOf(version, kind);
    const group = groups.get(identity);
    if (group === undefined) groups.set(identity, [version]);
    else group.push(version);
  }
  return [...groups.values()];
}

/**
 * Of versions that say the same, one that somebody spelt another way than the common version. Where that is one of them,
 * two releases have merged the same versions at once, each in its own way: all take the first then, and so agree.
 */
export function speltIn<V extends Version>(group: Alike<V>, base: Version | undefined): V {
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
