/**
 * Reconciles the facts of two members whose root hashes differ (push-pull; Demers et al., "Epidemic Algorithms for
 * Replicated Database Maintenance", 1987, section 1.3). Traffic is proportional to the difference, not to the team
 * size:
 *
 *     A ── ranges: 256 hashes ────────────────────────────────────► B   (skipped in a small team)
 *     A ◄── briefs: name and hash of each fact in ranges that differ ── B
 *     A ── delta: facts that B lacks; wanted: those that A lacks ──► B
 *     A ◄── delta: what A wanted ──────────────────────────────────── B
 *
 * Messages are bounded in size. A larger difference takes further rounds, which continue as long as each makes
 * progress.
 */
import type { Statement } from '../access/statement.ts';
import { decodeStatements } from '../access/statement.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { decodeBucketRecord } from '../membership/bucket-registry.ts';
import type { BucketRecord } from '../membership/bucket-registry.ts';
import { decodeEach } from '../membership/decode-each.ts';
import type { Fact, FactName } from '../membership/fact-tree.ts';
import { encodeFact, factHash } from '../membership/fact-tree.ts';
import { decodeRecord } from '../membership/member-record.ts';
import { sendAccessLog } from '../membership/record-delta.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId, MemberRecord } from '../types.ts';
import { FACT_SUMMARIES_MAX, FACT_RANGES, RECORDS_IN_DELTA } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';

/** Up to this many facts, the range hashes are skipped and facts are compared directly. */
const SMALL_TEAM_FACTS = 32;
const DELTA_BYTES_MAX = 256 * 1024;

export interface FactSink {
  readonly records: (from: MemberId, records: readonly MemberRecord[]) => void;
  readonly statements: (from: MemberId, statements: readonly Statement[]) => void;
  readonly buckets: (records: readonly BucketRecord[]) => void;
  /** Called when an editor or administrator reports the same facts as this member has. */
  readonly confirmed: (by: MemberId) => void;
  /** Called on a reader with settings that an editor or administrator does not share. */
  readonly unshared: (record: BucketRecord) => void;
}

export class FactExchange {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #sink: FactSink;

  constructor(kernel: Kernel, team: TeamState, sink: FactSink) {
    this.#kernel = kernel;
    this.#team = team;
    this.#sink = sink;
  }

  /** Starts an exchange with a peer whose root hash differs from ours. */
  begin(peer: MemberId): void {
    const { facts } = this.#team;
    if (facts.size <= SMALL_TEAM_FACTS) this.#sendSummaries(peer, [], facts.all());
    else this.#kernel.send(peer, 'quorum', { kind: 'gossip-ranges', ranges: facts.ranges() });
  }

  ranges(from: MemberId, message: MessageOf<'gossip-ranges'>): void {
    const differing = new Set(this.#team.facts.differing(message.ranges));
    if (differing.size === 0) return;
    const byRange = new Map<number, Fact[]>([...differing].map((range) => [range, []]));
    for (const fact of this.#team.facts.all(differing)) byRange.get(fact.range)?.push(fact);
    const [ranges, summaries]: [number[], Fact[]] = [[], []];
    // Start at a random range, so that the size limit does not always cut off the same ranges.
    const start = this.#kernel.random.uint32() % FACT_RANGES;
    for (let step = 0; step < FACT_RANGES; step += 1) {
      const range = (start + step) % FACT_RANGES;
      const facts = byRange.get(range);
      if (facts === undefined || summaries.length + facts.length > FACT_SUMMARIES_MAX) continue;
      ranges.push(range);
      summaries.push(...facts);
    }
    if (ranges.length > 0) this.#sendSummaries(from, ranges, summaries);
  }

  summaries(from: MemberId, message: MessageOf<'gossip-briefs'>): void {
    const peerHashes = new Map(message.facts.map(({ name, hash }) => [name, hash]));
    const localFacts = this.#team.facts.all(message.ranges.length === 0 ? undefined : new Set(message.ranges));
    const differs = (fact: Fact): boolean => {
      const hash = peerHashes.get(fact.name);
      return hash === undefined || !bytesEqual(hash, factHash(fact));
    };
    const lacking = localFacts.filter(differs);
    const known = new Map(localFacts.map((fact) => [fact.name, fact]));
    const wanted = message.facts
      .map(({ name }) => name)
      .filter((name) => differsFrom(known.get(name), peerHashes.get(name)));
    if (this.#team.access.isReader(this.#team.self) && this.#team.isSource(from))
      for (const fact of lacking) if (fact.kind === 'bucket') this.#sink.unshared(fact.record);
    if (lacking.length + wanted.length > 0) this.#sendDelta(from, lacking, wanted);
  }

  access(from: MemberId, { statements }: MessageOf<'gossip-access'>): void {
    this.#sink.statements(from, decodeStatements(this.#team.id, statements));
  }

  delta(from: MemberId, message: MessageOf<'gossip-delta'>): void {
    const { facts } = this.#team;
    const before = facts.root();
    this.#sink.records(
      from,
      decodeEach(this.#kernel, from, message.records, (bytes) => decodeRecord(bytes.slice())),
    );
    const buckets = this.#team.access.isReader(from) ? [] : message.buckets;
    this.#sink.buckets(decodeEach(this.#kernel, from, buckets, decodeBucketRecord));
    const wanted = message.wanted.flatMap((name) => facts.get(name) ?? []);
    if (wanted.length > 0) this.#sendDelta(from, wanted, []);
    const isProgress = !bytesEqual(before, facts.root());
    if (isProgress && !bytesEqual(message.root, facts.root())) this.begin(from);
  }

  #sendSummaries(to: MemberId, ranges: readonly number[], facts: readonly Fact[]): void {
    const summaries = facts.map((fact) => ({ name: fact.name, hash: factHash(fact) }));
    this.#kernel.send(to, 'quorum', { kind: 'gossip-briefs', ranges, facts: summaries });
  }

  #sendDelta(to: MemberId, facts: readonly Fact[], wanted: readonly FactName[]): void {
    const [records, buckets]: [Uint8Array[], Uint8Array[]] = [[], []];
    let left = DELTA_BYTES_MAX;
    if (facts.some(({ kind }) => kind === 'access')) sendAccessLog(this.#kernel, this.#team, to);
    for (const fact of facts.slice(0, RECORDS_IN_DELTA)) {
      if (fact.kind === 'access') continue;
      const bytes = encodeFact(fact);
      left -= bytes.length;
      if (left < 0) break;
      if (fact.kind === 'member') records.push(bytes);
      else buckets.push(bytes);
    }
    const root = this.#team.facts.root();
    this.#kernel.send(to, 'quorum', {
      kind: 'gossip-delta',
      root,
      records,
      buckets,
      wanted: wanted.slice(0, RECORDS_IN_DELTA),
    });
  }
}

function differsFrom(known: Fact | undefined, hash: Uint8Array | undefined): boolean {
  return known === undefined || hash === undefined || !bytesEqual(hash, factHash(known));
}
