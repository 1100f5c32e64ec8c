/**
 * Looks up a member's current addresses through another member. A joiner uses this when its inviter has moved.
 *
 *     joiner ── opens /ringleaf/whereabouts/1.0.0 ──▶ any member
 *     joiner ◀──────────────── nonce ──────────────── any member
 *     joiner ────────── proof ‖ member id ──────────▶ any member
 *     joiner ◀──── addresses, empty if unknown ────── any member
 *
 * The proof demonstrates knowledge of the team id, which only members and invite holders have.
 */
import { randomBytes } from 'node:crypto';
import type { Connection, Stream } from '@libp2p/interface';
import { ADDRESS_BYTES_MAX, ADVERTISED_ADDRESSES_MAX, MEMBER_BYTES_MAX } from '../../bounds.ts';
import type { MemberId } from '../../types.ts';
import { FrameStream } from '../framing/frame-stream.ts';
import { isJoinProof, JOIN_NONCE_BYTES, JOIN_PROOF_BYTES, joinProof } from './join-proof.ts';

export const ADDRESS_LOOKUP_PROTOCOL = '/ringleaf/whereabouts/1.0.0';
const ANSWER_TIMEOUT_MS = 3_000;
const SEPARATOR = '\n';

export interface AddressSource {
  readonly teamId: string;
  /** A member's known addresses. Empty for non-members. */
  readonly addressesOf: (member: MemberId) => readonly string[];
}

export async function serveAddressLookup(
  stream: Stream,
  connection: Connection,
  { teamId, addressesOf }: AddressSource,
): Promise<void> {
  const frames = new FrameStream(stream, JOIN_PROOF_BYTES + MEMBER_BYTES_MAX);
  const nonce = randomBytes(JOIN_NONCE_BYTES);
  frames.send(nonce);
  const request = await frames.read(AbortSignal.timeout(ANSWER_TIMEOUT_MS));
  const member = Buffer.from(request?.subarray(JOIN_PROOF_BYTES) ?? []).toString('utf8');
  const transcript = { teamId, joiner: connection.remotePeer.toString(), inviter: member, nonce };
  const isAuthorized =
    request !== undefined && isJoinProof(request.subarray(0, JOIN_PROOF_BYTES), Buffer.from(teamId), transcript);
  const addresses = isAuthorized ? addressesOf(member) : [];
  frames.send(Buffer.from(addresses.slice(0, ADVERTISED_ADDRESSES_MAX).join(SEPARATOR)));
}

export interface AddressQuery {
  readonly teamId: string;
  readonly self: MemberId;
  readonly member: MemberId;
}

/** @throws if the peer returns no addresses. */
export async function lookUpAddresses(
  connection: Connection,
  { teamId, self, member }: AddressQuery,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const stream = await connection.newStream(ADDRESS_LOOKUP_PROTOCOL, { signal });
  const frames = new FrameStream(stream, ADVERTISED_ADDRESSES_MAX * (ADDRESS_BYTES_MAX + SEPARATOR.length));
  const nonce = await frames.read(signal);
  if (nonce?.byteLength !== JOIN_NONCE_BYTES) throw new Error('no nonce');
  const proof = joinProof(Buffer.from(teamId), { teamId, joiner: self, inviter: member, nonce });
  frames.send(Buffer.concat([proof, Buffer.from(member)]));
  const answer = await frames.read(signal);
  if (answer === undefined || answer.byteLength === 0) throw new Error('the peer knows no address of the member');
  return Buffer.from(answer).toString('utf8').split(SEPARATOR);
}
