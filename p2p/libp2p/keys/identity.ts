/**
 * A device's identity: one Ed25519 key, stored in `identity.key` (`device-key.ts`). An Ed25519 peer id embeds the
 * public key (identity multihash), so the id alone suffices to verify a signature.
 */
import { createPrivateKey, createPublicKey, sign, verify } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { generateKeyPair, generateKeyPairFromSeed } from '@libp2p/crypto/keys';
import type { Ed25519PrivateKey } from '@libp2p/interface';
import { peerIdFromPrivateKey, peerIdFromString } from '@libp2p/peer-id';
import type { Signer } from '../../ports.ts';
import type { MemberId } from '../../types.ts';
import { setNewest } from '../../maps.ts';

export interface Identity {
  readonly privateKey: Ed25519PrivateKey;
  readonly peerId: MemberId;
  readonly signer: Signer;
}

/** Size of the cache of parsed verification keys. The oldest is evicted first. */
const KEY_CACHE_MAX = 4_096;
export const SEED_BYTES = 32;
const SIGNATURE_BYTES = 64;
/** Longer text cannot be an Ed25519 peer id, and is rejected before decoding. */
const PEER_ID_CHARS_MAX = 64;
/** DER prefixes for raw Ed25519 keys: PKCS#8 and SubjectPublicKeyInfo (RFC 8410). */
const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');
const SPKI_PREFIX = Buffer.from('302a300506032b6570032100', 'hex');

/** Generates an identity without storing it. */
export async function newIdentity(): Promise<Identity> {
  return identityOf(await generateKeyPair('Ed25519'));
}

export async function signerFromSeed(seed: Uint8Array): Promise<Signer> {
  return identityOf(await generateKeyPairFromSeed('Ed25519', seed)).signer;
}

export function identityOf(privateKey: Ed25519PrivateKey): Identity {
  const peerId = peerIdFromPrivateKey(privateKey).toString();
  return { privateKey, peerId, signer: createSigner(privateKey, peerId) };
}

/** The raw public key inside an Ed25519 peer id; undefined for any other text. */
export function publicKeyOf(member: MemberId): Uint8Array | undefined {
  if (member.length > PEER_ID_CHARS_MAX) return undefined;
  try {
    const id = peerIdFromString(member);
    // Accept only the canonical spelling; the same id in another base would count as a second member.
    return id.type === 'Ed25519' && id.toString() === member ? id.publicKey.raw : undefined;
  } catch {
    return undefined;
  }
}

function createSigner(privateKey: Ed25519PrivateKey, member: MemberId): Signer {
  const seed = privateKey.raw.subarray(0, SEED_BYTES);
  const der = Buffer.concat([PKCS8_PREFIX, seed]);
  const own = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
  const keys = new Map<MemberId, KeyObject>();
  return {
    member,
    sign: (bytes) => new Uint8Array(sign(null, bytes, own)),
    verify: (signedBy, bytes, signature) => {
      if (signature.byteLength !== SIGNATURE_BYTES) return false;
      const key = verificationKey(keys, signedBy);
      return key !== undefined && verify(null, bytes, key, signature);
    },
  };
}

function verificationKey(cache: Map<MemberId, KeyObject>, member: MemberId): KeyObject | undefined {
  const cached = cache.get(member);
  if (cached !== undefined) return cached;
  const raw = publicKeyOf(member);
  if (raw === undefined) return undefined;
  const der = Buffer.concat([SPKI_PREFIX, raw]);
  const key = createPublicKey({ key: der, format: 'der', type: 'spki' });
  setNewest(cache, member, key, KEY_CACHE_MAX);
  return key;
}
