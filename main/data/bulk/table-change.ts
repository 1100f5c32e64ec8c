/** The job that changes, creates or deletes many records of one bucket. Its input is a file with one record a line. */
import { appendFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { FieldPatch, Params, RecordChange } from '../../contract/index.ts';
import { syncFolder } from '../../base/disk/durable.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { BulkAccess } from '../../base/engine/offline-fallback.ts';
import { context, key, optional } from '../../base/formats/schemas.ts';
import { type KeyFailure, NO_PROGRESS, PROGRESS, withGroup } from '../../base/runtime/job-progress.ts';
import type { Job, JobKind } from '../../base/runtime/job.ts';
import type { JobRunner } from '../../base/runtime/jobs.ts';
import { withField } from '../../shared/fields/record.ts';
import { t } from '../../shared/messages/errors.ts';
import { withCounts } from '../moves/reads.ts';
import { isLive } from '../moves/writes.ts';
import { fieldPatches, parseRecord, recordOf } from '../records/patch.ts';
import { DELETION, linesOf } from '../undo/journal.ts';
import { revertJournal, type UndoPorts } from '../undo/revert.ts';
import { Steps, type StepWrite } from '../undo/steps.ts';

export const recordChange = v.union([
  v.strictObject({ key, fields: fieldPatches }),
  v.strictObject({
    key,
    create: v.pipe(
      v.string(),
      v.check((text) => parseRecord(text) !== undefined, 'the text of a JSON object'),
    ),
  }),
  v.strictObject({ key, delete: v.literal(true), context: optional(context) }),
]);

const tally = v.object({ ...PROGRESS, changed: v.number() });
const state = v.object({ ...tally.entries, bucket: v.string(), hasWritten: v.boolean() });
const inputLine = v.pipe(v.string(), v.parseJson(), recordChange);

export type TableChangeState = v.InferOutput<typeof state>;

/** A write, an error, or both if only some of the record's fields change. */
interface Plan {
  readonly write?: Omit<StepWrite, 'bucket' | 'key'>;
  readonly error?: ApiError;
}

const INPUT_FILE = 'records.jsonl';

export function tableChangeKind(ports: UndoPorts): JobKind<TableChangeState> {
  return {
    name: 'table-change',
    version: 1,
    schema: state,
    describe: ({ state: { bucket, changed } }) => ({
      kind: 'table-change',
      items: [{ bucket, key: '', folder: true }],
      details: { changed },
    }),
    run: (job) => changeRecords(ports, job),
    hasChanged: ({ hasWritten }) => hasWritten,
    undo: (job) => revertJournal(ports, job),
  };
}

export async function startTableChange(
  runner: JobRunner<TableChangeState>,
  { bucket, records, id, more = false }: Params<'startTableChange'>,
): Promise<Job<TableChangeState>> {
  const job =
    id === undefined ? runner.create({ ...NO_PROGRESS, bucket, changed: 0, hasWritten: false }) : runner.get(id);
  if (job.status !== 'open' || job.state.bucket !== bucket)
    throw new ApiError('BAD_REQUEST', 'id: this job does not wait for records of this bucket');
  await mkdir(job.scratch, { recursive: true, mode: 0o700 });
  const lines = records.map((record) => `${JSON.stringify(record)}\n`);
  await appendFile(join(job.scratch, INPUT_FILE), lines.join(''), { flush: true });
  job.report({ total: job.state.total + records.length });
  return more ? job : job.begin(() => syncFolder(job.scratch));
}

async function changeRecords({ engine, log }: UndoPorts, job: Job<TableChangeState>): Promise<void> {
  const { bucket, total } = job.state;
  const batched = inBatches(engine);
  const keys = new BulkAccess(batched, true);
  const steps = await Steps.open(job, tally);
  const giveWay = createYielder();
  let progress = steps.resumed ?? { ...NO_PROGRESS, total, changed: 0 };
  job.report(progress);

  const apply = async ({ change, isRepeated }: Input, at: number): Promise<Plan & { isWritten: boolean }> => {
    if (isRepeated) throw new ApiError('BAD_REQUEST', 'records: each key only once');
    if (await steps.wasWritten(keys, at)) return { isWritten: true };
    const planned = await plan(batched, keys, bucket, change);
    // A job may continue days later. A deletion without a context would then take the edits of that time.
    if (job.isResumed && 'delete' in change && change.context === undefined)
      steps.refuseLater(planned.write?.read.siblings ?? []);
    if (planned.write !== undefined) await steps.write(keys, at, { bucket, key: change.key, ...planned.write });
    return { ...planned, isWritten: planned.write !== undefined };
  };
  for await (const group of groupsIn(join(job.scratch, INPUT_FILE), progress.done)) {
    await giveWay();
    job.signal.throwIfAborted();
    steps.reach(progress);
    let { changed } = progress;
    const attempts = group.map(async (input, index): Promise<'done' | KeyFailure> => {
      try {
        const { isWritten, error } = await apply(input, progress.done + index);
        changed += Number(isWritten);
        return error === undefined ? 'done' : { key: input.change.key, error };
      } catch (error) {
        return { key: input.change.key, error };
      }
    });
    const failures = withGroup(progress, await Promise.all(attempts), log);
    progress = { ...progress, ...failures, done: progress.done + group.length, changed };
    job.report(progress);
  }
  if (progress.done < total) throw new ApiError('NOT_FOUND', t.phrase('jobInputLost'));
}

interface Input {
  readonly change: RecordChange;
  /** Two writes of one key would become siblings. */
  readonly isRepeated: boolean;
}

async function* groupsIn(path: string, from: number): AsyncGenerator<readonly Input[], void> {
  const seen = new Set<string>();
  const group: Input[] = [];
  let at = 0;
  for await (const { bytes } of linesOf(path)) {
    if (bytes.length === 0) continue;
    const change = v.parse(inputLine, bytes.toString());
    if (at >= from) group.push({ change, isRepeated: seen.has(change.key) });
    seen.add(change.key);
    at += 1;
    if (group.length === UNSIZED_KEYS) yield group.splice(0);
  }
  if (group.length > 0) yield group;
}

async function plan(engine: Engine, keys: BulkAccess, bucket: string, change: RecordChange): Promise<Plan> {
  const name = { bucket, key: change.key };
  const read = await withCounts(engine, name, await keys.read(name));
  const exists = read.siblings.some(isLive);
  if ('create' in change) {
    if (exists) return { error: new ApiError('KEY_EXISTS', t.phrase('moveTargetTaken')) };
    return { write: { read, value: Buffer.from(change.create), contentType: 'application/json' } };
  }
  if (read.siblings.length === 0 && read.isMaybeStale)
    return { error: new ApiError('QUORUM_UNREACHABLE', t.phrase('recordOffline')) };
  if (!exists) return { error: new ApiError('NOT_FOUND', t.phrase('noSuchRecord')) };
  if ('delete' in change) return { write: { read: { ...read, context: change.context ?? read.context }, ...DELETION } };
  if (read.siblings.length > 1) return { error: new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst')) };
  const record = recordOf(read.siblings);
  if (record === undefined) return { error: new ApiError('BAD_REQUEST', t.phrase('notARecord')) };

  const valueOf = ({ field }: FieldPatch): string | null => record.fields.get(field) ?? null;
  const differing = change.fields.filter((patch) => valueOf(patch) !== patch.to);
  const applied = differing.filter((patch) => patch.ifOneOf?.includes(valueOf(patch)) ?? true);
  const text = applied.reduce((source, { field, to }) => withField(source, field, to ?? undefined), record.text);
  const fields = applied.map(({ field, to }) => ({ field, to }));
  return {
    ...(applied.length > 0 && { write: { read, value: Buffer.from(text), contentType: record.contentType, fields } }),
    ...(applied.length < differing.length && {
      error: new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile')),
    }),
  };
}
