/** Gathers what a proof needs, has `check.ts` decide, and reports a failure. */
import { type CausalContext, EMPTY_CONTEXT, type ReadSibling, union } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { alignerFor, type Counted } from '../../../base/formats/aligning.ts';
import { type Content, covering, dotsOf, hasMark, isIn, isLive, isSame } from '../../../base/formats/versions.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { KeyName } from '../../../contract/index.ts';
import { t } from '../../../shared/messages/errors.ts';
import { isSameKey, keyId } from '../../../shared/same-key.ts';
import type { Evidence, VersionAt } from '../record/acts.ts';
import { counted, countedIn } from '../record/counted.ts';
import { moveContextParts } from '../record/lineage.ts';
import { recoveredMark } from '../record/marks.ts';
import { ABANDONED_MS, type Move } from '../record/move-log.ts';
import { originsOf, staysOf, stayOf } from '../record/origin.ts';
import { checkDeleted, checkMerged, compareOrigins, hasMarkOf, hasSameContent, isRelinked } from './check.ts';
import type { Outcome, Verdict } from './check.ts';
import { VersionGraph, type Writes } from './version-graph.ts';
import { hasSameValue } from '../../../base/formats/values.ts';

export type Value = VersionAt & Counted;

export interface Merged {
  readonly kind: 'merged';
  readonly inputs: readonly [Value, Value];
  readonly evidence: Evidence;
}

export interface Deleted {
  readonly kind: 'deleted';
  /** The writes that the deletions had seen. */
  readonly by: readonly Writes[];
  readonly evidence: Evidence;
}

export type Proof =
  | { readonly kind: 'same' }
  | Merged
  /** `marks` were read, or just written, at the record's later keys. `beside` are its versions, if it is at this key. */
  | {
      readonly kind: 'copied';
      readonly move: Move;
      readonly marks: CausalContext;
      readonly beside?: readonly ReadSibling[];
    }
  | { readonly kind: 'copied'; readonly copies: readonly Content[] }
  | Deleted
  | { readonly kind: 'relinked'; readonly field?: string | undefined };

export const SAME: Proof = { kind: 'same' };

/** A write with its final context. */
export interface Write {
  readonly name: KeyName;
  readonly content: Content | ReadSibling;
  readonly context: CausalContext;
}

/** A proof has failed, so the version stays. Repeating the write would fail again. */
export class UnprovenError extends ApiError {
  constructor() {
    super('HAS_SIBLINGS', t.phrase('repairUnproven'));
  }
}

/** A proof may need a version that only an offline device has. */
class PendingError extends ApiError {
  constructor() {
    super('QUORUM_UNREACHABLE', t.phrase('moveStillArriving'));
  }
}

/** For `catch`: names the failure of a proof, and throws other errors. */
export function whyUnproven(error: unknown): 'failed' | 'pending' {
  if (error instanceof UnprovenError) return 'failed';
  if (error instanceof PendingError) return 'pending';
  throw error;
}

export interface Attempt {
  readonly token?: string;
  readonly failure?: ReturnType<typeof whyUnproven>;
}

/** For a write whose caller has another way if its proof does not hold. */
export function attempt(write: Promise<string>): Promise<Attempt> {
  return write.then(
    (token) => ({ token }),
    (error: unknown) => ({ failure: whyUnproven(error) }),
  );
}

/** For `catch` in work that is retried: true if a proof has failed, which ends the work, and false if it is pending. */
export function isUnproven(error: unknown): boolean {
  return whyUnproven(error) === 'failed';
}

/** @throws UnprovenError, or ApiError `QUORUM_UNREACHABLE` if the proof cannot be checked yet. */
export async function proveReplaced(keys: Keys, write: Write, version: ReadSibling, proof: Proof | undefined) {
  const { name, content } = write;
  if (proof?.kind === 'deleted') return proveDeleted(keys, name, version, proof);
  if (proof?.kind === 'merged') {
    const isInput = proof.inputs.some((one) => isSameKey(one.name, name) && one.version.dot === version.dot);
    return isInput ? proveMerged(keys, proof, { result: content }) : refuse(keys, name, version, proof.kind);
  }
  const holds = proof !== undefined && (await holdsWithoutHistory(keys, write, version, proof));
  return holds ? undefined : refuse(keys, name, version, proof?.kind ?? 'none');
}

async function holdsWithoutHistory(
  keys: Keys,
  { name, content, context }: Write,
  version: ReadSibling,
  proof: Exclude<Proof, Merged | Deleted>,
): Promise<boolean> {
  if (proof.kind === 'relinked') return isRelinked(version, content, proof.field);
  if (proof.kind === 'same') return 'dot' in content && isRepeated(keys, { name, version }, content, context);
  if ('copies' in proof) return proof.copies.some((copy) => hasSameValue(copy, version));
  // Beside the version that has the edit, a write without it would look like its revert.
  const isMarked = ({ past }: ReadSibling): boolean => hasMarkOf(past, proof.move, version);
  if (proof.beside?.some((one) => isLive(one) && !isIn(context, one) && isMarked(one)))
    return 'past' in content && isMarked(content);
  return hasMarkOf(proof.marks, proof.move, version);
}

