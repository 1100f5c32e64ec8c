/**
 * Admission and removal. A member is admitted by the signature of an existing member, in a chain back to the founder,
 * who is bound to the team id. Any other member's signature removes it. Unsigned gossip has no effect.
 *
 *     team id ── founder ──signs──► Ada ──signs──► Ben ──signs──► Ada is removed
 *
 * A removal is valid even if its signer was removed too. Otherwise the result would depend on the order of removals,
 * and two members that remove each other during a partition could never be reconciled. Instead both are removed
 * everywhere, and a remaining member can invite either back.
 *
 * An admission is void if its signer made it after being removed, or if it was unknown at the time of that removal: see
 * `outlivesRemoval`.
 */
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Signer } from '../ports.ts';
import type { Admission, KnownAdmissions, MemberId, MemberRecord, Removal, Team } from '../types.ts';
import { isKnownAdmission, isPathAvoiding, writeKnown } from './known-admissions.ts';
import type { UnsignedRecord } from './member-record.ts';
import { recordBody } from './member-record.ts';

/** @param at Wall ms. */
export function admitMember(team: Team, signer: Signer, member: MemberId, at: number): Admission {
  return { by: signer.member, at, signature: signer.sign(admissionBody(team, member, at)) };
}

/** @param at Wall ms. Must not precede any admission by `member` that should remain valid. */
export function removeMember(
  team: Team,
  signer: Signer,
  member: MemberId,
  at: number,
  known?: KnownAdmissions,
): Removal {
  const signature = signer.sign(removalBody(team, member, at, known));
  return { by: signer.member, at, signature, ...(known && { known }) };
}

export function signRecord(record: UnsignedRecord, signer: Signer): MemberRecord {
  const body = { ...record, said: record.status };
  return { ...body, signature: signer.sign(recordBody(body)), removal: undefined };
}

/** Whether `admission.by` signed this admission. Does not check that the signer is a member. */
export function isSignedIn(team: Team, member: MemberId, admission: Admission, signer: Signer): boolean {
  return signer.verify(admission.by, admissionBody(team, member, admission.at), admission.signature);
}

/** Whether the record is signed by its member, and its admission and any removal by known members. */
export function isAuthentic(
  team: Team,
  record: MemberRecord,
  isKnown: (member: MemberId) => boolean,
  signer: Signer,
): boolean {
  const { admission, member, removal } = record;
  const isFounding = member === team.founder && admission.by === member;
  const mayAdmit = isFounding || (admission.by !== member && isKnown(admission.by));
  return (
    mayAdmit &&
    isSignedIn(team, member, admission, signer) &&
    signer.verify(member, recordBody(record), record.signature) &&
    (removal === undefined || isRemoval(team, member, removal, isKnown, signer))
  );
}

/**
 * Whether an admission stays valid after its signer's removal. It must be dated no later than the removal. A device
 * thief can backdate, so if the removal lists the known admissions, only those stay valid.
 */
export function outlivesRemoval(member: MemberId, admission: Admission, removal: Removal | undefined): boolean {
  if (removal === undefined) return true;
  return admission.at <= removal.at && (removal.known === undefined || isKnownAdmission(removal.known, member));
}

/** Validates a removal. A member cannot remove itself; it leaves instead. */
function isRemoval(
  team: Team,
  member: MemberId,
  removal: Removal,
  isKnown: (member: MemberId) => boolean,
  signer: Signer,
): boolean {
  const { by, at, known, signature } = removal;
  if (by === member || !isKnown(by) || !signer.verify(by, removalBody(team, member, at, known), signature))
    return false;
  const ends = { signer: by, founder: team.founder, removed: member };
  return (
    known === undefined || isPathAvoiding(known, ends, (who, admission) => isSignedIn(team, who, admission, signer))
  );
}

function admissionBody(team: Team, member: MemberId, at: number): Uint8Array {
  return new ByteWriter().text('ringleaf-admission-1').text(team.id).text(member).f64(at).finish();
}

function removalBody(team: Team, member: MemberId, at: number, known: KnownAdmissions | undefined): Uint8Array {
  const writer = new ByteWriter()
    .text(known === undefined ? 'ringleaf-removal-1' : 'ringleaf-removal-2')
    .text(team.id)
    .text(member)
    .f64(at);
  return (known === undefined ? writer : writeKnown(writer, known)).finish();
}
