/**
 * The list, inside a removal, of the removed member's admissions that the signer knew of. A stolen key can backdate
 * admissions, but cannot change this list.
 *
 *     founder ──► Ben ──removes──► Ada, known to have admitted { Cleo, Dan }
 *         └─────► Ada ──admits──► Cleo, Dan, and Eve (backdated)
 *
 * Eve could also remove Ada, and list herself. A list therefore counts only if its signer's membership does not derive
 * from the removed member. As proof, it includes the admission path from the signer to the founder, none of it signed
 * by the removed member. A removal is thus self-contained, so removals can be compared and merged in any order.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import type { ByteReader } from '../bytes/byte-reader.ts';
import { MalformedError } from '../bytes/byte-reader.ts';
import type { ByteWriter } from '../bytes/byte-writer.ts';
import { bytesEqual, compareBytes } from '../bytes/bytes.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { Admission, KnownAdmissions, MemberId, MemberRecord } from '../types.ts';
import { readStatement, writeStatement } from './statement.ts';

/** Length of a truncated hash. Finding another key with the same hash takes 2^128 attempts. */
const HASH_BYTES = 16;
/**
 * Keeps a removal small enough to be sent with a member record. With more admissions, they are judged by date alone.
 */
export const ADMITTED_MAX = 256;
/**
 * Maximum length of the admission chain from a signer to the founder. With a longer chain, admissions are judged by
 * date alone.
 */
export const ADMISSION_CHAIN_MAX = 8;

/**
 * The admissions that `signer` knows of. `undefined` if there are too many, or if its own membership derives from
 * `removed`.
 */
export function knownAdmissions(
  records: ReadonlyMap<MemberId, MemberRecord>,
  founder: MemberId,
  signer: MemberId,
  removed: MemberId,
): KnownAdmissions | undefined {
  const path: Admission[] = [];
  for (let at = signer; at !== founder;) {
    const admission = records.get(at)?.admission;
    if (admission === undefined || admission.by === removed || path.length === ADMISSION_CHAIN_MAX) return undefined;
    path.push(admission);
    at = admission.by;
  }
  const admittedRecords = [...records.values()].filter(
    ({ admission, member }) => admission.by === removed && member !== removed,
  );
  if (signer === removed || removed === founder || admittedRecords.length > ADMITTED_MAX) return undefined;
  return { admitted: admittedRecords.map(({ member }) => memberHash(member)).sort(compareBytes), path };
}

/**
 * Whether the path leads from `signer` to the founder without passing through `removed`.
 * @param isSignedIn Verifies an admission's signature.
 */
export function isPathAvoiding(
  { path }: KnownAdmissions,
  ends: { readonly signer: MemberId; readonly founder: MemberId; readonly removed: MemberId },
  isSignedIn: (member: MemberId, admission: Admission) => boolean,
): boolean {
  let at = ends.signer;
  for (const admission of path) {
    if (admission.by === ends.removed || !isSignedIn(at, admission)) return false;
    at = admission.by;
  }
  return at === ends.founder && at !== ends.removed;
}

export function isKnownAdmission({ admitted }: KnownAdmissions, member: MemberId): boolean {
  const hash = memberHash(member);
  return admitted.some((one) => bytesEqual(one, hash));
}

/** @throws RangeError if a list is too long or the hashes are unsorted. */
export function writeKnown(writer: ByteWriter, { admitted, path }: KnownAdmissions): ByteWriter {
  writer.varint(admitted.length, ADMITTED_MAX);
  const isValid = admitted.every((hash, index) => hash.length === HASH_BYTES && comesAfter(admitted[index - 1], hash));
  if (!isValid) throw new RangeError('known admissions must be sorted hashes');
  for (const hash of admitted) writer.raw(hash);
  writer.varint(path.length, ADMISSION_CHAIN_MAX);
  for (const admission of path) writeStatement(writer, admission);
  return writer;
}

/** Checks form, not signatures. @throws MalformedError */
export function readKnown(reader: ByteReader): KnownAdmissions {
  const admitted: Uint8Array[] = [];
  for (let left = reader.varint(ADMITTED_MAX); left > 0; left -= 1) {
    const hash = reader.raw(HASH_BYTES).slice();
    if (!comesAfter(admitted.at(-1), hash)) throw new MalformedError('known admissions are not in order');
    admitted.push(hash);
  }
  const path: Admission[] = [];
  for (let left = reader.varint(ADMISSION_CHAIN_MAX); left > 0; left -= 1) path.push(readStatement(reader));
  return { admitted, path };
}

function comesAfter(last: Uint8Array | undefined, hash: Uint8Array): boolean {
  return last === undefined || compareBytes(last, hash) < 0;
}

function memberHash(member: MemberId): Uint8Array {
  return sha256(utf8Encode(member)).slice(0, HASH_BYTES);
}
