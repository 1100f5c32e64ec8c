/**
 * A cursor is one AES block, so it reveals no sequence number, and a forged one decrypts to a row that does not exist.
 *
 *     sequence:6  boot nonce:6  salt:4
 */
import { createCipheriv, createDecipheriv } from 'node:crypto';
import { SEQUENCE_BYTES } from '../base/keyspace.ts';

export const CURSOR_SECRET_BYTES = 32;
export const CURSOR_NONCE_BYTES = 6;
export const SALT_BYTES = 4;
const BLOCK_BYTES = SEQUENCE_BYTES + CURSOR_NONCE_BYTES + SALT_BYTES;
const CIPHER = 'aes-256-ecb';

export interface Position {
  readonly sequence: number;
  readonly nonce: Buffer;
}

/** @param secret In hex. */
export function cursorEncoder(secret: string): (position: Position, salt?: Buffer) => string {
  const cipher = createCipheriv(CIPHER, Buffer.from(secret, 'hex'), null).setAutoPadding(false);
  return ({ sequence, nonce }, salt) => {
    const block = Buffer.alloc(BLOCK_BYTES);
    block.writeUIntBE(sequence, 0, SEQUENCE_BYTES);
    nonce.copy(block, SEQUENCE_BYTES);
    salt?.copy(block, SEQUENCE_BYTES + CURSOR_NONCE_BYTES);
    return cipher.update(block).toString('base64url');
  };
}

export function decodeCursor(secret: string, cursor: string): Position | undefined {
  const bytes = Buffer.from(cursor, 'base64url');
  if (bytes.length !== BLOCK_BYTES || bytes.toString('base64url') !== cursor) return undefined;
  const block = createDecipheriv(CIPHER, Buffer.from(secret, 'hex'), null).setAutoPadding(false).update(bytes);
  return { sequence: block.readUIntBE(0, SEQUENCE_BYTES), nonce: block.subarray(SEQUENCE_BYTES, -SALT_BYTES) };
}
