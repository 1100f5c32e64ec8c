/**
 * Earlier versions of a key, asked over its replicas: each keeps what it saw replaced, so what one
 * never had another may hold. Versions are joined by their dots.
 *
 *     history  read the key ─► ask all replicas ─► join ─► without the current ones, newest first
 *     base     this device's history ─► is it the latest that siblings can have? ─no─► ask replicas
 */
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import { covers, difference, unionOf, withWrite } from '../causality/causal-context.ts';
import {
  allLatestCommon,
  baseOf,
  closestOf,
  latestCommon,
  roundsOf,
  type Base,
  type BasedRound,
  type Round,
} from '../causality/common-base.ts';
import { dotName, sameDot } from '../causality/dot.ts';
import { EMPTY_OBJECT } from '../causality/key-object.ts';
import { decodeSibling, encodeSibling, readContext, writeContext } from '../causality/object-codec.ts';
import { distinctWrites, isSameWrite, onePerWrite } from '../causality/replaced-writes.ts';
import type { StoredSibling } from '../causality/sibling.ts';
import { stoodUntil } from '../causality/standing.ts';
import { isExplained, unbrokenOf } from '../causality/unbroken.ts';
import { newestFirst } from '../causality/version-order.ts';
import type { Command, EarlierVersion, HistoryOutcome, Refusal } from '../kernel/commands.ts';
import type { Answer, Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { isOneEnough } from '../quorum/quorum-size.ts';
import { tokenOf } from '../replica/object-summary.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { HISTORY_REPLY_BYTES } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';
import type { GetCoordinator } from './get-coordinator.ts';
import type { Reading } from './get-request.ts';
import { tokenOfReading, readSibling } from './read-outcome.ts';
import { originOf } from '../write-id.ts';

interface Versions {
  readonly versions: readonly StoredSibling[];
  /** When each of them was replaced, wall ms: of this device alone. */
  readonly keptAt?: readonly number[];
  readonly isWhole: boolean;
}

type Answers = ReadonlyMap<MemberId, Versions>;

/** Whose base is looked for, and until when. */
interface Looked {
  readonly ref: KeyRef;
  readonly reading: Reading;
  readonly deadlineMs: number;
}

/** More versions of a key than that wait for people. */
const MERGED_IN_ROUNDS_MAX = 32;

interface Question {
  readonly ref: KeyRef;
  /** Those to ask besides this device. */
  readonly members: readonly MemberId[];
  /** Only the latest version that all of these cover; empty = all versions. */
  readonly seen: readonly CausalContext[];
  readonly withinMs: number;
  readonly isEnough: (answer: Versions) => boolean;
}

export class HistoryReader {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #gets: GetCoordinator;
  readonly #isLost: (ref: KeyRef) => boolean;

  /** @param isLost Is its record here known to be damaged, with nobody who could have another? */
  constructor(kernel: Kernel, team: TeamState, gets: GetCoordinator, isLost: (ref: KeyRef) => boolean) {
    this.#kernel = kernel;
    this.#team = team;
    this.#gets = gets;
    this.#isLost = isLost;
  }

  history(
    command: Extract<Command, { readonly kind: 'history' }>,
    respond: (outcome: HistoryOutcome | Refusal) => void,
  ): void {
    const settings = this.#team.buckets.settings(command.bucket);
    const ref = this.#team.keyRef(command.bucket, command.key);
    const timeoutMs = command.timeoutMs ?? this.#kernel.config.requestTimeoutMs;
    const deadlineMs = this.#kernel.now.nowMs + timeoutMs;
    const answer = (reading: Reading): void => {
      const {
        object: { context },
        away,
        needed,
        evidence,
      } = reading;
      if (context.upper.size === 0 && away.length > 0 && !isOneEnough(settings.w)) {
        respond({
          kind: 'unreachable',
          needed: Math.max(needed, evidence + 1),
          acks: evidence,
          durable: 0,
          silent: away,
        });
        return;
      }
      const members = this.#replicas(ref, reading);
      const withinMs = this.#leftMs(deadlineMs, timeoutMs / 2);
      this.#ask({ ref, members, seen: [], withinMs, isEnough: () => false }, (answers) => {
        // This device is among them if its disk does not say what it keeps.
        const silent = [this.#team.self, ...members].filter((member) => !answers.has(member));
        respond(present(this.#team, { ref, reading, answers, silent, withOlder: command.withOlder ?? false }));
      });
    };
    this.#gets.coordinate({
      ref,
      r: command.r ?? settings.r,
      sloppy: settings.sloppy,
      timeoutMs,
      acceptsStale: true,
      isThorough: false,
      acceptsMiss: true,
      respond: (reading) => {
        if (reading.kind === 'reading') answer(reading);
        else this.#withoutCurrent(ref, reading, command, respond);
      },
    });
  }

  /** A record that is lost for good may have earlier versions that are not. */
  #withoutCurrent(
    ref: KeyRef,
    refusal: Refusal,
    { withOlder = false }: Pick<Extract<Command, { readonly kind: 'history' }>, 'withOlder'>,
    respond: (outcome: HistoryOutcome | Refusal) => void,
  ): void {
    if (refusal.kind !== 'unreachable' || !this.#isLost(ref)) return respond(refusal);
    const reading: Reading = {
      kind: 'reading',
      object: EMPTY_OBJECT,
      hidden: [],
      replies: [],
      needed: refusal.needed,
      evidence: 0,
      away: [],
    };
    this.#own(ref, [], (own) => {
      if (own === undefined || own.versions.length === 0) respond(refusal);
      else
        respond(
          present(this.#team, { ref, reading, answers: new Map([[this.#team.self, own]]), silent: [], withOlder }),
        );
    });
  }

  /**
   * The latest retained version that all siblings of a reading come from.
   * @param deadlineMs Monotonic; the answer comes by then, whoever is silent.
   */
  base(ref: KeyRef, reading: Reading, deadlineMs: number, done: (base: Base | undefined) => void): void {
    // A late retry of what was replaced shows nowhere, and knows less than those that replaced it.
    const siblings = distinctWrites(reading.object.siblings);
    // A writer without any context has no common ancestor with others.
    if (siblings.length < 2 || siblings.some(({ seen }) => seen.upper.size === 0)) {
      done(undefined);
      return;
    }
    this.#baseOf({ ref, reading, deadlineMs }, siblings, (base) => {
      const rounds = base?.isOld === true && siblings.length <= MERGED_IN_ROUNDS_MAX ? roundsOf(siblings) : [];
      if (base === undefined || rounds.length < 2) done(base);
      else
        this.#basesOf({ ref, reading, deadlineMs }, rounds, [], (found) =>
          done({ ...base, ...(found && { rounds: found }) }),
        );
    });
  }

  /** `undefined`: one of them has none, or an old one. */
  #basesOf(
    looked: Looked,
    [round, ...others]: readonly Round[],
    found: readonly BasedRound[],
    done: (found: readonly BasedRound[] | undefined) => void,
  ): void {
    if (round === undefined) return done(found);
    this.#baseOf(looked, round, (base) => {
      if (base === undefined || base.isOld) done(undefined);
      else this.#basesOf(looked, others, [...found, { of: round.map(({ dot }) => dot), base: base.version }], done);
    });
  }

  #baseOf({ ref, reading, deadlineMs }: Looked, siblings: Round, done: (base: Base | undefined) => void): void {
    const contexts = siblings.map(({ seen }) => seen);
    const found = (versions: readonly StoredSibling[]): void => done(baseOf(contexts, versions));
    const merge = mergeOfAllCommon(siblings, reading.object.siblings);
    if (merge !== undefined) {
      done({ version: merge, isOld: false });
      return;
    }
    const isEnough = ({ versions }: Pick<Versions, 'versions'>): boolean => baseOf(contexts, versions)?.isOld === false;
    const question = {
      ref,
      seen: contexts,
      isEnough,
      withinMs: this.#leftMs(deadlineMs, this.#kernel.config.hedgeAfterMs),
    };
    this.#ask({ ...question, members: [] }, (own) => {
      const local = [...own.values()].flatMap(({ versions }) => versions);
      const members = this.#replicas(ref, reading);
      if (members.length === 0 || isEnough({ versions: local })) {
        found(local);
        return;
      }
      const withinMs = this.#leftMs(deadlineMs, this.#kernel.config.hedgeAfterMs);
      this.#ask({ ...question, members, withinMs }, (answers) => {
        found([...answers.values()].flatMap(({ versions }) => versions));
      });
    });
  }

  /** Our part of another member's question. */
  answer(message: MessageOf<'history'>, say: Answer): void {
    const ref = this.#team.keyRef(message.bucket, message.key);
    const seen = message.seen.map(decodeContext);
    this.#own(ref, seen, (answer) => {
      const { versions, isWhole } = answer ?? { versions: [], isWhole: false };
      say({ kind: 'history-reply', id: message.id, versions: versions.map(encodeSibling), isWhole });
    });
  }

  #own(ref: KeyRef, seen: readonly CausalContext[], done: (answer: Versions | undefined) => void): void {
    this.#kernel.query({ kind: 'history', ref, bytesMax: HISTORY_REPLY_BYTES }, (answer) => {
      if (answer?.kind !== 'history') {
        done(undefined);
        return;
      }
      const versions = answer.versions.map(decodeSibling);
      if (seen.length === 0) return done({ versions, keptAt: answer.keptAt, isWhole: answer.isWhole });
      done({ versions: allLatestCommon(seen, versions), isWhole: answer.isWhole });
    });
  }

  #ask({ ref, members, seen, withinMs, isEnough }: Question, done: (answers: Answers) => void): void {
    const answers = new Map<MemberId, Versions>();
    const waiting = new Set<MemberId>([this.#team.self, ...members]);
    const requestIds: number[] = [];
    const finish = (): void => {
      waiting.clear();
      this.#kernel.timers.cancel(timer);
      for (const id of requestIds) this.#kernel.forget(id);
      done(answers);
    };
    const timer = this.#kernel.after(withinMs, finish);
    const settle = (member: MemberId, answer: Versions | undefined): void => {
      if (!waiting.delete(member)) return;
      if (answer !== undefined) answers.set(member, answer);
      if (waiting.size === 0 || (answer !== undefined && isEnough(answer))) finish();
    };
    const question = { kind: 'history', bucket: ref.bucket, key: ref.key, seen: seen.map(encodeContext) } as const;
    for (const member of members) {
      const lane = seen.length > 0 ? 'quorum' : 'bulk';
      const id = this.#kernel.request(member, lane, question, (reply) => {
        settle(
          member,
          reply?.kind === 'history-reply'
            ? { versions: reply.versions.map(decodeSibling), isWhole: reply.isWhole }
            : undefined,
        );
      });
      requestIds.push(id);
    }
    this.#own(ref, seen, (answer) => settle(this.#team.self, answer));
  }

  /** Other members that are to keep the key or answered for it; one that is away is silent at once. */
  #replicas(ref: KeyRef, reading: Reading): readonly MemberId[] {
    const { n } = this.#team.buckets.settings(ref.bucket);
    const { primaries } = this.#team.placement.preferenceList(ref.partition, n);
    const repliers = reading.replies.map(({ member }) => member);
    const all = new Set([...repliers, ...primaries]);
    all.delete(this.#team.self);
    return [...all];
  }

  #leftMs(deadlineMs: number, atMostMs: number): number {
    return Math.max(0, Math.min(atMostMs, deadlineMs - this.#kernel.now.nowMs));
  }
}

