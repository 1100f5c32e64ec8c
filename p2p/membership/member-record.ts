/**
 * Member records and their merge. A record has two parts: the member's own signed statement, and an optional removal
 * signed by another member.
 *
 * Statements are ordered by (incarnation, said, signature). A removal with known admissions outranks one without;
 * otherwise the later wins. Merge takes the maximum of each part independently:
 *
 *     { up, 7 } ∨ { up, 3, removed by Ben } = { up, 7, removed by Ben }
 *
 * Merge is thus commutative, associative and idempotent, no incarnation undoes a removal, and members that saw the same
 * records converge (Shapiro et al., "Conflict-free Replicated Data Types", 2011, section 2; incarnations as in SWIM,
 * Das et al., 2002, section 4.2).
 */
import {
  ADDRESS_BYTES_MAX,
  INCARNATION_MAX,
  MACHINE_BYTES_MAX,
  MEMBER_BYTES_MAX,
  MEMBER_NAME_BYTES_MAX,
  PERSON_BYTES_MAX,
  RECORD_ADDRESSES_MAX,
  SIGNATURE_BYTES_MAX,
  WEIGHT_MAX,
  ZONE_BYTES_MAX,
} from '../bounds.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { compareBytes } from '../bytes/bytes.ts';
import { compareText } from '../bytes/text-order.ts';
import type { MemberRecord, OwnStatus, Removal } from '../types.ts';
import { readKnown, writeKnown } from './known-admissions.ts';
import { isPersonName } from './person-name.ts';
import { readStatement, writeStatement } from './statement.ts';

/** In lifecycle order. */
const STATUSES: readonly OwnStatus[] = ['joining', 'up', 'leaving', 'left'];

/** Tags for the removal that follows a record's signature. */
const REMOVAL_FORMS = { none: 0, dated: 1, known: 2 } as const;

const SEED_MAX = 0xffff;
export const RECORD_BYTES_MAX = 24 * 1024;

/** A record before its member signs it. */
export type UnsignedRecord = Omit<MemberRecord, 'signature' | 'said' | 'removal' | 'status'> & {
  readonly status: OwnStatus;
};

/**
 * Whether the member leaves or has left from outside the ring. A leaving member is in the ring unless
 * its weight is 0, so a member that leaves before its join has ended declares that weight.
 */
export function isEarlyLeave({ said, weight }: MemberRecord): boolean {
  return (said === 'leaving' || said === 'left') && weight === 0;
}

/** The least upper bound of two records. */
export function mergeRecords(a: MemberRecord, b: MemberRecord): MemberRecord {
  const own = compareDeclarations(a, b) >= 0 ? a : b;
  const removal = winningRemoval(a.removal, b.removal);
  return own.removal === removal ? own : { ...own, removal, status: removal === undefined ? own.said : 'removed' };
}

/** Whether merging `offered` into `known` would change nothing. */
export function subsumes(known: MemberRecord, offered: MemberRecord): boolean {
  return compareDeclarations(known, offered) >= 0 && winningRemoval(known.removal, offered.removal) === known.removal;
}

function compareDeclarations(a: MemberRecord, b: MemberRecord): number {
  return (
    a.incarnation - b.incarnation ||
    STATUSES.indexOf(a.said) - STATUSES.indexOf(b.said) ||
    compareBytes(a.signature, b.signature)
  );
}

/** A removal with known admissions wins, because its signer is proven independent of the removed member. */
function winningRemoval(a: Removal | undefined, b: Removal | undefined): Removal | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  const order =
    Number(a.known !== undefined) - Number(b.known !== undefined) ||
    a.at - b.at ||
    compareText(a.by, b.by) ||
    compareBytes(a.signature, b.signature);
  return order >= 0 ? a : b;
}

/**
 * The bytes that the member signs.
 * @throws RangeError if a field exceeds the limit that decoders accept.
 */
