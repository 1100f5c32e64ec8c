/** The steps of a patch: it sets fields, and then adds to counts. The writes are not atomic, but a retry completes them. */
import { randomUUID } from 'node:crypto';
import type { ReadOutcome } from '../../../p2p/index.ts';
import { type EngineHost, engineOf } from '../../base/engine/call.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Params, PatchResult } from '../../contract/index.ts';
import { withField } from '../../shared/fields/record.ts';
import { readPeriods } from '../columns/schemas.ts';
import { hasAddition } from '../counts/add.ts';
import type { CountsHost } from '../counts/calls.ts';
import { toAddition } from '../counts/counts.ts';
import { showRead } from '../reads/get.ts';
import { hasAmendment, prepareAmendment } from '../records/disputes/amend.ts';
import { decidePatch, parseRecord, type PatchDecision, patchWriteId, toPatchResult } from '../records/patch.ts';
import { isConditional } from '../records/updates/conditions.ts';
import type { RunStep, Stored } from '../records/updates/update-key.ts';

export async function patchKey(
  host: EngineHost & CountsHost,
  given: Params<'patch'>,
  run: RunStep,
): Promise<PatchResult> {
  // The id also finds the tag of a conditional write.
  const patch = isConditional(given) ? { writeId: randomUUID(), ...given } : given;
  const { fields, add = [], inConflict = false, writeId } = patch;
  // A false condition takes precedence over invalid input.
  if (!isConditional(patch)) countedFields(patch);
  const engine = engineOf(host);
  const keys = openKeys(engine, { timeoutMs: patch.timeoutMs });
  const onlyAdds = fields.length === 0 && add.length > 0;
  let hasAdded = add.length === 0;

  function decideAddition(read: ReadOutcome): Promise<PatchDecision> {
    hasAdded = true;
    return host.session.counts.decideAddition(patch, add, read);
  }

  async function decideFirst(stored: Stored): Promise<PatchDecision> {
    const counts = countedFields(patch);
    if (onlyAdds && !inConflict) return decideAddition(stored.read);
    const shown = await stored.show();
    const { self } = host.session.counts;
    const read = inConflict ? await prepareAmendment(keys, { patch, counts, shown, self }, stored) : stored.read;
    if ('writes' in read) return read;
    if (onlyAdds) return decideAddition(read);
    const periods = patch.seen && (await readPeriods(engine, patch.bucket));
    return decidePatch(patch, read === stored.read ? shown : await showRead(engine, patch, read), periods);
  }

  async function findAttempt(read: ReadOutcome): Promise<boolean> {
    if (fields.length > 0) return inConflict && hasAmendment(keys, patch, read);
    return (
      given.writeId !== undefined && hasAddition(keys, { bucket: patch.bucket, key: patch.key }, read, given.writeId)
    );
  }

  const writeIds = writeId === undefined ? [] : [patchWriteId(writeId, fields)];
  const first = toPatchResult(await run({ writeIds, findAttempt, decide: decideFirst }));
  if (hasAdded) return first;
  return withAddition(first, toPatchResult(await run({ decide: ({ read }) => decideAddition(read) })));
}

/** @throws ApiError `BAD_REQUEST` if an amount is invalid, or if a field occurs twice. */
function countedFields({ fields, add = [] }: Params<'patch'>): readonly string[] {
  const names = [...fields, ...add.map(toAddition)].map(({ field }) => field);
  if (new Set(names).size < names.length) throw new ApiError('BAD_REQUEST', 'add: each field only once');
  return names.slice(fields.length);
}

function withAddition({ applied, disputed, text }: PatchResult, added: PatchResult): PatchResult {
  const both = { ...added, applied: [...applied, ...added.applied] };
  if (disputed === undefined || text === null) return both;
  // The sibling that was added to lacks the changes of the others.
  const sums = [...(parseRecord(added.text ?? '')?.fields ?? [])].filter(([field]) => added.applied.includes(field));
  return { ...both, text: sums.reduce((source, [field, sum]) => withField(source, field, sum), text), disputed };
}
