/** A member's own write, such as a rewritten link or a copy, does not renew a record that has expired apart. */
import type { KeyState } from '../../../p2p/index.ts';
import { isByMember } from '../../../p2p/write-id.ts';
import { covering } from '../../base/formats/versions.ts';
import type { KeyName } from '../../contract/index.ts';
import { Acts, writesOf } from './acts.ts';
import { expiredBy } from './expired.ts';
import { lineageOf } from './lineage.ts';
import type { MovePorts } from './ports.ts';
import { writeStep } from './writes.ts';

/** Repeats a hidden expiry over the key's values, unless they have an act that it had not seen. */
export async function expireUnedited(
  ports: MovePorts,
  name: KeyName,
  state: KeyState,
): Promise<'expired' | 'waiting' | undefined> {
  const { siblings, overruled = [], expiries = [] } = state;
  const [expiry] = overruled;
  if (expiry === undefined || !siblings.every(isByMember)) return undefined;
  const { versions } = await ports.keys.history(name);
  const lineage = await lineageOf(ports, name, state, versions);
  if (!lineage.isComplete) return 'waiting';
  // An expiry also covers the records that had the key before, and one of them may have returned.
  if (!siblings.every(({ past }) => overruled.every((one) => lineage.isSameNote(one.past, past)))) return undefined;
  const acts = await Acts.read(
    ports,
    siblings.map((one) => writesOf(name, one)),
  );
  if (acts === undefined) return 'waiting';
  const ends = overruled.map((one) => ({ ...writesOf(name, one), hasLeft: false }));
  if (siblings.some((one) => acts.survives(name, one, ends))) return undefined;
  const replaced = [...siblings, ...overruled];
  const id = replaced.map(({ dot }) => dot);
  let context = '';
  if (expiries[0] !== undefined) {
    // The Trash offers the last version, which must have the edits that the member had not seen.
    const last = expiredBy(expiries[0], versions);
    if (last === undefined || expiries.length > 1) return undefined;
    context = await writeStep(ports, name, last, { id, kind: 'relink', past: covering([...siblings, last]) });
  }
  await writeStep(ports, name, expiry, { id, context, past: covering(replaced) });
  return 'expired';
}
