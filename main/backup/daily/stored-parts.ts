/** The parts of files, which a set stores once for all its backups, and the lines by which a backup names them. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import { PARTS_BUCKET } from '../../../p2p/index.ts';
import { splitLines } from '../../formats/json-lines.ts';
import { partNameOf } from '../../formats/manifest.ts';
import { LINE_BYTES_MAX, STORED_PART_FIELD } from '../backup-line.ts';
import type { Chunks, Cipher } from './cipher.ts';
import { partPath } from './layout.ts';

const LINE_START = Buffer.from(`{"${STORED_PART_FIELD}":"`);
const LINE = /^\{"\w+":"[\w.]+","bucket":"[\w.-]+","key":"([\w/-]+)"\}$/;

export interface BackupLine {
  /** Has no line feed. */
  readonly bytes: Buffer;
  /** Present if the line names a stored part. */
  readonly part?: { readonly key: string; readonly hash: Buffer };
}

export function storedPartLine(key: string, name: string): string {
  return `${JSON.stringify({ [STORED_PART_FIELD]: name, bucket: PARTS_BUCKET, key })}\n`;
}

/** Returns `undefined` if the part is missing, unreadable or damaged. */
export async function readPart(set: string, cipher: Cipher, hash: Buffer): Promise<Buffer | undefined> {
  const chunks: Uint8Array[] = [];
  const file = (): Chunks => createReadStream(partPath(set, cipher.partName(hash)), { end: 2 * VALUE_BYTES_MAX });
  try {
    for await (const chunk of cipher.decrypt(opened(file))) chunks.push(chunk);
  } catch {
    return undefined;
  }
  const bytes = Buffer.concat(chunks);
  return createHash('sha256').update(bytes).digest().equals(hash) ? bytes : undefined;
}

export async function* linesOf(file: string, cipher: Cipher): AsyncGenerator<BackupLine, void> {
  const plain = async function* (): AsyncGenerator<Buffer> {
    for await (const chunk of cipher.decrypt(opened(() => createReadStream(file))))
      yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
  };
  for await (const { bytes } of splitLines(plain(), LINE_BYTES_MAX)) {
    if (bytes === undefined) throw new RangeError(`A line of ${file} is too long.`);
    const isPart = bytes.subarray(0, LINE_START.length).equals(LINE_START);
    const key = isPart ? LINE.exec(bytes.toString())?.[1] : undefined;
    const hash = key === undefined ? undefined : partNameOf(key)?.hash;
    yield key === undefined || hash === undefined ? { bytes } : { bytes, part: { key, hash } };
  }
}

/** Opens a stream when it is first read. A stream that fails to open before it has a reader would end the process. */
async function* opened(open: () => Chunks): AsyncGenerator<Uint8Array, void> {
  yield* open();
}
