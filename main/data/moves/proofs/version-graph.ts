/**
 * The versions of a record at all its keys, and which of them each has seen. It follows only what is stored: contexts,
 * log entries, and the marks and write ids that name a version.
 */
import {
  covers,
  difference,
  dotName,
  EMPTY_CONTEXT,
  hasKnownParents,
  intersection,
  only,
  union,
} from '../../../../p2p/index.ts';
import { type CausalContext, type Dot, type EarlierVersion, withoutMarks } from '../../../../p2p/index.ts';
import { writeKind, writeTraits } from '../../../../p2p/write-id.ts';
import {
  type Content,
  covering,
  dotOf,
  dotsOf,
  hasLatest,
  hasMark,
  isIn,
  lastChangeOf,
} from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isSameKey, keyId } from '../../../shared/same-key.ts';
import { isWrittenBy } from '../moving/steps.ts';
import { arrivalMark, carriedMark, carriedMarksIn, hasBackupImportMark, hasCarried } from '../record/marks.ts';
import { recoveredMark, rewrittenCounterIn } from '../record/marks.ts';
import type { Move } from '../record/move-log.ts';
import { rewrittenSourcesOf } from '../record/rewrites.ts';

/** A set of writes at one key: those that `context` covers. */
export interface Writes {
  readonly name: KeyName;
  readonly context: CausalContext;
}

export interface KeptVersion {
  readonly name: KeyName;
  readonly version: EarlierVersion;
  /** The value with the movements of counts of all versions. */
  readonly content: Content;
}

/** A version that a history has kept, or one that only the log or a link rewrite names. */
export interface Node extends Pick<EarlierVersion, 'dot' | 'past' | 'attempts'> {
  readonly name: KeyName;
  readonly kept?: EarlierVersion;
  readonly content?: Content;
  /** `lastChangeOf` the version, if it is known. */
  readonly lastChange?: string | undefined;
}

export class VersionGraph {
  readonly nodes: Node[];
  readonly #moves: readonly Move[];
  /** A context that has the mark has seen these writes at another key. */
  readonly #links: readonly (Writes & { readonly mark: CausalContext })[];
  /** The versions to which a copy or a link rewrite adds no edit. */
  readonly #sources = new Map<Node, readonly Node[]>();
  readonly #ancestors = new Map<Node, ReadonlySet<Node>>();

