import type { MemberId } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Engine } from './engine.ts';

/**
 * Returns this member's position, from 0, among those that could do the same work on a key: the online owners in the
 * order of the ring, then everybody else. A caller waits in proportion, so usually only the first member does the work.
 * @param preferred This member goes first if it is an owner.
 */
export function workerRankOf(
  { engine, self }: { readonly engine: Pick<Engine, 'ownersOf'>; readonly self: MemberId },
  { bucket, key }: KeyName,
  preferred?: MemberId,
): number {
  const owners = engine.ownersOf(bucket, key).toSorted((a, b) => Number(b === preferred) - Number(a === preferred));
  return owners.includes(self) ? owners.indexOf(self) : owners.length;
}