interface Found {
  readonly ref: KeyRef;
  readonly reading: Reading;
  readonly answers: Answers;
  readonly silent: readonly MemberId[];
  readonly withOlder: boolean;
}

function present(team: TeamState, { ref, reading, answers, silent, withOlder }: Found): HistoryOutcome {
  const { siblings } = reading.object;
  const isCurrent = (version: StoredSibling): boolean =>
    siblings.some(
      (sibling) => sameDot(sibling.dot, version.dot) || (version.writeId !== '' && isSameWrite(sibling, version)),
    );
  const byDot = new Map(reading.hidden.map((sibling) => [dotName(sibling.dot), sibling]));
  for (const { versions } of answers.values()) {
    for (const version of withOlder ? versions : shown(team, ref, reading, versions))
      byDot.set(dotName(version.dot), version);
  }
  const earlier = newestFirst([...byDot.values()].filter((version) => !isCurrent(version)));
  const own = answers.get(team.self);
  const replacedAt = new Map(own?.versions.map(({ dot }, index) => [dotName(dot), own.keptAt?.[index]]));
  const all = [...byDot.values()];
  const chain = onePerWrite(earlier);
  const versions = chain.map((version, index): EarlierVersion => {
    const until = stoodUntil(
      version,
      [...siblings, ...chain.slice(0, index)],
      all,
      replacedAt.get(dotName(version.dot)),
    );
    return { ...readSibling(version), ...(until !== undefined && { until }) };
  });
  const merge = mergeOf(
    team,
    ref,
    siblings,
    [...answers.values()].flatMap(({ versions }) => versions),
  );
  return {
    kind: 'history',
    context: tokenOfReading(team, ref, reading),
    versions,
    unbroken: onePerWrite(unbrokenOf(siblings, earlier, all)).length,
    replies: reading.replies.map(({ member, role }) => ({ member, role })),
    silent,
    isWhole: [...answers.values()].every(({ isWhole }) => isWhole),
    ...(reading.away.length > 0 && { away: reading.away }),
    ...(merge && { merge }),
  };
}

