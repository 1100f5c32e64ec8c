/** Helpers for roster properties: member records with hashes as signatures, and rosters built from them. */
import { createHash } from 'node:crypto';
import { admitMember, removeMember, signRecord } from '../../p2p/membership/admission.ts';
import { knownAdmissions } from '../../p2p/membership/known-admissions.ts';
import type { UnsignedRecord } from '../../p2p/membership/member-record.ts';
import { Roster } from '../../p2p/membership/roster.ts';
import { foundTeam } from '../../p2p/membership/team.ts';
import type { Signer } from '../../p2p/ports.ts';
import type { KnownAdmissions, MemberRecord, OwnStatus } from '../../p2p/types.ts';

export const NAMES = ['founder', 'ada', 'ben', 'cleo', 'dan'];

/** A signature is a hash keyed by the member's name, which is enough to detect a wrong signer. */
export function signerOf(member: string): Signer {
  const sign = (by: string, body: Uint8Array): Uint8Array =>
    new Uint8Array(createHash('sha256').update(`${by}'s secret`).update(body).digest());
  return {
    member,
    sign: (body) => sign(member, body),
    verify: (by, body, signature) => Buffer.compare(sign(by, body), signature) === 0,
  };
}

export const team = foundTeam({ name: 'team', partitions: 8, founder: 'founder', nonce: new Uint8Array(16) });

/** Each member is admitted by an earlier one, so all chains lead to the founder. */
export function recordOf(index: number, incarnation: number, status: OwnStatus, name = 'n'): MemberRecord {
  const member = NAMES[index] ?? '';
  const by = NAMES[Math.max(0, index - (index % 2) - 1)] ?? '';
  const admission = admitMember(team, signerOf(by), member, 7);
  const record: UnsignedRecord = {
    member,
    incarnation,
    status,
    name,
    machine: member,
    zone: undefined,
    weight: 1,
    addresses: [],
    admission,
  };
  return signRecord(record, signerOf(member));
}

export function removed(record: MemberRecord, by: string, at = 8, known?: KnownAdmissions): MemberRecord {
  return { ...record, status: 'removed', removal: removeMember(team, signerOf(by), record.member, at, known) };
}

/** The known admissions for a removal of `member` by `by`. `letIn` lists the members that `member` admitted. */
export function knownTo(by: string, member: string, letIn: readonly string[]): KnownAdmissions | undefined {
  const own = [0, 1, 2, 3, 4].map((index) => recordOf(index, 1, 'up'));
  const admitted = letIn.map((name) =>
    resigned({ ...recordOf(1, 1, 'up'), member: name, admission: admitMember(team, signerOf(member), name, 7) }),
  );
  return knownAdmissions(
    new Map(
      [...own.filter(({ admission }) => admission.by !== member), ...admitted].map((record) => [record.member, record]),
    ),
    'founder',
    by,
    member,
  );
}

/** Signs a record again after a test has modified it. */
export function resigned(record: MemberRecord, by = record.member): MemberRecord {
  return signRecord({ ...record, status: record.said }, signerOf(by));
}

/** A record for any name, admitted by `by`. */
export function letIn(member: string, by: string, at: number, incarnation = 1): MemberRecord {
  return resigned({
    ...recordOf(1, incarnation, 'up'),
    member,
    machine: member,
    admission: admitMember(team, signerOf(by), member, at),
  });
}

export function stateOf(roster: Roster): ReadonlyMap<string, MemberRecord> {
  return new Map(roster.all().map((record) => [record.member, record]));
}

/** Offers records in batches, and repeats as gossip would, until no more records are accepted. */
export function learn(records: readonly MemberRecord[], batch: number): Roster {
  const roster = new Roster(team, signerOf('ada'));
  const round = (): number => {
    let news = 0;
    for (let at = 0; at < records.length; at += batch) news += roster.offer(records.slice(at, at + batch)).length;
    return news;
  };
  while (round() > 0);
  return roster;
}

/** @returns The records that the removal changed. */
export function remove(roster: Roster, member: string, wallMs: number): readonly MemberRecord[] {
  const removal = roster.removal(member, wallMs);
  return removal === undefined ? [] : roster.offer([removal]);
}