export function recordBody(record: Omit<MemberRecord, 'signature' | 'removal' | 'status'>): Uint8Array {
  const writer = new ByteWriter()
    .text('ringleaf-member-1')
    .text(record.member, MEMBER_BYTES_MAX)
    .varint(record.incarnation, INCARNATION_MAX)
    .u8(STATUSES.indexOf(record.said))
    .text(record.name, MEMBER_NAME_BYTES_MAX)
    .text(record.machine, MACHINE_BYTES_MAX)
    .text(record.zone ?? '', ZONE_BYTES_MAX)
    .f64(weightOf(record))
    .varint(record.seed ?? 0, SEED_MAX)
    .varint(record.addresses.length, RECORD_ADDRESSES_MAX);
  for (const address of record.addresses) writer.text(address, ADDRESS_BYTES_MAX);
  writeStatement(writer, record.admission);
  // Optional and last, so that records without a user name keep their original encoding.
  if (record.person !== undefined) writer.text(personOf(record.person), PERSON_BYTES_MAX);
  // Further fields follow the user name, which is then empty if there is none.
  else if (record.unknownFields !== undefined) writer.text('');
  return (record.unknownFields === undefined ? writer : writer.raw(record.unknownFields)).finish();
}

function personOf(person: string): string {
  if (isPersonName(person)) return person;
  throw new RangeError('invalid person name');
}

function weightOf({ weight }: Pick<MemberRecord, 'weight'>): number {
  if (isWeight(weight)) return weight;
  throw new RangeError(`not a weight up to ${WEIGHT_MAX}: ${weight}`);
}

function isWeight(weight: number): boolean {
  return weight >= 0 && weight <= WEIGHT_MAX;
}

export function encodeMemberRecord(record: MemberRecord): Uint8Array {
  const writer = new ByteWriter().bytes(recordBody(record)).bytes(record.signature, SIGNATURE_BYTES_MAX);
  return writeRemoval(writer, record.removal).finish();
}

/** Checks form, not signatures. @throws MalformedError */
export function decodeRecord(bytes: Uint8Array): MemberRecord {
  const outer = new ByteReader(bytes);
  const reader = new ByteReader(outer.bytes(RECORD_BYTES_MAX));
  const signature = outer.bytes(SIGNATURE_BYTES_MAX).slice();
  const removal = readRemoval(outer);
  outer.end();
  if (reader.text(32) !== 'ringleaf-member-1') throw new MalformedError('not a member record');
  const member = reader.text(MEMBER_BYTES_MAX);
  const incarnation = reader.varint(INCARNATION_MAX);
  const said = STATUSES[reader.u8()];
  if (said === undefined) throw new MalformedError('unknown member status');
  const name = reader.text(MEMBER_NAME_BYTES_MAX);
  const machine = reader.text(MACHINE_BYTES_MAX);
  const zone = reader.text(ZONE_BYTES_MAX) || undefined;
  const weight = reader.f64();
  if (!isWeight(weight)) throw new MalformedError('a weight is out of range');
  const seed = reader.varint(SEED_MAX);
  const addresses: string[] = [];
  for (let left = reader.varint(RECORD_ADDRESSES_MAX); left > 0; left -= 1)
    addresses.push(reader.text(ADDRESS_BYTES_MAX));
  const admission = readStatement(reader);
  const appended = readAppended(reader);
  const status = removal === undefined ? said : 'removed';
  const optional = { ...appended, ...(seed > 0 && { seed }) };
  return {
    member,
    incarnation,
    status,
    said,
    name,
    machine,
    zone,
    weight,
    ...optional,
    addresses,
    admission,
    signature,
    removal,
  };
}

function readAppended(reader: ByteReader): Pick<MemberRecord, 'person' | 'unknownFields'> {
  if (reader.left === 0) return {};
  const person = reader.text(PERSON_BYTES_MAX);
  const unknown = reader.left > 0 && { unknownFields: reader.raw(reader.left).slice() };
  if (person === '' && unknown) return unknown;
  if (!isPersonName(person)) throw new MalformedError('invalid person name');
  return { person, ...unknown };
}

function writeRemoval(writer: ByteWriter, removal: Removal | undefined): ByteWriter {
  if (removal === undefined) return writer.u8(REMOVAL_FORMS.none);
  if (removal.known === undefined) return writeStatement(writer.u8(REMOVAL_FORMS.dated), removal);
  return writeKnown(writeStatement(writer.u8(REMOVAL_FORMS.known), removal), removal.known);
}

function readRemoval(reader: ByteReader): Removal | undefined {
  const form = reader.u8();
  if (form === REMOVAL_FORMS.none) return undefined;
  if (form !== REMOVAL_FORMS.dated && form !== REMOVAL_FORMS.known) throw new MalformedError('unknown removal format');
  const removal = readStatement(reader);
  return form === REMOVAL_FORMS.known ? { ...removal, known: readKnown(reader) } : removal;
}
