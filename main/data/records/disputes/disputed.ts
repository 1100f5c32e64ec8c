/** Finds the disputed fields of a stored record, and the merged values of the others. */
import type { ReadOutcome } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { unlessRefused } from '../../../base/engine/outcomes.ts';
import { mergeVersionOf } from '../../../base/formats/values.ts';
import type { DisputedFields, KeyName } from '../../../contract/index.ts';
import { disputedFieldsOf } from '../../../shared/merge/disputed-fields.ts';
import { periodsOf } from '../../../shared/merge/periods.ts';
import { readSchema } from '../../columns/schemas.ts';
import { type Dispute, oldestFirst, readDispute } from '../../disputes/dispute.ts';

/** Returns `undefined` if the row is locked. */
export async function readDisputedFields(
  keys: Keys,
  name: KeyName,
  stored: ReadOutcome,
): Promise<DisputedFields | undefined> {
  const dispute = await unlessRefused(readDispute(keys, name, stored));
  return typeof dispute === 'object' ? disputedFieldsIn(keys, name, dispute) : undefined;
}

export async function disputedFieldsIn(
  keys: Keys,
  { bucket }: KeyName,
  { sides, base, baseText }: Dispute,
): Promise<DisputedFields | undefined> {
  const schema = await unlessRefused(readSchema(keys.engine, bucket));
  const versions = oldestFirst(sides).map(({ head, text }) => ({ ...mergeVersionOf(head), value: text }));
  return disputedFieldsOf(versions, { ...mergeVersionOf(base), value: baseText }, schema?.columns, periodsOf(schema));
}