  constructor(versions: readonly KeptVersion[], moves: readonly Move[]) {
    this.nodes = versions.map(({ version, ...rest }) => ({
      ...version,
      ...rest,
      kept: version,
      lastChange: lastChangeOf(version),
    }));
    this.#moves = moves.filter(({ fork }) => fork === undefined);
    this.#links = [
      // Each of several copies has the mark of its own source, and lacks the edits of the others.
      ...this.#moves.map(({ from, context, parts = [context], arrival }) => ({
        name: from,
        context: parts.reduce((all, part) => intersection(all, part)),
        mark: arrivalMark(arrival),
      })),
      ...carriedLinks(versions, moves),
    ];
    for (const move of this.#moves) this.#addMoved(move);
    for (const node of this.nodes) this.#sources.set(node, this.#findSources(node));
  }

  find(name: KeyName, dot: string): Node | undefined {
    return this.nodes.find((one) => isSameKey(one.name, name) && isIn(only(dotOf(dot)), one));
  }

  /** The writes at each key that `starts` have seen. A context may also cover versions whose edits it lacks. */
  seenBy(starts: readonly Writes[]): (name: KeyName) => CausalContext {
    const seen = new Map<string, CausalContext>();
    const at = (name: KeyName): CausalContext => seen.get(keyId(name)) ?? EMPTY_CONTEXT;
    const [queue, links] = [[...starts], new Set(this.#links)];
    for (const { name, context } of queue) {
      seen.set(keyId(name), union(at(name), context));
      for (const link of links) if (hasMark(context, link.mark) && links.delete(link)) queue.push(link);
    }
    return at;
  }

  ancestorsOf(node: Node): ReadonlySet<Node> {
    return this.#ancestors.getOrInsertComputed(node, () => new Set(this.#behind(node, node.past)));
  }

  /** The latest ancestors whose content is known. */
  parentsOf(node: Node): readonly Node[] {
    // A version that has seen nothing at its key continues the versions whose marks it has, and not the moved one.
    const isCarried = isRoot(node) && hasCarried(node.past);
    const all = isCarried ? this.#behind(node, carriedMarksIn(node.past)) : [...this.ancestorsOf(node)];
    const known = all.filter((one) => this.contentOf(one) !== undefined);
    return known.filter((one) => !known.some((later) => this.#isAfter(later, one)));
  }

  /** The content of a version. For one that the history has dropped, a copy or a link rewrite stands in. */
  contentOf(node: Node): Content | undefined {
    const queue = new Set([node]);
    for (const one of queue) {
      if (one.content !== undefined) return one.content;
      for (const [later, sources] of this.#sources) if (sources.length === 1 && sources[0] === one) queue.add(later);
    }
    return this.nodes.find((one) => one.kept && isUnedited(one) && one.lastChange === node.lastChange)?.content;
  }

  /** Returns a predicate: have `starts` seen the version, or all that it repeats? */
  repeatsSeen(starts: readonly Writes[]): (node: Node) => boolean {
    const at = this.seenBy(starts);
    const seen = this.nodes.filter((one) => isIn(at(one.name), one));
    const isSeen = (node: Node, path: readonly Node[] = []): boolean => {
      if (seen.includes(node) || (isDerived(node) && hasLatest(at(node.name), node.past))) return true;
      // Two versions with one last change can differ, so it counts only where one of them is not kept.
      const hasSameChange = (one: Node): boolean => one.lastChange === node.lastChange && !(one.kept && node.kept);
      if (node.lastChange !== undefined && isUnedited(node) && seen.some(hasSameChange)) return true;
      const sources = this.#sources.get(node) ?? [];
      return sources.length > 0 && sources.every((one) => !path.includes(one) && isSeen(one, [...path, node]));
    };
    return (node) => isSeen(node);
  }

  /** Whether the history has dropped a version among these and their ancestors. */
  hasGaps(nodes: readonly Node[]): boolean {
    return [...new Set(nodes.flatMap((node) => [node, ...this.ancestorsOf(node)]))].some((node) => {
      if (node.kept === undefined) return true;
      if (writeKind(node.kept) === 'move') return this.#sources.get(node)?.length === 0 && !hasCarried(node.past);
      const known = this.nodes.filter((one) => one.kept && isSameKey(one.name, node.name));
      const writes = known.flatMap(({ dot, attempts = [dotOf(dot)], past }) =>
        attempts.map((one) => ({ dot: one, seen: past })),
      );
      return !hasKnownParents({ seen: node.past }, writes);
    });
  }

  #isAfter(later: Node, earlier: Node): boolean {
    return this.ancestorsOf(later).has(earlier) && !this.ancestorsOf(earlier).has(later);
  }

  #behind(node: Node, context: CausalContext): readonly Node[] {
    const at = this.seenBy([{ name: node.name, context }]);
    return this.nodes.filter((one) => one !== node && isIn(at(one.name), one));
  }

  #addMoved({ from, versions, context, parts, lastChange, lastEdit }: Move): void {
    for (const [at, dot] of versions.entries())
      this.#add({ name: from, dot, past: difference(parts?.[at] ?? context, only(dotOf(dot))), lastChange });
    if (lastEdit !== undefined) this.#addAncestor({ name: from, past: context, lastChange }, dotOf(lastEdit));
  }

  /** Adds a version that a later one names, with the part of the later context that it may have seen. */
  #addAncestor({ name, past, lastChange }: Omit<Node, 'dot'>, dot: Dot): Node {
    const successors = this.nodes.filter((one) => isSameKey(one.name, name) && covers(one.past, dot));
    return this.#add({
      name,
      dot: dotName(dot),
      past: difference(past, union(only(dot), dotsOf(successors))),
      lastChange,
    });
  }

  #add(node: Node): Node {
    const known = this.find(node.name, node.dot);
    if (known === undefined) this.nodes.push(node);
    return known ?? node;
  }

  #findSources(node: Node): readonly Node[] {
    const { name, kept, past } = node;
    const rewritten = kept ? rewrittenSourcesOf(kept) : [];
    // The mark of a source is named after its last change, which the log may have too.
    const lastChangeAt = ({ actor, counter }: Dot): string | undefined =>
      this.#moves.find((move) => rewrittenCounterIn(past, move.lastChange ?? '', actor) === counter)?.lastChange ??
      (isUnedited(node) ? node.lastChange : undefined);
    if (rewritten.length > 0)
      return rewritten.map((dot) => this.#addAncestor({ name, past, lastChange: lastChangeAt(dot) }, dot));
    const arrivals = this.#moves.filter(
      ({ to, arrival }) => isSameKey(to, name) && hasMark(past, arrivalMark(arrival)),
    );
    // The first write at a key is the copy, unless it was carried there.
    const isCopy = ({ id, versions }: Move, dot: string): boolean =>
      kept ? isWrittenBy(kept, 'move', [id, dot]) : versions.length === 1 && isRoot(node) && !hasCarried(past);
    return arrivals.flatMap((move) =>
      move.versions.flatMap((dot) => (isCopy(move, dot) && this.find(move.from, dot)) || []),
    );
  }
}

export function isRoot({ past }: Pick<Node, 'past'>): boolean {
  return withoutMarks(past).upper.size === 0;
}

/** Whether the version has the content of its last change, apart from links. */
function isUnedited({ kept, past }: Node): boolean {
  return kept === undefined || (writeTraits(kept).changesOnlyLinks && !hasBackupImportMark(past));
}

/** Whether a member has made the version from its parents alone. */
function isDerived(node: Node): boolean {
  const kind = node.kept && writeKind(node.kept);
  return (kind === 'relink' || kind === 'merge') && !isRoot(node);
}

function carriedLinks(versions: readonly KeptVersion[], moves: readonly Move[]) {
  const marks = carriedMarksIn(covering(versions.map(({ version }) => version)));
  return (marks.upper.size > 0 ? versions : []).flatMap(({ name, version }) =>
    [recoveredMark(version), ...moves.flatMap((move) => (isSameKey(move.from, name) ? carriedMark(move, version) : []))]
      .filter((mark) => hasMark(marks, mark))
      .map((mark) => ({ name, context: covering([version]), mark })),
  );
}