async function isRepeated(keys: Keys, { name, version }: VersionAt, source: ReadSibling, context: CausalContext) {
  if (source.dot === version.dot && isSame(source, version)) return true;
  const [own, { origins }, { movements }] = await Promise.all([
    counted(keys, name, version),
    counted(keys, name, source),
    counted(keys, name, { ...source, past: context }),
  ]);
  const written = { version: source, origins, movements };
  const align = alignerFor([own, written]);
  return compareOrigins(own.origins, origins) === 'same' && hasSameContent(align(own).version, align(written).version);
}

/**
 * Returns a predicate: are two origins known to be the same? A copy that a release up to 0.3 has made lacks the mark of
 * its origin, so the log entry of its move supplies that.
 */
export function sameOriginIn({ sites, moves }: Evidence): (a: Counted, b: Counted) => boolean {
  const sources = new Map<string | undefined, readonly string[]>();
  for (const move of moves) {
    const { from, to, versions } = move;
    const lineage = sites.find(({ name }) => isSameKey(name, from))?.lineage;
    const parts = moveContextParts(move).map((part) => (lineage ? originsOf(from, part, staysOf(lineage, part)) : []));
    const shared = parts[0]?.filter((origin) => parts.every((part) => part.includes(origin))) ?? [];
    if (versions.length > 0) sources.set(originsOf(to, EMPTY_CONTEXT, [stayOf(move)])[0], shared);
  }
  const allOf = ({ origins }: Counted): readonly string[] => {
    const all = new Set(origins);
    for (const origin of all) for (const source of sources.get(origin) ?? []) all.add(source);
    return [...all];
  };
  return (a, b) => compareOrigins(allOf(a), allOf(b)) === 'same';
}

/** Checks a merge, or a base before it is written. It throws like `proveReplaced`. */
export function proveMerged(keys: Keys, { inputs, evidence }: Merged, outcome: Outcome): void {
  const [a, b] = inputs;
  const isOneRecord = sameOriginIn(evidence);
  if (!isOneRecord(a, b)) return refuse(keys, a.name, a.version, 'merged');
  const isOwn = (version: Counted): boolean => inputs.some((one) => isOneRecord(one, version));
  const { graph, align } = buildGraph(evidence, inputs, isOwn);
  const [ours, theirs] = inputs.map(({ name, version }) => graph.find(name, version.dot));
  // The outcome has the movements of both inputs.
  const own = (version: Content): Content =>
    align({ version, origins: a.origins, movements: union(a.movements, b.movements) }).version;
  const checked = 'base' in outcome ? { base: own(outcome.base) } : { result: own(outcome.result) };
  const verdict = ours && theirs ? checkMerged(graph, [ours, theirs], checked) : 'fails';
  const latest = a.version.writtenAt > b.version.writtenAt ? a : b;
  decide(keys, { ...latest, kind: 'merged', evidence }, verdict);
}

/** Checks that deletions have seen a version, which need not be a sibling. It throws like `proveReplaced`. */
export async function proveDeleted(
  keys: Keys,
  name: KeyName,
  version: ReadSibling | Pick<ReadSibling, 'dot' | 'past' | 'writtenAt'>,
  { by, evidence }: Deleted,
): Promise<undefined> {
  const given = 'writeId' in version ? [await counted(keys, name, version)] : [];
  const { graph } = buildGraph(evidence, given, () => true);
  // A recovered edit was deleted before.
  const recovered = graph.nodes.filter(({ kept }) => kept && hasMark(version.past, recoveredMark(kept)));
  const seen = [...by, ...recovered.map((one) => ({ name: one.name, context: covering([one]) }))];
  const node = graph.find(name, version.dot);
  decide(keys, { name, version, kind: 'deleted', evidence }, node ? checkDeleted(graph, node, seen) : 'unkept');
}

/** @param given Versions that the histories may lack, or have with fewer movements. */
function buildGraph({ sites, moves }: Evidence, given: readonly Value[], isWanted: (version: Counted) => boolean) {
  const stored = sites.flatMap(({ name, lineage, values }) => values.map((one) => countedIn(lineage, name, one)));
  const isSameWrite = (a: Value, b: Value): boolean =>
    isSameKey(a.name, b.name) && isIn(dotsOf([a.version]), b.version);
  const all = [...given, ...stored.filter((one) => isWanted(one) && !given.some((other) => isSameWrite(other, one)))];
  const align = alignerFor(all);
  const versions = all.map((one) => ({
    name: one.name,
    version: (stored.find((other) => isSameWrite(one, other)) ?? one).version,
    content: align(one).version,
  }));
  return { graph: new VersionGraph(versions, moves), align };
}

interface Checked {
  readonly name: KeyName;
  readonly version: Pick<ReadSibling, 'dot' | 'writtenAt'>;
  readonly kind: Proof['kind'];
  readonly evidence: Evidence;
}

function decide(keys: Keys, { name, version, kind, evidence }: Checked, verdict: Verdict): void {
  if (verdict === 'holds') return;
  const mayArrive = evidence.isPartial && keys.clock.wallMs() - version.writtenAt <= ABANDONED_MS;
  if (verdict === 'unkept' && mayArrive) throw new PendingError();
  refuse(keys, name, version, verdict === 'unkept' ? 'history' : kind);
}

function refuse(keys: Keys, name: KeyName, { dot }: Pick<ReadSibling, 'dot'>, proof: string): never {
  keys.engine.failedProofs?.report(`${keyId(name)} ${dot}`, name, proof);
  throw new UnprovenError();
}
