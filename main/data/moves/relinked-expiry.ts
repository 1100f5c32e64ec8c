/** A rewritten link does not renew a record that has expired on another device. */
import type { KeyState } from '../../../p2p/index.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import { covering } from '../../base/formats/versions.ts';
import type { KeyName } from '../../contract/index.ts';
import { Acts, writesOf } from './acts.ts';
import { expiredBy } from './expired.ts';
import type { MovePorts } from './ports.ts';
import { writeStep } from './writes.ts';

/** Repeats a hidden expiry over the key's values, unless they have an act that it had not seen. */
export async function expireRelinked(
  ports: MovePorts,
  name: KeyName,
  { siblings, overruled = [], expiries = [] }: KeyState,
): Promise<'expired' | 'waiting' | undefined> {
  const [expiry] = overruled;
  if (expiry === undefined || !siblings.every((one) => writeKind(one) === 'relink')) return undefined;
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
    // The Trash offers the last version, which must have the edits that the rewrite had not seen.
    const last = expiredBy(expiries[0], (await ports.keys.history(name)).versions);
    if (last === undefined || expiries.length > 1) return undefined;
    context = await writeStep(ports, name, last, { id, kind: 'relink', past: covering([...siblings, last]) });
  }
  await writeStep(ports, name, expiry, { id, context, past: covering(replaced) });
  return 'expired';
}
