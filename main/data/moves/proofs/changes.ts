/** Compares the versions of a record unit by unit, to check a merge or a deletion. It uses no merge base. */
import { isByMember, writeTraits } from '../../../../p2p/write-id.ts';
import { type Content, isSame } from '../../../base/formats/versions.ts';
import type { MergeKind } from '../../../shared/merge/versions.ts';
import { hasCarried } from '../record/marks.ts';
import { countUnits, differOnlyInLinks, isFiller, listUnits, type Units } from './units.ts';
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
   * Whether each difference between `input` and `result` is a change that the history of `other` has, and `input` lacks.
   * A merge that drops an edit fails, because nobody has removed it.
   */
  areAllMade(input: Node, other: Node, result: Units): boolean {
    const own = this.#unitsAt(input) ?? new Map<string, number>();
    const seen = new Set([input, ...this.#graph.ancestorsOf(input)]);
    const theirs = [other, ...this.#graph.ancestorsOf(other)];
    const [shared, unseen] = [theirs.filter((one) => seen.has(one)), theirs.filter((one) => !seen.has(one))];
    return [...new Set([...own.keys(), ...result.keys()])].every((unit) => {
      const sign = Math.sign((result.get(unit) ?? 0) - (own.get(unit) ?? 0));
      const count = (way: number): number => unseen.filter((one) => this.#changes(one, unit, way)).length;
      if (sign === 0 || (sign > 0 && isFiller(unit)) || count(sign) > count(-sign)) return true;
      // A context can cover a version whose edit it lacks. That edit is still due, unless somebody has reverted it.
      const isReverted = (node: Node): boolean =>
        [...seen, ...unseen].some((one) => this.#graph.ancestorsOf(one).has(node) && this.#changes(one, unit, -sign));
      return shared.some((node) => this.#changes(node, unit, sign) && !isReverted(node));
    });
  }

  /** Whether each unit of the version is in one of `others`. */
  addsNothing(node: Node, others: readonly Node[]): boolean {
    const units = this.#unitsAt(node);
    return units !== undefined && units.keys().every((unit) => others.some((one) => this.#unitsAt(one)?.has(unit)));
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
    // A merge base that was written to the new key is older than the moved version, and reverts nothing.
    const isBase = kept && isByMember(kept) && isRoot(node) && !hasCarried(past);
    return this.#parents.getOrInsertComputed(node, () =>
      isBase ? [] : this.#graph.parentsOf(node).flatMap((one) => this.#unitsAt(one) ?? []),
    );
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
