/**
 * An object with many siblings in several rows, so that a write stores what is new and not all of them again.
 *
 *     its row  how many parts · length and checksum of the object · its head (the context)
 *     part 1   all siblings at some time
 *     part 2   what has changed since          `sibling-changes.ts`
 *     part 3   what has changed since that
 *
 * The checksum over the whole tells parts of different writes apart. A row that is not parted holds the object.
 */
import { crc32 } from 'node:zlib';
import { ByteReader, MalformedError } from '../../p2p/bytes/byte-reader.ts';
import { ByteWriter } from '../../p2p/bytes/byte-writer.ts';
import { cutObject, joinObject } from '../../p2p/causality/object-pieces.ts';
import { type Database, type FindRow, type Operation, deleteOperation, putOperation } from '../level/database.ts';
import { partKey } from '../base/keyspace.ts';
import { schemaOfParts } from './schema.ts';
import { applyChange, type ChangedTo, nextChange } from './sibling-changes.ts';

/** A smaller object is written whole: parts would cost more than they save. */
export const PARTED_BYTES_MIN = 16 * 1024;
/** Each part is at least twice as large as the next, so there are never more, whatever the object's size. */
const PARTS_MAX = 48;
const CRC_BYTES = 4;

export interface FoundRow {
  readonly row: Buffer;
  /** The object, if it was in parts. */
  readonly joined: Uint8Array | undefined;
}

interface Manifest {
  readonly parts: number;
  readonly length: number;
  readonly crc: number;
  readonly head: Uint8Array;
}

export interface PartedObject {
  readonly manifest: Uint8Array;
  readonly operations: readonly Operation[];
}

/**
 * @param manifest What the row has now, if it is parted; `damaged`: that is not known.
 * @returns `undefined` for an object that is better kept whole.
 */
export function partObject(
  key: Buffer,
  manifest: Uint8Array | 'damaged' | undefined,
  object: Uint8Array,
  find: FindRow,
): PartedObject | undefined {
  const pieces = object.length < PARTED_BYTES_MIN ? undefined : cutObject(object);
  if (pieces === undefined || pieces.siblings.length < 2) return undefined;
  const before = manifest === undefined || manifest === 'damaged' ? undefined : readParts(key, manifest, find);
  const { kept, change } = nextChange(
    before === undefined || before === 'damaged' ? [] : before.states,
    pieces.siblings,
    2 * object.length,
  );
  const parts = kept + 1;
  return {
    manifest: encodeManifest({ parts, length: object.length, crc: crc32(object), head: pieces.head }),
    operations: [...schemaOfParts(find), putOperation(partKey(key, parts), change), ...dropParts(key, manifest, parts)],
  };
}

/** The end of all parts behind the first `kept`. */
export function dropParts(key: Buffer, manifest: Uint8Array | 'damaged' | undefined, kept = 0): readonly Operation[] {
  const parts = manifest === undefined ? 0 : manifest === 'damaged' ? PARTS_MAX : decodeManifest(manifest).parts;
  return Array.from({ length: Math.max(0, parts - kept) }, (_, index) =>
    deleteOperation(partKey(key, kept + index + 1)),
  );
}

/**
 * A row with its object put together: damaged as soon as one part is.
 * @param manifestOf What it has instead of an object, if that is in parts.
 */
export function findWhole(
  database: Database,
  key: Buffer,
  manifestOf: (row: Buffer) => Uint8Array | undefined,
): FoundRow | 'damaged' | undefined {
  let row = database.find(key);
  for (;;) {
    if (row === undefined || row === 'damaged') return row;
    const manifest = manifestOf(row);
    if (manifest === undefined) return { row, joined: undefined };
    const read = readParts(key, manifest, (part) => database.find(part));
    if (read === 'damaged') return read;
    if (read !== undefined) return { row, joined: read.object };
    const again = database.find(key);
    if (Buffer.isBuffer(again) && again.equals(row)) return database.noteDamaged(key);
    // A commit became visible between two of the reads.
    row = again;
  }
}

/** `undefined`: it cannot be put together. */
export function joinParts(key: Buffer, manifest: Uint8Array, find: FindRow): Uint8Array | undefined {
  const read = readParts(key, manifest, find);
  return read === 'damaged' ? undefined : read?.object;
}

export const lengthOf = (manifest: Uint8Array): number => decodeManifest(manifest).length;
export const partsOf = (manifest: Uint8Array): number => decodeManifest(manifest).parts;

/** @returns `damaged` for a part that is; `undefined` for parts that are not there, or of another write. */
function readParts(
  key: Buffer,
  manifest: Uint8Array,
  find: FindRow,
): { readonly states: readonly ChangedTo[]; readonly object: Uint8Array } | 'damaged' | undefined {
  const { parts, length, crc, head } = decodeManifest(manifest);
  const states: ChangedTo[] = [];
  for (let number = 1; number <= parts; number += 1) {
    const part = find(partKey(key, number));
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
  const [parts, length, sum] = [reader.varint(PARTS_MAX), reader.varint(), reader.raw(CRC_BYTES)];
  return { parts, length, crc: Buffer.from(sum).readUInt32BE(), head: reader.raw(reader.left) };
}
