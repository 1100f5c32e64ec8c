/**
 * Lets a device with an invite open one circuit, to its inviter. Only the inviter knows whether an invite is still
 * open, so the relay asks it. The relay never learns the invite's secret, and the proof is useless for joining.
 *
 *     guest ◀──────────── nonce ───────────── relay
 *     guest ── invite id ‖ proof ‖ inviter ─▶ relay ── invite id ‖ proof ‖ nonce ‖ guest ─▶ inviter
 *     guest ◀─────────── verdict ──────────── relay ◀──────────────── verdict ───────────── inviter
 */
import { createHmac, randomBytes } from 'node:crypto';
import type { Connection, Stream } from '@libp2p/interface';
import { MEMBER_BYTES_MAX } from '../../bounds.ts';
import type { MemberId } from '../../types.ts';
import { FrameStream } from '../framing/frame-stream.ts';
import { INVITE_ID_BYTES } from '../joining/invite.ts';
import type { Invite } from '../joining/invite.ts';
import { isJoinProof, JOIN_NONCE_BYTES, JOIN_PROOF_BYTES, joinProof } from '../joining/join-proof.ts';
import { DIAL_TIMEOUT_MS } from '../limits.ts';

export const PASS_PROTOCOL = '/ringleaf/relay-pass/1.0.0';
export const VOUCH_PROTOCOL = '/ringleaf/relay-vouch/1.0.0';

/** A verdict travels as its index. */
const VERDICTS = ['unreachable', 'granted', 'refused'] as const;
export type PassVerdict = (typeof VERDICTS)[number];

const CLAIM_BYTES = INVITE_ID_BYTES + JOIN_PROOF_BYTES;
const FRAME_BYTES_MAX = CLAIM_BYTES + JOIN_NONCE_BYTES + MEMBER_BYTES_MAX;

/** Whether the invite would admit the guest now. Does not use up the invite. */
export type InviteCheck = (
  inviteId: Uint8Array,
  proofCheck: (secret: Uint8Array) => boolean,
  guest: MemberId,
) => Promise<boolean>;

/** Runs the guest's side. */
export async function requestPass(
  toRelay: Connection,
  { teamId, inviter, inviteId, secret }: Invite,
  self: MemberId,
  signal: AbortSignal,
): Promise<PassVerdict> {
  const frames = new FrameStream(await toRelay.newStream(PASS_PROTOCOL, { signal }), JOIN_NONCE_BYTES);
  const nonce = await frames.read(signal);
  if (nonce?.byteLength !== JOIN_NONCE_BYTES) return 'unreachable';
  const proof = joinProof(passSecret(secret), { teamId, joiner: self, inviter, nonce });
  frames.send(Buffer.concat([inviteId, proof, Buffer.from(inviter)]));
  return readVerdict(frames, signal);
}

export interface PassIssuer {
  /** The direct connection to a member that holds a reservation. */
  readonly carrier: (member: MemberId) => Connection | undefined;
  /** Called before the guest receives the verdict. */
  readonly onGranted: (inviter: MemberId) => void;
}

/** Runs the relay's side. */
export async function servePass(stream: Stream, guest: MemberId, issuer: PassIssuer): Promise<void> {
  const signal = AbortSignal.timeout(DIAL_TIMEOUT_MS);
  const frames = new FrameStream(stream, FRAME_BYTES_MAX);
  const nonce = randomBytes(JOIN_NONCE_BYTES);
  frames.send(nonce);
  const request = (await frames.read(signal)) ?? new Uint8Array();
  const inviter = Buffer.from(request.subarray(CLAIM_BYTES)).toString('utf8');
  const toInviter = issuer.carrier(inviter);
  const claim = Buffer.concat([request.subarray(0, CLAIM_BYTES), nonce, Buffer.from(guest)]);
  const verdict =
    toInviter === undefined
      ? 'unreachable'
      : await askInviter(toInviter, claim, signal).catch((): PassVerdict => 'unreachable');
  if (verdict === 'granted') issuer.onGranted(inviter);
  frames.send(Uint8Array.of(VERDICTS.indexOf(verdict)));
}

async function askInviter(toInviter: Connection, claim: Uint8Array, signal: AbortSignal): Promise<PassVerdict> {
  const stream = await toInviter.newStream(VOUCH_PROTOCOL, { signal });
  try {
    const frames = new FrameStream(stream, 1);
    frames.send(claim);
    return await readVerdict(frames, signal);
  } finally {
    stream.abort(new Error('answered'));
  }
}

export interface Voucher {
  readonly teamId: string;
  readonly inviter: MemberId;
  readonly isOpen: InviteCheck;
}

/** Runs the inviter's side. */
export async function serveVouch(stream: Stream, { teamId, inviter, isOpen }: Voucher): Promise<void> {
  const frames = new FrameStream(stream, FRAME_BYTES_MAX);
  const claim = (await frames.read(AbortSignal.timeout(DIAL_TIMEOUT_MS))) ?? new Uint8Array();
  const proof = claim.subarray(INVITE_ID_BYTES, CLAIM_BYTES);
  const nonce = claim.subarray(CLAIM_BYTES, CLAIM_BYTES + JOIN_NONCE_BYTES);
  const joiner = Buffer.from(claim.subarray(CLAIM_BYTES + JOIN_NONCE_BYTES)).toString('utf8');
  const isGranted = await isOpen(
    claim.slice(0, INVITE_ID_BYTES),
    (secret) => isJoinProof(proof, passSecret(secret), { teamId, joiner, inviter, nonce }),
    joiner,
  );
  frames.send(Uint8Array.of(VERDICTS.indexOf(isGranted ? 'granted' : 'refused')));
}

async function readVerdict(frames: FrameStream, signal: AbortSignal): Promise<PassVerdict> {
  return VERDICTS[(await frames.read(signal))?.[0] ?? 0] ?? 'unreachable';
}

function passSecret(secret: Uint8Array): Uint8Array {
  return createHmac('sha256', secret).update('ringleaf relay pass 1').digest();
}
