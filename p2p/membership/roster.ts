/**
 * The verified and merged member records, from which the ring is derived. Each record's `status` is computed here from
 * the whole set, and from the access log once access is on.
 */
import { AccessLog } from '../access/access-log.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { compareText } from '../bytes/text-order.ts';
import type { Signer } from '../ports.ts';
import type { MemberId, MemberRecord, MemberStatus, Team } from '../types.ts';
import { isAuthentic, outlivesRemoval, removeMember } from './admission.ts';
import { knownAdmissions } from './known-admissions.ts';
import { decodeRecord, encodeMemberRecord, mergeRecords, RECORD_BYTES_MAX, subsumes } from './member-record.ts';

/** The product targets 50 members; this limit only keeps a hostile peer from exhausting memory. */
export const MEMBERS_MAX = 20_000;
/** Records in one set of credentials: a chain of admissions is short. */
const CREDENTIALS_MAX = 64;
/** Leaves room for the rest of a hello, which has at most 64 KiB. */
const WITH_LOG_BYTES_MAX = 60 * 1_024;
/** Space for a record's signature and removal, including the known admissions. */
const STATEMENTS_BYTES_MAX = 8 * 1_024;

export class Roster {
  readonly team: Team;
  readonly access: AccessLog;
  readonly #signer: Signer;
  /** Incremented whenever a record changes. */
  revision = 0;
  /** Called for each changed record, to keep the fact tree up to date. */
  onChange: (before: MemberRecord | undefined, after: MemberRecord) => void = () => undefined;
  readonly #records: Map<MemberId, MemberRecord>;

  /** @param records Records that are already verified. */
  constructor(team: Team, signer: Signer, records = new Map<MemberId, MemberRecord>()) {
    this.team = team;
    this.#signer = signer;
    this.#records = records;
    this.access = new AccessLog(team.id, signer, {
      seniority: (a, b) => this.seniority(a, b),
      isMember: (member) => this.isMember(member),
    });
  }

  get size(): number {
    return this.#records.size;
  }

  get(member: MemberId): MemberRecord | undefined {
    return this.#records.get(member);
  }

