/** Finds the earlier attempts of a write in a read. */
import { dotInToken, hasOtherValue, type ReadOutcome, writesWithId } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import type { KeyWrite } from './decision.ts';

/** Whether the key holds the write with this id, or has recently replaced it. */
export function hasWrite({ bucket, key }: KeyName, read: ReadOutcome, writeId: string | undefined): boolean {
  if (writeId === undefined) return false;
  const { context, siblings, replaced = [] } = read;
  return (
    dotInToken(bucket, key, context, writeId) !== undefined ||
    siblings.some((sibling) => sibling.writeId === writeId) ||
    writesWithId(replaced, writeId).length > 0
  );
}

/** Whether the key has recorded the write's id, but only with other values. The engine refuses such a write. */
export function reusesId({ siblings, replaced = [] }: ReadOutcome, { writeId, ...content }: KeyWrite): boolean {
  return writeId !== undefined && hasOtherValue(siblings, replaced, { writeId, ...content });
}
