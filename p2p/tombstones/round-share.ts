/** Divides a voter's memory among the proposers, so that concurrent rounds do not evict each other's votes. */
import { BUCKET_BYTES_MAX, KEY_BYTES_MAX } from '../bounds.ts';
import { KEYS_IN_PROPOSAL } from '../wire/limits.ts';

/** Most memory for the ids of the keys that a voter watches. The rest of a vote has a fixed size. */
export const VOTE_BYTES_MAX = 16 * 1024 * 1024;

const BYTES_PER_CHARACTER = 2;
const ID_BYTES_MAX = BYTES_PER_CHARACTER * (BUCKET_BYTES_MAX + 1 + KEY_BYTES_MAX);

/** A number of keys, and the memory that their ids take. */
export interface Amount {
  keys: number;
  bytes: number;
}

export function idBytes(id: string): number {
  return BYTES_PER_CHARACTER * id.length;
}

/** The most that one member proposes in a round. It leaves room for the key that crosses the byte limit. */
export function shareOf(members: number, votesMax: number): Amount {
  return { keys: Math.floor(votesMax / members), bytes: VOTE_BYTES_MAX / members - ID_BYTES_MAX };
}

/** Every share has room for at least one page. */
export function fillsShare({ keys, bytes }: Amount, share: Amount): boolean {
  return keys >= KEYS_IN_PROPOSAL && (keys >= share.keys || bytes >= share.bytes);
}
