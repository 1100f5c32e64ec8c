/**
 * Joining a team by invite, over a Noise connection that authenticates both peer ids.
 *
 *     joiner ── opens /ringleaf/join/1.0.0 ──▶ inviter
 *     joiner ◀──────────── nonce ───────────── inviter
 *     joiner ── invite id ‖ proof ‖ payload ─▶ inviter    the inviter redeems it, once and before expiry
 *     joiner ◀──────────── answer ──────────── inviter    or closes the connection after a fixed delay
 *
 * All failures look the same to the joiner: an unknown, used or expired invite, or a wrong proof.
 */
import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import type { Connection, Stream } from '@libp2p/interface';
import type { MemberId } from '../../types.ts';
import { memberMultiaddrs } from '../dialling/addresses.ts';
import { classifyDialFailure } from '../dialling/dial-failure.ts';
import type { DialOutcome } from '../dialling/facts.ts';
import { FrameStream } from '../framing/frame-stream.ts';
import type { Identity } from '../keys/identity.ts';
import { decodeInvite, INVITE_ID_BYTES, InviteInvalidError } from './invite.ts';
import type { Invite } from './invite.ts';
import { findInviter, PassRefusedError } from './inviter-search.ts';
import { isJoinProof, JOIN_NONCE_BYTES, JOIN_PROOF_BYTES, joinProof } from './join-proof.ts';
import { reasonOf } from '../log.ts';
import type { NetLog } from '../log.ts';
import { createGuestNode } from './guest-node.ts';

export const JOIN_PROTOCOL = '/ringleaf/join/1.0.0';
export const JOIN_PAYLOAD_MAX_BYTES = 64 * 1024;
export const JOIN_ANSWER_MAX_BYTES = 4 * 1024 * 1024;
export const JOIN_TIMEOUT_MS = 15_000;
/** Every refusal is delayed by this much, so that timing does not reveal its cause. */
const REFUSAL_DELAY_MS = 250;
const REQUEST_HEAD_BYTES = INVITE_ID_BYTES + JOIN_PROOF_BYTES;

/** Looks up invites on the inviter's side, and durably enforces single use and expiry. */
export interface InviteRedeemer {
  /**
   * @param proofCheck Returns true if the joiner has `secret`.
   * @returns The joiner's admission, team and member records, or `undefined` if it is refused.
   */
  redeem(
    inviteId: Uint8Array,
    proofCheck: (secret: Uint8Array) => boolean,
    joiner: MemberId,
    payload: Uint8Array,
  ): Promise<Uint8Array | undefined>;
}

export class JoinError extends Error {
  readonly code: 'INVITE_REFUSED' | 'INVITER_UNREACHABLE';
  /** How dialling the inviter ended; `reached` if the failure came later. */
  readonly outcome: DialOutcome;

  constructor(code: JoinError['code'], message: string, outcome: DialOutcome = 'reached') {
    super(message);
    this.code = code;
    this.outcome = outcome;
  }
}

export interface JoinRequest {
  readonly identity: Identity;
  /** The invite's text. */
  readonly invite: string;
  /** At most `JOIN_PAYLOAD_MAX_BYTES`. */
  readonly payload: Uint8Array;
  readonly timeoutMs: number;
  /** Whether mDNS may be used to find the inviter at a new address. */
  readonly mdns: boolean;
  readonly log: NetLog;
}

/**
 * Runs the joiner's side on a temporary node that does not listen.
 * @throws InviteInvalidError (INVITE_INVALID), JoinError (INVITE_REFUSED, INVITER_UNREACHABLE).
 */
export async function joinTeam(request: JoinRequest): Promise<Uint8Array> {
  const invite = decodeInvite(request.invite);
  if (request.payload.byteLength > JOIN_PAYLOAD_MAX_BYTES) throw new RangeError('The payload is too large.');
  if (memberMultiaddrs(invite.inviter, invite.addresses).length === 0)
    throw new InviteInvalidError('This invite has no device address. Ask for a new one.');
  const signal = AbortSignal.timeout(request.timeoutMs);
  const node = await createGuestNode(request.identity);
  let connection: Connection | undefined;
  try {
    const { identity, mdns, log } = request;
    connection = await findInviter({ invite, self: identity.peerId, ...node.services.addresses, mdns, log }, signal);
    return await askToJoin(connection, invite, request, signal);
  } catch (error) {
    if (error instanceof JoinError) throw error;
    if (error instanceof PassRefusedError) throw refused();
    request.log.info({ inviter: invite.inviter, reason: reasonOf(error) }, 'The inviter did not answer.');
    throw new JoinError(
      'INVITER_UNREACHABLE',
      'Couldn’t reach the device that created the invite.',
      connection === undefined ? classifyDialFailure(error) : 'reached',
    );
  } finally {
    await node.stop();
  }
}

async function askToJoin(
  connection: Connection,
  invite: Invite,
  request: JoinRequest,
  signal: AbortSignal,
): Promise<Uint8Array> {
  const frames = new FrameStream(await connection.newStream(JOIN_PROTOCOL, { signal }), JOIN_ANSWER_MAX_BYTES);
  const nonce = await frames.read(signal);
  if (nonce?.byteLength !== JOIN_NONCE_BYTES) throw new Error('no nonce');
  const transcript = { teamId: invite.teamId, joiner: request.identity.peerId, inviter: invite.inviter, nonce };
  frames.send(Buffer.concat([invite.inviteId, joinProof(invite.secret, transcript), request.payload]));
  const answer = await frames.read(signal);
  if (answer !== undefined) return answer;
  if (signal.aborted) throw new Error('timed out');
  throw refused();
}

function refused(): JoinError {
  return new JoinError(
    'INVITE_REFUSED',
    'This invite was refused. It may have expired, been revoked or already been used.',
  );
}

export interface InviterSide {
  readonly teamId: string;
  readonly inviter: MemberId;
  readonly redeemer: InviteRedeemer;
  readonly log: NetLog;
}

/** Runs the inviter's side of one session. Closes the connection if the joiner is refused. */
export async function serveJoin(stream: Stream, connection: Connection, side: InviterSide): Promise<void> {
  const signal = AbortSignal.timeout(JOIN_TIMEOUT_MS);
  const joiner = connection.remotePeer.toString();
  const answer = await answerFor(stream, joiner, side, signal);
  if (answer !== undefined) return;
  side.log.info({ joiner }, 'A join was refused.');
  await delay(REFUSAL_DELAY_MS);
  stream.abort(new Error('refused'));
  connection.abort(new Error('refused'));
}

async function answerFor(
  stream: Stream,
  joiner: MemberId,
  side: InviterSide,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  try {
    const frames = new FrameStream(stream, REQUEST_HEAD_BYTES + JOIN_PAYLOAD_MAX_BYTES);
    const nonce = randomBytes(JOIN_NONCE_BYTES);
    frames.send(nonce);
    const request = await frames.read(signal);
    if (request === undefined || request.byteLength < REQUEST_HEAD_BYTES) return undefined;
    const proof = request.subarray(INVITE_ID_BYTES, REQUEST_HEAD_BYTES);
    const transcript = { teamId: side.teamId, joiner, inviter: side.inviter, nonce };
    const answer = await side.redeemer.redeem(
      request.slice(0, INVITE_ID_BYTES),
      (secret) => isJoinProof(proof, secret, transcript),
      joiner,
      request.slice(REQUEST_HEAD_BYTES),
    );
    if (answer !== undefined) frames.send(answer);
    return answer;
  } catch (error) {
    side.log.warn({ joiner, reason: reasonOf(error) }, 'A join failed.');
    return undefined;
  }
}
