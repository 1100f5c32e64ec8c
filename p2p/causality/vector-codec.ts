/**
 * Encodes version vectors: their size, then their entries in the order of the actors. The decoder compares a large
 * vector with the stems that it has seen (`shared-vector.ts`), and decodes only the entries that differ.
 */
import { CONTEXT_ENTRIES_MAX } from '../bounds.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { ActorId, Dot } from '../types.ts';
import { readActor, writeActor } from './actor-codec.ts';
import { isMark } from './marks.ts';
import {
  changedEntries,
  lowerBoundIndex,
  SharedVector,
  sortedActors,
  type Stem,
  type Vector,
} from './shared-vector.ts';

/** Smaller vectors are plain maps. */
const SHARED_MIN = 512;
/** A vector with more changed writes gets a stem of its own. */
const CHANGES_MAX = 512;
/** A dot belongs to one key, so a few entries identify the key's stem. */
const SAMPLE = 16;
/** Entries of all remembered stems: about 25 MB. */
const REMEMBERED_MAX = 250_000;
/** The most recently used comes first. */
let stems: readonly Stem[] = [];

export function writeVector(writer: ByteWriter, vector: Vector): void {
  writer.varint(vector.size);
  const write = (actor: ActorId): void => writeDot(writer, { actor, counter: vector.get(actor) ?? 0 });
  if (!(vector instanceof SharedVector)) {
    for (const actor of vector.size < 2 ? vector.keys() : sortedActors(vector)) write(actor);
    return;
  }
  const { bytes, offsets } = vector.stem;
  for (const { from, to, actor } of vector.runs()) {
    writer.raw(bytes.subarray(offsets[from], offsets[to]));
    if (actor !== undefined) write(actor);
  }
}

/** @throws MalformedError */
export function readVector(reader: ByteReader): Vector {
  const size = reader.varint(CONTEXT_ENTRIES_MAX);
  if (size < SHARED_MIN) return readEntries(reader, size);
  const sample = [...readEntries(new ByteReader(reader.rest), SAMPLE)];
  const stem = stemOf(sample);
  const vector = stem === undefined ? readEntries(reader, size) : readOverStem(reader, size, stem);
  const isNear =
    vector instanceof SharedVector &&
    [...vector.changes.keys()].filter((actor) => !isMark(actor)).length <= CHANGES_MAX;
  const shared = isNear ? vector : withOwnStem(vector);
  let remembered = 0;
  stems = [
    shared.stem,
    ...stems.filter((other) => other !== stem && (remembered += other.actors.length + SHARED_MIN) < REMEMBERED_MAX),
  ];
  return shared;
}

/** Makes a vector of entries that were not stored in the binary form. A large one shares its key's stem if it can. */
export function sharedVector(entries: readonly (readonly [ActorId, number])[]): Vector {
  const vector = new Map(entries);
  const stem = vector.size < SHARED_MIN ? undefined : stemOf(entries.slice(0, SAMPLE));
  return stem === undefined ? vector : new SharedVector(stem, changedEntries(stem.entries, vector));
}

function stemOf(sample: readonly (readonly [ActorId, number])[]): Stem | undefined {
  return stems.find(({ entries }) => sample.some(([actor, counter]) => entries.get(actor) === counter));
}

export function writeDot(writer: ByteWriter, dot: Dot): void {
  writeActor(writer, dot.actor);
  writer.varint(dot.counter);
}

/** Counters start at 1, because even an empty context would cover counter 0. @throws MalformedError */
export function readDot(reader: ByteReader): Dot {
  const [actor, counter] = [readActor(reader), reader.varint()];
  if (counter === 0) throw new MalformedError('a counter is 0');
  return { actor, counter };
}

function readEntries(reader: ByteReader, size: number): Vector {
  const entries = new Map<ActorId, number>();
  let before = '';
  for (let index = 0; index < size; index += 1) {
    const { actor, counter } = readAfter(reader, before);
    entries.set(actor, counter);
    before = actor;
  }
  return entries;
}

function readAfter(reader: ByteReader, before: ActorId): Dot {
  const dot = readDot(reader);
  if (dot.actor <= before) throw new MalformedError('actors out of order');
  return dot;
}

function readOverStem(reader: ByteReader, size: number, stem: Stem): SharedVector {
  const { actors, bytes, offsets } = stem;
  const changes: [ActorId, number][] = [];
  let [next, left, before] = [0, size, ''];
  while (left > 0) {
    const start = offsets[next] ?? 0;
    const sameEnd = start + commonLength(bytes.subarray(start), reader.rest);
    const same = Math.min(left, lowerBoundIndex(offsets, sameEnd + 1) - 1 - next);
    next += same;
    left -= same;
    reader.raw((offsets[next] ?? 0) - start);
    if (left === 0) break;
    const { actor, counter } = readAfter(reader, same > 0 ? (actors[next - 1] ?? '') : before);
    for (; next < actors.length && (actors[next] ?? '') <= actor; next += 1) changes.push([actors[next] ?? '', 0]);
    changes.push([actor, counter]);
    before = actor;
    left -= 1;
  }
  for (const actor of actors.slice(next)) changes.push([actor, 0]);
  return new SharedVector(stem, changes);
}

function commonLength(a: Uint8Array, b: Uint8Array): number {
  const most = Math.min(a.length, b.length);
  let length = 0;
  while (length < most && a[length] === b[length]) length += 1;
  return length;
}

/** @param vector Iterates in canonical order. */
function withOwnStem(vector: Vector): SharedVector {
  const [entries, marks] = [new Map<ActorId, number>(), new Map<ActorId, number>()];
  for (const [actor, counter] of vector) (isMark(actor) ? marks : entries).set(actor, counter);
  const writer = new ByteWriter();
  const offsets = [0];
  for (const [actor, counter] of entries) {
    writeDot(writer, { actor, counter });
    offsets.push(writer.length);
  }
  return new SharedVector({ entries, actors: [...entries.keys()], bytes: writer.finish(), offsets }, marks);
}