/** The latest that a merge had seen are what it was made of. */
function mergeOf(
  team: TeamState,
  ref: KeyRef,
  [only, ...others]: readonly StoredSibling[],
  versions: readonly StoredSibling[],
): HistoryOutcome['merge'] {
  if (only === undefined || others.length > 0 || originOf(only.writeId) !== 'merged') return undefined;
  const seen = versions.filter(({ dot }) => covers(only.seen, dot));
  const latest = new Map(
    seen
      .filter(({ dot }) => !seen.some((other) => covers(other.seen, dot)))
      .map((version) => [dotName(version.dot), version]),
  );
  const merged = onePerWrite([...latest.values()]);
  const base = baseOf(
    merged.map((version) => version.seen),
    versions,
  );
  if (merged.length < 2 || base === undefined || !isExplained(only, versions)) return undefined;
  const context = tokenOf(team, ref, {
    context: unionOf(merged.map(({ seen, dot }) => withWrite(seen, dot))),
    siblings: merged,
  });
  return {
    versions: merged.map(readSibling),
    base: readSibling(base.version),
    context,
    ...(base.isOld && { isBaseOld: true }),
  };
}

/**
 * Of several latest versions in common none is the base: what members made of them by themselves is. One side may
 * have gone on from the conflict while the other merged it. Not where somebody takes that merge apart: a version
 * that is back beside it would look like one that undid the edits of the others.
 */
