/**
 * Classifies dial failures into a few outcomes that a user can act on. The errors come from the socket, the encryption
 * layer or the dial queue, and may be aggregated.
 */
import { relayOf } from '../relay/circuit-addresses.ts';
import { AddressError } from './dial-first.ts';
import type { DialOutcome } from './facts.ts';
import { isOwnAddress } from './own-addresses.ts';

/** Most nested errors and causes to inspect. */
const ERRORS_MAX = 128;

const BY_CODE: Readonly<Record<string, DialOutcome>> = {
  ECONNREFUSED: 'refused',
  EHOSTUNREACH: 'unreachable',
  ENETUNREACH: 'unreachable',
  EHOSTDOWN: 'unreachable',
  EADDRNOTAVAIL: 'unreachable',
  ENOTFOUND: 'no-such-name',
  EAI_AGAIN: 'no-such-name',
  ETIMEDOUT: 'timed-out',
  ECONNRESET: 'not-ringleaf',
  EPIPE: 'not-ringleaf',
};

const BY_NAME: Readonly<Record<string, DialOutcome>> = {
  UnexpectedPeerError: 'other-peer',
  TimeoutError: 'timed-out',
  AbortError: 'timed-out',
  NoAddressError: 'no-address',
  SelfError: 'self',
  EncryptionFailedError: 'not-ringleaf',
  InvalidCryptoExchangeError: 'not-ringleaf',
  InvalidCryptoTransmissionError: 'not-ringleaf',
  UnsupportedProtocolError: 'not-ringleaf',
  MuxerUnavailableError: 'not-ringleaf',
  UnexpectedEOFError: 'not-ringleaf',
  StreamClosedError: 'not-ringleaf',
  InvalidDataLengthError: 'not-ringleaf',
  InvalidDataLengthLengthError: 'not-ringleaf',
};

/** Noise's message when the key does not match the peer id. */
const OTHER_PEER = /peer id .* does not match expected/i;

/** Outcomes by priority. When several addresses fail, the first match is reported. */
const PRIORITY: readonly DialOutcome[] = [
  'self',
  'other-peer',
  'silent',
  'not-ringleaf',
  'refused',
  'timed-out',
  'unreachable',
  'no-such-name',
  'no-address',
];

export class NoAddressError extends Error {
  override readonly name = 'NoAddressError';
}

export class SelfError extends Error {
  override readonly name = 'SelfError';
}

/**
 * A peer's addresses include some that every computer has, such as 127.0.0.1 or Docker's 172.17.0.1. Dialling those
 * reaches this machine and says nothing about the peer, so they count only if the peer has no other address. A failed
 * circuit says nothing about the peer's address either.
 */
export function classifyDialFailure(error: unknown): DialOutcome {
  const all = flatten([error]);
  const direct = all.filter((one) => one instanceof AddressError).filter(({ address }) => !relayOf(address));
  const remote = direct.filter(({ address }) => !isOwnAddress(address));
  const found = new Set(flatten([remote, direct].find(({ length }) => length > 0) ?? [error]).map(kindOf));
  return PRIORITY.find((outcome) => found.has(outcome)) ?? 'failed';
}

/** The errors with their causes and aggregated errors, breadth first. */
function flatten(errors: readonly unknown[]): readonly Error[] {
  const found: Error[] = [];
  const waiting = [...errors];
  while (found.length < ERRORS_MAX && waiting.length > 0) {
    const next = waiting.shift();
    if (!(next instanceof Error)) continue;
    found.push(next);
    if (next instanceof AggregateError) waiting.push(...(next.errors as unknown[]));
    waiting.push(next.cause);
  }
  return found;
}

function isInHandshake({ address, cause }: AddressError): boolean {
  return !relayOf(address) && cause instanceof Error && cause.name === 'EncryptionFailedError';
}

function kindOf(error: Error): DialOutcome | undefined {
  // The system accepts connections for a stopped process. libp2p reports the handshake's timeout as its failure.
  if (error instanceof AddressError && error.isAborted && isInHandshake(error)) return 'silent';
  if ('code' in error && typeof error.code === 'string' && Object.hasOwn(BY_CODE, error.code))
    return BY_CODE[error.code];
  if (/ dial self$/.test(error.message)) return 'self';
  // libp2p preserves only the message of a Noise error.
  if (OTHER_PEER.test(error.message)) return 'other-peer';
  return Object.hasOwn(BY_NAME, error.name) ? BY_NAME[error.name] : undefined;
}