  all(): readonly MemberRecord[] {
    return [...this.#records.values()];
  }

  /** Iterates over the records without copying. */
  records(): Iterable<MemberRecord> {
    return this.#records.values();
  }

  /** The active members. */
  members(): readonly MemberId[] {
    const members: MemberId[] = [];
    for (const { member, status } of this.records()) if (isActive(status)) members.push(member);
    return members;
  }

  /** Whether the member is active, and so may connect. */
  isMember(member: MemberId): boolean {
    return isActive(this.#records.get(member)?.status);
  }

  /** Merges the authentic records, which may be in any order. Returns the records that changed. */
  offer(records: readonly MemberRecord[]): readonly MemberRecord[] {
    const changed = new Set<MemberId>();
    let waiting = records.filter((record) => this.#isUpdate(record)).flatMap(inParts);
    for (;;) {
      const accepted = waiting.filter((record) => this.#accept(record));
      if (accepted.length === 0) break;
      for (const { member } of accepted) changed.add(member);
      waiting = waiting.filter((record) => !accepted.includes(record));
    }
    return changed.size > 0 ? this.recomputeStatuses(changed) : [];
  }

  /**
   * Recomputes every status from the whole set, so that arrival order does not matter. Call after the access log has
   * changed. Returns the records that changed.
   */
  recomputeStatuses(changed = new Set<MemberId>()): readonly MemberRecord[] {
    const records = this.all();
    // Without any removal, no admission can be void.
    const isAnyRemoved = records.some(({ removal }) => removal !== undefined);
    this.access.resolve();
    for (const record of records) {
      const isExcluded = this.access.isOn
        ? this.access.excludes(record.member)
        : isAnyRemoved && (record.removal !== undefined || !this.#isAdmitted(record));
      const status = isExcluded ? 'removed' : record.said;
      if (status === record.status) continue;
      this.#set(record, { ...record, status });
      changed.add(record.member);
    }
    return [...changed].flatMap((member) => this.#records.get(member) ?? []);
  }

  /**
   * Orders members by their admission, the founder first. An admission counts as no earlier than its signer's, so nobody
   * gains seniority by backdating.
   */
  seniority(a: MemberId, b: MemberId): number {
    const [first, second] = [this.#admittedAt(a), this.#admittedAt(b)];
    return first.at === second.at ? first.depth - second.depth || compareText(a, b) : first.at < second.at ? -1 : 1;
  }

  /** `at` is infinite if the member's admissions do not lead to the founder. */
  #admittedAt(member: MemberId): { readonly at: number; readonly depth: number } {
    let at = Number.NEGATIVE_INFINITY;
    let next = member;
    for (let depth = 0; depth < CREDENTIALS_MAX; depth += 1) {
      if (next === this.team.founder) return { at, depth };
      const admission = this.#records.get(next)?.admission;
      if (admission === undefined) break;
      at = Math.max(at, admission.at);
      next = admission.by;
    }
    return { at: Number.POSITIVE_INFINITY, depth: 0 };
  }

  /**
   * Signs the removal of another member; it takes effect once passed to `offer`. Returns `undefined` if the member is
   * already removed, unless this removal can add known admissions that the existing one lacks.
   * @param wallMs The current time. The removal is dated no earlier than the member's known admissions, and lists them,
   * so that they stay valid.
   */
  removal(member: MemberId, wallMs: number): MemberRecord | undefined {
    const record = this.#records.get(member);
    if (record === undefined) return undefined;
    const known = knownAdmissions(this.#records, this.team.founder, this.#signer.member, member);
    if (record.removal !== undefined && (known === undefined || record.removal.known !== undefined)) return undefined;
    const signed = this.all()
      .filter(({ admission }) => admission.by === member)
      .map(({ admission }) => admission.at);
    const at = signed.reduce((latest, next) => Math.max(latest, next), wallMs);
    return { ...record, removal: removeMember(this.team, this.#signer, member, at, known), status: 'removed' };
  }

  /** A member's record and its chain of admissions, for a peer that does not know the member yet. */
  credentials(member: MemberId): Uint8Array {
    const chain: MemberRecord[] = [];
    let record = this.#records.get(member);
    while (record !== undefined && !chain.includes(record) && chain.length < CREDENTIALS_MAX) {
      chain.push(record);
      record = this.#records.get(record.admission.by);
    }
    // Strip removals: verifying them needs the remover's chain, which gossip delivers later.
    return this.withLog(chain.map((one) => ({ ...one, removal: undefined })));
  }

  /**
   * Encodes records for a hello, followed by the access log if it fits. A peer thus hears of a change of access before
   * any other message.
   */
  withLog(records: readonly MemberRecord[]): Uint8Array {
    const [encoded, log] = [encodeRecords(records), this.access.encode()];
    return encoded.length + log.length > WITH_LOG_BYTES_MAX ? encoded : new ByteWriter().raw(encoded).raw(log).finish();
  }

  /** The records that prove a member's removal to it. Empty if it was not removed. */
  verdict(member: MemberId): readonly MemberRecord[] {
    if (this.#records.get(member)?.status !== 'removed') return [];
    const shown = new Set<MemberId>([member]);
    for (const next of shown) {
      const record = this.#records.get(next);
      if (record !== undefined && shown.size < CREDENTIALS_MAX)
        shown.add(record.admission.by).add(record.removal?.by ?? next);
    }
    return [...shown].slice(0, CREDENTIALS_MAX).flatMap((next) => this.#records.get(next) ?? []);
  }

  #isUpdate(record: MemberRecord): boolean {
    const known = this.#records.get(record.member);
    return known === undefined ? this.#records.size < MEMBERS_MAX : !subsumes(known, record);
  }

  /** Rechecks that the record is new, since a batch may contain several for one member. */
  #accept(record: MemberRecord): boolean {
    if (!this.#isUpdate(record)) return false;
    const isKnown = (member: MemberId): boolean => this.#records.has(member);
    if (!isAuthentic(this.team, record, isKnown, this.#signer)) return false;
    const known = this.#records.get(record.member);
    this.#set(known, known === undefined ? record : mergeRecords(known, record));
    return true;
  }

  #set(before: MemberRecord | undefined, after: MemberRecord): void {
    this.#records.set(after.member, after);
    this.revision += 1;
    this.onChange(before, after);
  }

  /** Whether every admission on the path to the founder survives any removal of its signer. */
  #isAdmitted(record: MemberRecord): boolean {
    const passed = new Set<MemberId>();
    for (let at: MemberRecord | undefined = record; at !== undefined && !passed.has(at.member);) {
      passed.add(at.member);
      const admitter: MemberRecord | undefined = this.#records.get(at.admission.by);
      if (!outlivesRemoval(at.member, at.admission, admitter?.removal) && admitter !== at) return false;
      at = admitter;
    }
    return true;
  }
}

/**
 * Splits off the removal, so that the member's own statement can be verified first. Verifying both together would be
 * circular if the founder was removed by a member that it admitted.
 */
function inParts(record: MemberRecord): readonly MemberRecord[] {
  return record.removal === undefined ? [record] : [{ ...record, removal: undefined, status: record.said }, record];
}

export function isActive(status: MemberStatus | undefined): boolean {
  return status === 'joining' || status === 'up' || status === 'leaving';
}

export function encodeRecords(records: readonly MemberRecord[]): Uint8Array {
  const writer = new ByteWriter().varint(records.length);
  for (const record of records) writer.bytes(encodeMemberRecord(record));
  return writer.finish();
}

/** Decodes the result of `withLog`. @throws MalformedError */
export function decodeWithLog(bytes: Uint8Array): {
  readonly records: readonly MemberRecord[];
  readonly log: Uint8Array;
} {
  const reader = new ByteReader(bytes);
  const records = readParts(reader, CREDENTIALS_MAX).map(decodeRecord);
  return { records, log: reader.raw(reader.left) };
}

/**
 * Decodes a whole team's records, skipping malformed ones.
 * @throws MalformedError if the list itself is malformed.
 */
export function decodeTeamRecords(bytes: Uint8Array): readonly MemberRecord[] {
  const reader = new ByteReader(bytes);
  const parts = readParts(reader, MEMBERS_MAX);
  reader.end();
  return parts.flatMap((part) => {
    try {
      return [decodeRecord(part)];
    } catch (error) {
      if (error instanceof MalformedError) return [];
      throw error;
    }
  });
}

function readParts(reader: ByteReader, partsMax: number): readonly Uint8Array[] {
  const parts: Uint8Array[] = [];
  for (let left = reader.varint(partsMax); left > 0; left -= 1)
    parts.push(reader.bytes(RECORD_BYTES_MAX + STATEMENTS_BYTES_MAX));
  return parts;
}
