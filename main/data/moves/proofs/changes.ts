/** Compares the versions of a record unit by unit, to check a merge or a deletion. It uses no merge base. */
import { isByMember, writeKind, writeTraits } from '../../../../p2p/write-id.ts';
import { type Content, isSame } from '../../../base/formats/versions.ts';
import type { MergeKind } from '../../../shared/merge/versions.ts';
import { hasCarried } from '../record/marks.ts';
import { countUnits, differOnlyInLinks, listUnits, type Units } from './units.ts';
import { isRoot, type Node, type VersionGraph } from './version-graph.ts';

export class Changes {
  readonly #graph: VersionGraph;
  readonly #kind: MergeKind;
  /** Maps a unit to the one from which a link rewrite has made it. Both count as the latter. */
  readonly #rewritten = new Map<string, string>();
  readonly #units = new Map<Node, Units | undefined>();
  readonly #parents = new Map<Node, readonly Units[]>();

  constructor(graph: VersionGraph, kind: MergeKind) {
    this.#graph = graph;
    this.#kind = kind;
    for (const node of graph.nodes.filter(({ kept }) => kept && writeTraits(kept).changesOnlyLinks))
      for (const parent of graph.parentsOf(node)) this.#addRewrite(graph.contentOf(parent), node.content);
  }

  unitsOf(content: Content | undefined): Units | undefined {
    const units = content && listUnits(content, this.#kind);
    return units && countUnits(units.map((unit) => this.#original(unit)));
  }

  /**
   * Whether each difference between `input` and `result` is a change in the history of `other`, which no later change
   * in the history of `input` has reverted. A merge that drops an edit fails, because nobody has removed it.
   */
  areAllMade(input: Node, other: Node, result: Units): boolean {
    const own = this.#unitsAt(input) ?? new Map<string, number>();
    const differences = [...new Set([...own.keys(), ...result.keys()])].flatMap((unit) => {
      const sign = Math.sign((result.get(unit) ?? 0) - (own.get(unit) ?? 0));
      return sign === 0 ? [] : [[unit, sign] as const];
    });
    const open = new Map(differences);
    const seen = [input, ...this.#graph.ancestorsOf(input)];
    const candidates = [other, ...this.#graph.ancestorsOf(other)];
    // The shared versions come last, so a merge that holds costs only as much as the two sides have diverged.
    for (const node of candidates.toSorted((a, b) => Number(seen.includes(a)) - Number(seen.includes(b)))) {
      if (open.size === 0) break;
      const later = seen.filter((one) => this.#graph.ancestorsOf(one).has(node));
      for (const [unit, sign] of open)
        if (this.#changes(node, unit, sign) && !later.some((one) => this.#changes(one, unit, -sign))) open.delete(unit);
    }
    return open.size === 0;
  }

  /** Whether each unit of the version is in one of `others`. */
  addsNothing(node: Node, others: readonly Node[]): boolean {
    const units = this.#unitsAt(node);
    return (
      units !== undefined && [...units.keys()].every((unit) => others.some((one) => this.#unitsAt(one)?.has(unit)))
    );
  }

  /** Whether the version adds the unit (`sign` 1) or removes it (−1). */
  #changes(node: Node, unit: string, sign: number): boolean {
    const parents = this.#parentsOf(node);
    const units = parents.length > 0 ? this.#unitsAt(node) : undefined;
    if (units === undefined) return false;
    const differs = (parent: Units): boolean => Math.sign((units.get(unit) ?? 0) - (parent.get(unit) ?? 0)) === sign;
    // A member only chooses among the parents, and a wrong choice must not justify the next one.
    return node.kept === undefined || isByMember(node.kept) ? parents.every(differs) : parents.some(differs);
  }

  #parentsOf(node: Node): readonly Units[] {
    const { kept, past } = node;
    // A copy changes nothing, and neither does a merge base that was written to the new key.
    const isCopy = kept && (writeKind(kept) === 'move' || (isByMember(kept) && isRoot(node) && !hasCarried(past)));
    const parents =
      this.#parents.get(node) ?? (isCopy ? [] : this.#graph.parentsOf(node).flatMap((one) => this.#unitsAt(one) ?? []));
    this.#parents.set(node, parents);
    return parents;
  }

  #unitsAt(node: Node): Units | undefined {
    if (!this.#units.has(node)) this.#units.set(node, this.unitsOf(this.#graph.contentOf(node)));
    return this.#units.get(node);
  }

  #addRewrite(before: Content | undefined, after: Content | undefined): void {
    if (before === undefined || after === undefined || isSame(before, after) || !differOnlyInLinks(before, after))
      return;
    const [old = [], units = []] = [before, after].map((content) => listUnits(content, this.#kind));
    for (const [at, unit] of old.length === units.length ? units.entries() : []) {
      const [from, to] = [this.#original(old[at] ?? unit), this.#original(unit)];
      if (from !== to) this.#rewritten.set(to, from);
    }
  }

  #original(unit: string): string {
    const earlier = this.#rewritten.get(unit);
    return earlier === undefined ? unit : this.#original(earlier);
  }
}
