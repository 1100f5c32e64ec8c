/**
 * The contents that a set stores once for all its backups, and the lines by which a backup names them. A part of a
 * large file is stored so, and likewise a picture or document that fits into one value:
 *
 *     {"storedAs": NAME, "bucket": ".ringleaf-file-parts", "key"}
 *     {"storedAs": [NAME], "bucket", "key", "context", "siblings": [{"value": SHA-256, "encoding": "stored", …}]}
 */
import { createReadStream } from 'node:fs';
import * as v from 'valibot';
import { VALUE_BYTES_MAX } from '../../../../p2p/bounds.ts';
import { PARTS_BUCKET, type BackupSibling, type ExportOutcome } from '../../../../p2p/index.ts';
import { exportedPart, sha256 } from '../../../data/files/parts.ts';
import { readText } from '../../../base/formats/charset.ts';
import { parseLine, splitLines, type FileLine } from '../../../base/formats/json-lines.ts';
import { isFileType, partNameOf } from '../../../base/formats/manifest.ts';
import { keyLine, LINE_BYTES_MAX, LINE_STRUCTURE, siblingJson, STORED_PART_FIELD } from '../backup-line.ts';
import type { Cipher } from './cipher.ts';
import type { Chunks } from '../../../base/runtime/block-file.ts';
import { partPath } from './layout.ts';

/** A file for a smaller value would save little. */
const STORED_BYTES_MIN = 16 * 1024;
/** No import accepts this encoding, so none can mistake the hash for the value. */
const STORED_ENCODING = 'stored';
const LINE_START = Buffer.from(`{"${STORED_PART_FIELD}":`);
const STORED_LINE = v.object({
  bucket: v.string(),
  key: v.string(),
  context: v.optional(v.string()),
  related: v.optional(v.unknown()),
  authors: v.optional(v.unknown()),
  siblings: v.optional(v.array(v.looseObject({ value: v.nullable(v.string()), encoding: v.string() }))),
});

export interface BackupLine {
  /** The SHA-256 of each of the stored contents that the line names. */
  readonly hashes: readonly Buffer[];
  /** Returns the line of an ordinary export, with its line feed. @param contents In the order of `hashes`. */
  readonly expand: (contents: readonly Buffer[]) => string;
}

/** Stores bytes in the set. */
type Store = (bytes: Uint8Array) => Promise<{ readonly hash: Buffer; readonly name: string }>;

export function storedPartLine(key: string, name: string): string {
  return `${JSON.stringify({ [STORED_PART_FIELD]: name, bucket: PARTS_BUCKET, key })}\n`;
}

/** Stores the pictures and documents among a key's siblings, and returns the key's line. */
export async function storedKeyLine(bucket: string, key: string, found: ExportOutcome, store: Store): Promise<string> {
  const names: string[] = [];
  const siblings: object[] = [];
  for (const sibling of found.siblings) {
    const bytes = bytesToStore(sibling);
    if (bytes === undefined) {
      siblings.push(siblingJson(sibling));
      continue;
    }
    const { hash, name } = await store(bytes);
    names.push(name);
    const fields = siblingJson({ ...sibling, value: new Uint8Array() });
    siblings.push({ ...fields, value: hash.toString('hex'), encoding: STORED_ENCODING });
  }
  const stored = names.length > 0 && { [STORED_PART_FIELD]: names };
  return `${JSON.stringify({ ...stored, bucket, key, context: found.context, siblings })}\n`;
}

/** Text stays in its line, so that a backup of notes and records is an ordinary export. */
function bytesToStore({ value, contentType }: BackupSibling): Uint8Array | undefined {
  if (value === undefined || value.length < STORED_BYTES_MIN || value.length > VALUE_BYTES_MAX) return undefined;
  return isFileType(contentType) || readText(value, contentType) !== undefined ? undefined : value;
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
  return sha256(bytes).equals(hash) ? bytes : undefined;
}

export async function* readBackupLines(file: string, cipher: Cipher): AsyncGenerator<BackupLine, void> {
  for await (const line of fileLines(file, cipher)) yield backupLineOf(line);
}

export function fileLines(file: string, cipher: Cipher): AsyncIterable<FileLine> {
  return splitPlaintextLines(cipher.decrypt(opened(() => createReadStream(file))));
}

export function splitPlaintextLines(plain: Chunks): AsyncIterable<FileLine> {
  const buffers = async function* (): AsyncGenerator<Buffer> {
    for await (const chunk of plain) yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
  };
  return splitLines(buffers(), LINE_BYTES_MAX);
}

/** @throws if the line is too long, or names stored contents and is invalid. */
export function backupLineOf(line: FileLine): BackupLine {
  const { bytes } = line;
  if (bytes === undefined) throw new RangeError('A line of the backup is too long.');
  return bytes.subarray(0, LINE_START.length).equals(LINE_START)
    ? storedLineOf(v.parse(STORED_LINE, parseLine(line, LINE_STRUCTURE)))
    : { hashes: [], expand: () => `${bytes.toString()}\n` };
}

function storedLineOf({ siblings, ...fields }: v.InferOutput<typeof STORED_LINE>): BackupLine {
  if (siblings === undefined) {
    const hash = partNameOf(fields.key)?.hash;
    if (hash === undefined) throw new RangeError('A line names a part by an invalid key.');
    return { hashes: [hash], expand: ([value]) => keyLine(PARTS_BUCKET, fields.key, exportedPart(value)) };
  }
  const stored = siblings.filter(({ encoding }) => encoding === STORED_ENCODING);
  return {
    hashes: stored.map(({ value }) => Buffer.from(value ?? '', 'hex')),
    expand(contents) {
      const whole = siblings.map((sibling) => {
        const bytes = contents[stored.indexOf(sibling)];
        return bytes === undefined ? sibling : { ...sibling, value: bytes.toString('base64'), encoding: 'base64' };
      });
      return `${JSON.stringify({ ...fields, siblings: whole })}\n`;
    },
  };
}

/** Opens a stream when it is first read. A stream that fails to open before it has a reader would end the process. */
async function* opened(open: () => Chunks): AsyncGenerator<Uint8Array, void> {
  yield* open();
}
