/**
 * Records which patches a record has received in conflicts, so that their retries are recognized. The engine's list of
 * replaced writes is too short for that, because such a patch is one write for each sibling.
 *
 * Contexts are never pruned, so each device reuses a ring of marks for its latest patches. A union keeps the higher
 * counter, which is that of the later lap. When the laps are used up, the ring continues in further slots.
 *
 *     @p  device 8 │ slot      the counter is 1 + lap · 2^40 + a 40-bit hash of the patch's id
 */
import { createHash } from 'node:crypto';
import { type CausalContext, markEntries, REPLACED_MAX, MARKS } from '../../../p2p/index.ts';
import { hashOfParts } from '../../base/formats/versions.ts';

const PREFIX = MARKS.patched.prefix;
const DEVICE_CHARS = 8;
const SLOTS = REPLACED_MAX + 1;
const HASH_BYTES = 5;
const HASHES = 2 ** (8 * HASH_BYTES);
/** Keeps the counter a safe integer. */
const LAPS = 2 ** 12;

/** The mark that replaces the device's oldest one in `seen`, once its ring is full. */
export function patchMark(id: string, seen: CausalContext, self: string): CausalContext {
  const ring = PREFIX + hashOfParts(self).slice(0, DEVICE_CHARS);
  const lapsOf = (slot: number): number => Math.ceil((seen.upper.get(ring + slot) ?? 0) / HASHES);
  let first = 0;
  while (lapsOf(first + SLOTS - 1) >= LAPS) first += SLOTS;
  const slots = Array.from({ length: SLOTS }, (_, at) => first + at);
  const oldest = slots.reduce((best, slot) => (lapsOf(slot) < lapsOf(best) ? slot : best));
  return { upper: new Map([[ring + oldest, 1 + lapsOf(oldest) * HASHES + hashOf(id)]]), except: [] };
}

export function hasPatchMark(context: CausalContext, id: string): boolean {
  const hash = hashOf(id);
  return markEntries(context).some(([actor, counter]) => actor.startsWith(PREFIX) && (counter - 1) % HASHES === hash);
}

function hashOf(id: string): number {
  return createHash('sha256').update(id).digest().readUIntBE(0, HASH_BYTES);
}
