/**
 * Stores an object with many siblings in several rows, so that a write stores only the new siblings.
 *
 *     main row  chunk count · length and checksum of the object · its context
 *     chunk 1   all siblings at some point in time
 *     chunk 2   the changes since chunk 1 (`sibling-changes.ts`)
 *     chunk 3   the changes since chunk 2
 *
 * The checksum of the whole object detects chunks from different writes. An object that is not chunked is stored in its
 * main row.
 */
import { crc32 } from 'node:zlib';
import { ByteReader, MalformedError } from '../../p2p/bytes/byte-reader.ts';
import { ByteWriter } from '../../p2p/bytes/byte-writer.ts';
import { cutObject, joinObject } from '../../p2p/causality/object-pieces.ts';
import { type Database, type FindRow, type Operation, deleteOperation, putOperation } from '../level/database.ts';
import { chunkKey } from '../base/keyspace.ts';
import { applyChange, type ChangedTo, nextChange } from './sibling-changes.ts';

/** Smaller objects are stored whole, because chunks would cost more than they save. */
export const CHUNKED_BYTES_MIN = 16 * 1024;
/** Each chunk is at least twice the size of the next, so no object can have more chunks. */
const CHUNKS_MAX = 48;
const CRC_BYTES = 4;

export interface FoundRow {
  readonly row: Buffer;
  /** The reassembled object, if it was chunked. */
  readonly joined: Uint8Array | undefined;
}

interface Manifest {
  readonly parts: number;
  readonly length: number;
  readonly crc: number;
  readonly head: Uint8Array;
}

export interface ChunkedObject {
  readonly manifest: Uint8Array;
  readonly operations: readonly Operation[];
}

/**
 * @param manifest The row's current manifest if it is chunked, or `damaged` if that is unknown.
 * @returns `undefined` if the object should be stored whole.
 */
export function chunkObject(
  key: Buffer,
  manifest: Uint8Array | 'damaged' | undefined,
  object: Uint8Array,
  find: FindRow,
): ChunkedObject | undefined {
  const pieces = object.length < CHUNKED_BYTES_MIN ? undefined : cutObject(object);
  if (pieces === undefined || pieces.siblings.length < 2) return undefined;
  const before = manifest === undefined || manifest === 'damaged' ? undefined : readChunks(key, manifest, find);
  const { kept, change } = nextChange(
    before === undefined || before === 'damaged' ? [] : before.states,
    pieces.siblings,
    2 * object.length,
  );
  const parts = kept + 1;
  return {
    manifest: encodeManifest({ parts, length: object.length, crc: crc32(object), head: pieces.head }),
    operations: [putOperation(chunkKey(key, parts), change), ...dropChunks(key, manifest, parts)],
  };
}

/** Deletes all chunks after the first `kept`. */
export function dropChunks(key: Buffer, manifest: Uint8Array | 'damaged' | undefined, kept = 0): readonly Operation[] {
  const parts = manifest === undefined ? 0 : manifest === 'damaged' ? CHUNKS_MAX : decodeManifest(manifest).parts;
  return Array.from({ length: Math.max(0, parts - kept) }, (_, index) =>
    deleteOperation(chunkKey(key, kept + index + 1)),
  );
}

/**
 * Reads a row and reassembles its object. One damaged chunk makes the whole row damaged.
 * @param manifestOf Extracts the manifest from a chunked row.
 */
export function findAssembled(
  database: Database,
  key: Buffer,
  manifestOf: (row: Buffer) => Uint8Array | undefined,
): FoundRow | 'damaged' | undefined {
  let row = database.find(key);
  for (;;) {
    if (row === undefined || row === 'damaged') return row;
    const manifest = manifestOf(row);
    if (manifest === undefined) return { row, joined: undefined };
    const read = readChunks(key, manifest, (part) => database.find(part));
    if (read === 'damaged') return read;
    if (read !== undefined) return { row, joined: read.object };
    const again = database.find(key);
    if (Buffer.isBuffer(again) && again.equals(row)) return database.noteDamaged(key);
    // A commit changed the row between the reads, so retry.
    row = again;
  }
}

/** Returns `undefined` if the chunks cannot be reassembled. */
export function joinChunks(key: Buffer, manifest: Uint8Array, find: FindRow): Uint8Array | undefined {
  const read = readChunks(key, manifest, find);
  return read === 'damaged' ? undefined : read?.object;
}

export const lengthOf = (manifest: Uint8Array): number => decodeManifest(manifest).length;
export const chunkCount = (manifest: Uint8Array): number => decodeManifest(manifest).parts;

/** Returns `damaged` if a chunk is damaged, and `undefined` if chunks are missing or come from another write. */
function readChunks(
  key: Buffer,
  manifest: Uint8Array,
  find: FindRow,
): { readonly states: readonly ChangedTo[]; readonly object: Uint8Array } | 'damaged' | undefined {
  const { parts, length, crc, head } = decodeManifest(manifest);
  const states: ChangedTo[] = [];
  for (let number = 1; number <= parts; number += 1) {
    const part = find(chunkKey(key, number));
    if (part === undefined || part === 'damaged') return part;
    const siblings = changed(states.at(-1)?.siblings ?? [], part);
    if (siblings === undefined) return undefined;
    states.push({ siblings, bytes: part.length });
  }
  const object = joinObject({ head, siblings: states.at(-1)?.siblings ?? [] });
  return object.length === length && crc32(object) === crc ? { states, object } : undefined;
}

function changed(before: ChangedTo['siblings'], part: Uint8Array): ChangedTo['siblings'] | undefined {
  try {
    return applyChange(before, part);
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}

function encodeManifest({ parts, length, crc, head }: Manifest): Uint8Array {
  const sum = Buffer.alloc(CRC_BYTES);
  sum.writeUInt32BE(crc);
  return new ByteWriter().varint(parts).varint(length).raw(sum).raw(head).finish();
}

function decodeManifest(bytes: Uint8Array): Manifest {
  const reader = new ByteReader(bytes);
  const [parts, length, sum] = [reader.varint(CHUNKS_MAX), reader.varint(), reader.raw(CRC_BYTES)];
  return { parts, length, crc: Buffer.from(sum).readUInt32BE(), head: reader.raw(reader.left) };
}
