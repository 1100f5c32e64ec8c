/** An automatic write, such as a link rewrite or a copy, does not renew a record that has expired on another device. */
import type { KeyState } from '../../../../p2p/index.ts';
import { isByMember } from '../../../../p2p/write-id.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { expiredBy } from '../../../base/formats/expiries.ts';
import { covering } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import { Acts, writesOf } from '../record/acts.ts';
import { repeatDeleted } from './deleted.ts';
import { loadLineage } from '../record/lineage.ts';
import { replaceVersions } from '../proofs/replace.ts';

/** Writes an overruled expiry again over the key's values, unless they have a user's act that it had not seen. */
export async function expireUnedited(
  keys: Keys,
  name: KeyName,
  state: KeyState,
): Promise<'expired' | 'waiting' | undefined> {
  const { siblings, overruled = [], expiries = [] } = state;
  const [expiry] = overruled;
  if (expiry === undefined || !siblings.every(isByMember)) return undefined;
  const { versions } = await keys.history(name);
  const lineage = await loadLineage(keys, name, state, versions);
  if (!lineage.isComplete) return 'waiting';
  // An expiry also covers the records that had the key before, and one of them may have returned.
  if (!siblings.every(({ past }) => overruled.every((one) => lineage.isSameNote(one.past, past)))) return undefined;
  const values = siblings.map((version) => ({ name, version }));
  const acts = await Acts.readFor(keys, values);
  if (acts === undefined) return 'waiting';
  const ends = overruled.map((one) => ({ ...writesOf(name, one), hasLeft: false }));
  if (siblings.some((one) => acts.survives(name, one, ends))) return undefined;
  const replaced = [...siblings, ...overruled];
  const id = replaced.map(({ dot }) => dot);
  if (expiries.length > 1 || expiries.some((one) => expiredBy(one, versions) === undefined)) return undefined;
  const key = { name, siblings, lineage, acts };
  const proof = { kind: 'deleted', by: ends, evidence: acts.evidence } as const;
  const context = await repeatDeleted(keys, key, siblings, { deleted: covering(expiries), proof });
  await replaceVersions(keys, key, expiry, { id, context, past: covering(replaced) }, proof);
  return 'expired';
}
