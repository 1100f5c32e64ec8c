/**
 * Reserves room for movements on this device's lines (`formats/movements.ts`). A row of the store has each line's name
 * and end, so that no range is used twice, not even by a device that cannot read its own last write.
 */
import * as v from 'valibot';
import type { Store } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { type Decimal, kindOfLine, lineOf, type Movement, type Movements } from '../../base/formats/movements.ts';
import { hashOfKey } from '../../base/formats/versions.ts';
import { savedRows, savedValueOrUndefined } from '../../base/runtime/saved.ts';

export interface LinePorts {
  readonly store: Pick<Store, 'meta' | 'commit'> & { readonly identity: Pick<Store['identity'], 'restoredAt'> };
  /** Returns a text that no other call on any device returns. */
  readonly random: () => string;
}

const schema = v.object({ line: v.string(), end: v.number(), restoredAt: v.number() });

/**
 * Calls for one key must not overlap.
 * @param seen The record's movements, which may be ahead of a row that the disk has lost.
 * @throws StoreReadOnlyError.
 */
export async function reserveMovement(
  { store, random }: LinePorts,
  name: KeyName,
  { field, amount }: { readonly field: string; readonly amount: Decimal },
  seen: Movements,
): Promise<Movement> {
  const kind = kindOfLine(field, amount);
  const rows = savedRows(store, `count-line/${hashOfKey(name)}/`, { schema });
  const size = Math.abs(Number(amount.units));
  const { restoredAt } = store.identity;
  const row = savedValueOrUndefined(await rows.read(kind));
  // A store that was restored from a copy may have used more of the line than it remembers.
  const known = row?.restoredAt === restoredAt ? row : undefined;
  const end = known && Math.max(known.end, seen.upper.get(known.line) ?? 0);
  const movement =
    known !== undefined && end !== undefined && Number.isSafeInteger(end + size)
      ? { line: known.line, from: end, size }
      : { line: lineOf(kind, random()), from: 0, size };
  await rows.put(kind, { line: movement.line, end: movement.from + size, restoredAt });
  return movement;
}
