/** Runs pairing (`pairing/pairing.ts`) over its own stream, which a member serves only while it accepts pairing. */
import { randomBytes } from 'node:crypto';
import type { Connection, Stream } from '@libp2p/interface';
import { encodePairingAnswer, PAIRING_NONCE_BYTES, PAIRING_FRAME_BYTES_MAX } from '../../pairing/messages.ts';
import type { JoinerNames, Refusal } from '../../pairing/messages.ts';
import { PairingJoiner, PairingMember } from '../../pairing/pairing.ts';
import type { JoinerStep } from '../../pairing/pairing.ts';
import type { MemberId } from '../../types.ts';
import { memberMultiaddrs } from '../dialling/addresses.ts';
import { classifyDialFailure } from '../dialling/dial-failure.ts';
import type { DialOutcome } from '../dialling/facts.ts';
import { dialFirst } from '../dialling/dial-first.ts';
import { FrameStream } from '../framing/frame-stream.ts';
import type { Identity } from '../keys/identity.ts';
import { HANDSHAKE_TIMEOUT_MS } from '../limits.ts';
import { reasonOf } from '../log.ts';
import type { NetLog } from '../log.ts';
import type { Neighbour } from '../discovery/pairing-discovery.ts';
import { createGuestNode } from './guest-node.ts';

export const PAIRING_PROTOCOL = '/ringleaf/pairing/1.0.0';
/** Timeout for messages that need no user input. */
const EXCHANGE_MS = 5_000;
/** How long users have to compare the verification words. */
export const COMPARING_MS = 60_000;

export interface PairingPrompt extends JoinerNames {
  readonly member: MemberId;
  /** Displayed as verification words for the users to compare. */
  readonly digest: Uint8Array;
}

/** Decides which devices may request pairing, and asks the local user to confirm. */
export interface PairingApprover {
  /** Returns a refusal, or `undefined` to start a session that lasts until `end`. */
  begin(joiner: MemberId): Refusal | undefined;
  /**
   * Shows the request to the user. Resolves with an invite, or `undefined` if declined. Rejects when `signal` aborts.
   */
  decide(asked: PairingPrompt, signal: AbortSignal): Promise<string | undefined>;
  end(joiner: MemberId, outcome: 'let-in' | 'refused' | 'gone'): void;
}

export interface MemberSide {
  readonly self: MemberId;
  readonly approver: PairingApprover;
  readonly log: NetLog;
  /** Keeps the connection open for this long. */
  readonly hold: (connection: Connection, forMs: number) => void;
}

/** Runs the member's side of one session. */
export async function servePairing(
  stream: Stream,
  connection: Connection,
  { self, approver, log, hold }: MemberSide,
): Promise<void> {
  const joiner = connection.remotePeer.toString();
  const frames = new FrameStream(stream, PAIRING_FRAME_BYTES_MAX);
  const side = new PairingMember({ joiner, member: self, nonce: randomBytes(PAIRING_NONCE_BYTES) });
  const request = side.take((await frames.read(AbortSignal.timeout(EXCHANGE_MS))) ?? new Uint8Array());
  if (request.kind !== 'asked') return stream.abort(new Error('no request'));
  const refusal = approver.begin(joiner);
  if (refusal !== undefined) return frames.send(encodePairingAnswer({ kind: 'refused', why: refusal }));
  hold(connection, EXCHANGE_MS + COMPARING_MS);
  let outcome: 'let-in' | 'refused' | 'gone' = 'gone';
  try {
    frames.send(request.reply);
    const words = side.take((await frames.read(AbortSignal.timeout(EXCHANGE_MS))) ?? new Uint8Array());
    if (words.kind !== 'compare') throw new Error('the nonce does not match its commitment');
    const invite = await approver.decide(
      { member: joiner, ...words.asker, digest: words.digest },
      whileWaiting(frames),
    );
    frames.send(
      encodePairingAnswer(invite === undefined ? { kind: 'refused', why: 'no' } : { kind: 'invite', invite }),
    );
    outcome = invite === undefined ? 'refused' : 'let-in';
  } catch (error) {
    log.info({ joiner, reason: reasonOf(error) }, 'A device disconnected during pairing.');
    stream.abort(new Error('over'));
  } finally {
    approver.end(joiner, outcome);
  }
}

/** Aborts when the joiner disconnects, sends an unexpected frame, or times out. */
function whileWaiting(frames: FrameStream): AbortSignal {
  const finished = new AbortController();
  void frames.read(AbortSignal.timeout(COMPARING_MS)).then(() => finished.abort());
  return finished.signal;
}

export type PairingEnd =
  | Extract<JoinerStep, { readonly kind: 'invited' | 'refused' }>
  /** No connection to the member was made. */
  | { readonly kind: 'unreachable'; readonly outcome: DialOutcome }
  /** The member has stopped pairing. */
  | { readonly kind: 'closed' }
  /** The member disconnected, or its user did not decide in time. */
  | { readonly kind: 'unanswered' };

export interface PairingRequest {
  readonly identity: Identity;
  readonly neighbour: Pick<Neighbour, 'member' | 'addresses'>;
  readonly asker: JoinerNames;
  /** Called once with the digest to display as verification words. */
  readonly onCompare: (digest: Uint8Array) => void;
  /** Aborts when the user cancels. */
  readonly signal: AbortSignal;
  readonly log: NetLog;
}

/** Runs the joiner's side. Never rejects. */
export async function requestPairing(request: PairingRequest): Promise<PairingEnd> {
  const { identity, neighbour, signal, log } = request;
  const node = await createGuestNode(identity);
  let connection: Connection | undefined;
  try {
    const handshakeSignal = AbortSignal.any([signal, AbortSignal.timeout(HANDSHAKE_TIMEOUT_MS)]);
    connection = await dialFirst(
      memberMultiaddrs(neighbour.member, neighbour.addresses),
      node.services.addresses.dial,
      handshakeSignal,
    );
    const stream = await connection.newStream(PAIRING_PROTOCOL, { signal: handshakeSignal });
    return await runJoiner(new FrameStream(stream, PAIRING_FRAME_BYTES_MAX), request);
  } catch (error) {
    log.info({ member: neighbour.member, reason: reasonOf(error) }, 'A pairing request to a nearby device failed.');
    return connection === undefined ? { kind: 'unreachable', outcome: classifyDialFailure(error) } : { kind: 'closed' };
  } finally {
    await node.stop();
  }
}

async function runJoiner(
  frames: FrameStream,
  { identity, neighbour, asker, signal, onCompare }: PairingRequest,
): Promise<PairingEnd> {
  const side = new PairingJoiner(
    { joiner: identity.peerId, member: neighbour.member, nonce: randomBytes(PAIRING_NONCE_BYTES) },
    asker,
  );
  const next = async (withinMs: number): Promise<JoinerStep> => {
    const frame = await frames.read(AbortSignal.any([signal, AbortSignal.timeout(withinMs)]));
    return frame === undefined ? { kind: 'broken' } : side.take(frame);
  };
  frames.send(side.opening);
  const first = await next(EXCHANGE_MS);
  if (first.kind === 'refused') return first;
  if (first.kind !== 'compare') return { kind: 'closed' };
  frames.send(first.reply);
  onCompare(first.digest);
  const last = await next(EXCHANGE_MS + COMPARING_MS);
  return last.kind === 'invited' || last.kind === 'refused' ? last : { kind: 'unanswered' };
}
