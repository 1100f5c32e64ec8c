/**
 * Finds why the merge law rejected the passages of a text, and gives those with one cause the same `cause`. Two passages
 * are linked if they have the same rejected line, or if one changes an ancestor of the other's rejected line.
 */
import { interdependent, joinedOf, type Cause, type Decision } from './decision.ts';
import { BYTE_ORDER_MARK } from './json-source.ts';
import type { Violations } from './merge-law.ts';
import { normalizeLineContent, outlineOf, withoutLevel } from './outline.ts';
import { splitLinesWithEndings } from './text-diff.ts';

/** A passage of the base, of a version or of the result. A settled passage has no decision. */
export interface Excerpt {
  readonly text: string;
  readonly decision?: Decision;
}

interface Line {
  readonly content: string;
  readonly owner: Decision | undefined;
  readonly parent: Line | undefined;
  /** The index of its text. */
  readonly text: number;
}

export interface Link extends Omit<Cause, 'id'> {
  readonly decisions: readonly Decision[];
}

/**
 * Returns the replacements of the rejected decisions, and of those that caused a rejection. A dispute is left as it is,
 * because it has no result with all changes.
 * @param texts The base, each version, and the result.
 */
export function withCauses(
  decisions: readonly Decision[],
  rejected: ReadonlySet<Decision>,
  texts: readonly (readonly Excerpt[])[],
  violations: Violations,
  formatLinks: readonly Link[],
): ReadonlyMap<Decision, Decision> {
  const occurrences = Map.groupBy(texts.flatMap(linesOf), ({ content }) => content);
  const links = [...violations].flatMap(([line, kind]): Link[] => {
    const byOwner = Map.groupBy(occurrences.get(line) ?? [], ({ owner }) => owner);
    const owners = [...byOwner.keys()].filter((owner): owner is Decision => owner !== undefined && rejected.has(owner));
    const above = owners.flatMap((owner) => parentLinks(owner, byOwner.get(owner) ?? []));
    const others = owners.filter((owner) => !above.some((link) => link.decisions.includes(owner)));
    return others.length === 0 ? above : [...above, { kind, line, decisions: others }];
  });
  // If the rejected lines are unedited, the changes of their ancestors are rejected together.
  const [unedited] = violations.keys();
  if (links.length === 0 && unedited !== undefined)
    links.push({ kind: 'line', line: unedited, decisions: [...rejected] });
  const groups = united([...links, ...formatLinks]);
  const causes = new Map<Link, Cause>();
  const replacements = new Map<Decision, Decision>();
  for (const decision of decisions) {
    const group = groups.get(decision);
    if (group === undefined || joinedOf(decision.verdict) === undefined) continue;
    const cause = causes.get(group) ?? { id: decision.id, kind: group.kind, line: group.line };
    causes.set(group, cause);
    replacements.set(decision, { ...decision, cause, verdict: interdependent(decision.verdict) });
  }
  return replacements;
}

function linesOf(excerpts: readonly Excerpt[], text: number): readonly Line[] {
  const sources = excerpts.flatMap((excerpt) =>
    splitLinesWithEndings(excerpt.text.replace(BYTE_ORDER_MARK, '')).map((source) => ({
      source,
      owner: excerpt.decision,
    })),
  );
  const outline = outlineOf(sources.map(({ source }) => source));
  const lines: Line[] = [];
  for (const [index, { source, owner }] of sources.entries())
    lines.push({ content: normalizeLineContent(source), owner, parent: lines[outline[index]?.parent ?? -1], text });
  return lines;
}

/** Links a decision to those that give one of its lines other ancestors in some text. */
function parentLinks(decision: Decision, occurrences: readonly Line[]): readonly Link[] {
  const textsOf = (lines: readonly Line[]): number => new Set(lines.map(({ text }) => text)).size;
  const ancestors = new Set<Line>();
  for (const line of occurrences)
    for (let above = line.parent; above !== undefined; above = above.parent) ancestors.add(above);
  return [...Map.groupBy([...ancestors], ({ content }) => withoutLevel(content)).values()]
    .filter((same) => textsOf(same) < textsOf(occurrences))
    .flat()
    .flatMap(({ content, owner }): Link[] =>
      owner === undefined ? [] : [{ kind: 'parent', line: content, decisions: [owner, decision] }],
    );
}

/** Unites the links that share a decision. Invalid JSON explains a group best, then a changed parent. */
function united(links: readonly Link[]): ReadonlyMap<Decision, Link> {
  const groups = new Map<Decision, Link>();
  for (const link of links) {
    const parts = [...new Set(link.decisions.flatMap((decision) => groups.get(decision) ?? [])), link];
    const named =
      parts.find(({ kind }) => kind === 'json') ?? parts.find(({ kind }) => kind === 'parent') ?? parts[0] ?? link;
    const group = { ...named, decisions: [...new Set(parts.flatMap(({ decisions }) => decisions))] };
    for (const decision of group.decisions) groups.set(decision, group);
  }
  return groups;
}
