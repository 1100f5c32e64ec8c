/**
 * The protocol of a phone's WebSocket over plain HTTP. The pre-shared key is the hash of the phone's secret: first the
 * QR code's, and later its own key.
 *
 *     phone                              member
 *       ── psk, e ──────────────────────►   tries the hash of each valid code and key
 *       ◄─────────────────────── e, ee ──
 *       ── proof ───────────────────────►   the phone's key, or an empty text to redeem the code
 *       ◄───── frames, or the new key ──►
 *
 * A recording cannot supply the proof, and neither can the hashes that the member stores.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { Handshake } from './handshake.ts';

/** The WebSocket subprotocol, and the handshake's prologue. */
export const PHONE_PROTOCOL = 'ringleaf-noise-1';
/** Each side closes a socket whose handshake takes longer. */
export const HANDSHAKE_TIMEOUT_MS = 10_000;
export const PAIRING_PROOF = '';

/** Codes and keys are random, so unsalted SHA-256 is sufficient. */
export function hashSecret(secret: string): Uint8Array {
  return sha256(utf8ToBytes(secret));
}

export function startHandshake(secretHash: Uint8Array): Handshake {
  return new Handshake(secretHash, utf8ToBytes(PHONE_PROTOCOL));
}
