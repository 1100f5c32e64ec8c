/**
 * Places the notes that decide a file's garbage collection in one partition, its home. The collector then needs a
 * quorum of that partition, instead of all partitions at once. main/data/files/README.md explains the design.
 */
import { partitionOfKey, PARTS_BUCKET } from '../../../../p2p/index.ts';
import { newId } from '../file-ids.ts';

/** Ends the name of every generation since level 2, whose notes are at home. 26 bits of base64url. */
const HOME_MARK = 'homeA';
/** Each try succeeds with a chance of one in the partition count, so all fail with a chance of e^-64. */
const TRIES_PER_PARTITION = 64;

export function homePartitionOf(id: string, partitions: number): number {
  return partitionOfKey(PARTS_BUCKET, id, partitions);
}

/** Appends the smallest number that puts the key into the file's home. */
export function keyAtHome(key: string, id: string, partitions: number): string {
  const home = homePartitionOf(id, partitions);
  for (let salt = 0; salt < TRIES_PER_PARTITION * partitions; salt += 1)
    if (partitionOfKey(PARTS_BUCKET, `${key}/${salt}`, partitions) === home) return `${key}/${salt}`;
  throw new RangeError(`No key below ${key} is in partition ${home}.`);
}

/** @param start The name's prefix. */
export function newGeneration(start?: string): string {
  return newId(start).slice(0, -HOME_MARK.length) + HOME_MARK;
}

/** Whether the notes at home name every key that may refer to the generation's parts. */
export function hasNotesAtHome(generation: string): boolean {
  return generation.endsWith(HOME_MARK);
}