function mergeOfAllCommon(siblings: Round, read: readonly StoredSibling[]): StoredSibling | undefined {
  if (siblings.some(({ writeId }) => originOf(writeId) === 'apart')) return undefined;
  const isCommon = (seen: CausalContext): boolean =>
    siblings.every((other) => difference(seen, other.seen).upper.size === 0);
  const merge = siblings.find(({ writeId, seen }) => originOf(writeId) === 'merged' && isCommon(seen));
  return merge && closestOf(siblings).length === siblings.length
    ? read.find(({ dot }) => sameDot(dot, merge.dot))
    : undefined;
}

/**
 * What programs are listed: as many versions as the bucket says, and the base of a conflict. Where windows save
 * each second these are of some seconds, so in such buckets, and for people, landmarks are listed too.
 * @param versions Of one replica, newest first.
 */
function shown(
  team: TeamState,
  ref: KeyRef,
  reading: Reading,
  versions: readonly StoredSibling[],
): readonly StoredSibling[] {
  const { historyVersions, merging } = team.buckets.settings(ref.bucket);
  if (merging === 'auto') return versions;
  const newest = versions.slice(0, historyVersions);
  const { siblings } = reading.object;
  const base =
    siblings.length < 2
      ? undefined
      : latestCommon(
          siblings.map(({ seen }) => seen),
          versions,
        );
  return base === undefined ? newest : [...newest, base];
}

function encodeContext(context: CausalContext): Uint8Array {
  const writer = new ByteWriter();
  writeContext(writer, context);
  return writer.finish();
}

/** @throws MalformedError */
function decodeContext(bytes: Uint8Array): CausalContext {
  const reader = new ByteReader(bytes);
  const context = readContext(reader);
  reader.end();
  return context;
}
