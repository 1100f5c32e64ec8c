/** The job that changes, creates, deletes or merges many records. Its input is a file with one record a line. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { contextOfToken, covers, difference, type ReadOutcome, type WriteOutcome } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, Params, RecordChange, RecordMerge } from '../../contract/index.ts';
import { syncFolder } from '../../base/disk/durable.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { bucket as bucketName, contentType, context, key, optional } from '../../base/formats/schemas.ts';
import { decodeValue } from '../../base/formats/values.ts';
import { type KeyFailure, NO_PROGRESS, PROGRESS, withGroup } from '../../base/runtime/job-progress.ts';
import type { Job, JobKind } from '../../base/runtime/job.ts';
import type { JobRunner } from '../../base/runtime/jobs.ts';
import { t } from '../../shared/messages/errors.ts';
import { keyId } from '../../shared/same-key.ts';
import { dotOf, isLive } from '../../base/formats/versions.ts';
import { splitNonEmptyLines } from '../../base/runtime/data-files.ts';
import type { NotePictures } from '../links/note-pictures.ts';
import { withCounts } from '../reads/get.ts';
import { fieldPatches, meetsCondition, parseRecord, parseSoleRecord, withChanges } from '../records/patch.ts';
import { RowAppender } from '../row-order/appender.ts';
import { DELETION } from '../undo/journal.ts';
import { describeMerge } from '../undo/revert-merge.ts';
import { revertJournal, type UndoPorts } from '../undo/revert.ts';
import { refuseLater, type SteppedJob, Steps, type StepWrite } from '../undo/steps.ts';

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
  v.strictObject({
    key,
    bucket: optional(bucketName),
    context,
    merge: v.nullable(v.strictObject({ value: v.string(), encoding: v.picklist(['utf8', 'base64']), contentType })),
    withPictures: optional(v.boolean()),
  }),
]);

const tally = v.object({ ...PROGRESS, changed: v.number(), hereOnly: v.number(), conflicted: v.number() });
export const TABLE_CHANGE_STATE = v.object({ ...tally.entries, bucket: v.string(), hasWritten: v.boolean() });
const inputLine = v.pipe(v.string(), v.parseJson(), recordChange);

export type TableChangeState = v.InferOutput<typeof TABLE_CHANGE_STATE>;

/** Only a merge that deletes a note needs `pictures`. */
type ChangePorts = UndoPorts & { readonly pictures?: Pick<NotePictures, 'deleteWith'> };

/** A write, an error, or both if only some of the record's fields change. */
interface Plan {
  readonly write?: Omit<StepWrite, 'bucket' | 'key'>;
  readonly error?: ApiError;
}

const INPUT_FILE = 'records.jsonl';
export const NO_TABLE_CHANGE_TALLY = { ...NO_PROGRESS, changed: 0, hereOnly: 0, conflicted: 0 };

export function tableChangeKind(ports: ChangePorts): JobKind<TableChangeState> {
  return {
    name: 'table-change',
    version: 4,
    schema: TABLE_CHANGE_STATE,
    describe: ({ state: { bucket, changed, hereOnly, conflicted } }) => ({
      kind: 'table-change',
      items: [{ bucket, key: '', folder: true }],
      details: { changed, hereOnly, conflicted },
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
    id === undefined ? runner.create({ ...NO_TABLE_CHANGE_TALLY, bucket, hasWritten: false }) : runner.get(id);
  if (job.status !== 'open' || job.state.bucket !== bucket)
    throw new ApiError('BAD_REQUEST', 'id: this job does not wait for records of this bucket');
  await writeRecords(job, records, 'append');
  job.report({ total: job.state.total + records.length });
  return more ? job : job.begin(() => syncFolder(job.scratch));
}

/** Replaces or extends the input of `changeRecords`. */
export async function writeRecords(
  { files, scratch }: Pick<Job, 'files' | 'scratch'>,
  records: readonly RecordChange[],
  mode: 'replace' | 'append',
): Promise<void> {
  await mkdir(scratch, { recursive: true, mode: 0o700 });
  const lines = records.map((record) => `${JSON.stringify(record)}\n`);
  await files[mode](join(scratch, INPUT_FILE), Buffer.from(lines.join('')), { sync: true });
}

/** With `skipsChanged`, a record that no longer is as its change expects counts as done. */
export async function changeRecords(
  { engine, files, log, pictures }: ChangePorts,
  job: SteppedJob & Pick<Job<TableChangeState>, 'id' | 'state' | 'scratch' | 'signal' | 'report'>,
  { skipsChanged = false } = {},
): Promise<void> {
  const { bucket, total } = job.state;
  const keys = openKeys(engine, { batched: true, files });
  const steps = await Steps.open(job, tally);
  const appender = new RowAppender({ engine }, bucket);
  const giveWay = createYielder();
  let progress = steps.resumed ?? { ...NO_TABLE_CHANGE_TALLY, total };
  job.report(progress);

  const apply = async ({ name, change, isRepeated }: Input, at: number): Promise<Applied> => {
    if (isRepeated) throw new ApiError('BAD_REQUEST', 'records: each key only once');
    if (await steps.wasWritten(keys, at)) {
      if ('create' in change) appender.add({ key: name.key, context: (await keys.read(name)).context, index: at });
      return { isWritten: true };
    }
    const read = await withCounts(keys.engine, name, await keys.read(name));
    const planned =
      'merge' in change ? planMerge(name, read, change, createWriteId('tableMerge', job.id)) : plan(read, change);
    if ('delete' in change && change.context === undefined) refuseLater(job, planned.write?.read.siblings ?? []);
    const outcome = planned.write && (await steps.write(keys, at, { ...name, ...planned.write }));
    if (outcome !== undefined && 'create' in change)
      appender.add({ key: name.key, context: outcome.context, index: at });
    return { ...planned, isWritten: outcome !== undefined, outcome };
  };
  for await (const group of readChangeGroups(job.files.stream(join(job.scratch, INPUT_FILE)), bucket, progress.done)) {
    await giveWay();
    job.signal.throwIfAborted();
    steps.reach(progress);
    let { changed, hereOnly, conflicted } = progress;
    const attempts = group.map(async (input, index): Promise<'done' | KeyFailure> => {
      try {
        const run = (): Promise<Applied> => keys.inTurn(input.name, () => apply(input, progress.done + index));
        const takesPictures = pictures !== undefined && 'merge' in input.change && input.change.withPictures === true;
        const { isWritten, outcome, error } = await (takesPictures ? pictures.deleteWith(input.name, run) : run());
        changed += Number(isWritten);
        hereOnly += Number(outcome?.hereOnly === true);
        conflicted += Number(outcome !== undefined && outcome.siblings > 1);
        return error === undefined || skipsChanged ? 'done' : { ...input.name, error };
      } catch (error) {
        return { ...input.name, error };
      }
    });
    const failures = withGroup(progress, await Promise.all(attempts), log);
    await appender.save();
    progress = { ...progress, ...failures, done: progress.done + group.length, changed, hereOnly, conflicted };
    job.report(progress);
  }
  if (progress.done < total) throw new ApiError('NOT_FOUND', t.phrase('jobInputLost'));
}

interface Applied extends Plan {
  readonly isWritten: boolean;
  /** Absent if the write was made before a restart. */
  readonly outcome?: WriteOutcome | undefined;
}

interface Input {
  readonly name: KeyName;
  readonly change: RecordChange;
  /** Two writes of one key would become siblings. */
  readonly isRepeated: boolean;
}

async function* readChangeGroups(
  input: AsyncIterable<Buffer>,
  bucket: string,
  from: number,
): AsyncGenerator<readonly Input[], void> {
  const seen = new Set<string>();
  const group: Input[] = [];
  let at = 0;
  for await (const { bytes } of splitNonEmptyLines(input)) {
    const change = v.parse(inputLine, bytes.toString());
    const name = { bucket: ('merge' in change ? change.bucket : undefined) ?? bucket, key: change.key };
    if (at >= from) group.push({ name, change, isRepeated: seen.has(keyId(name)) });
    seen.add(keyId(name));
    at += 1;
    if (group.length === UNSIZED_KEYS) yield group.splice(0);
  }
  if (group.length > 0) yield group;
}

function planMerge(
  { bucket, key }: KeyName,
  read: ReadOutcome,
  { context, merge }: RecordMerge,
  writeId: string,
): Plan {
  const shown = contextOfToken(bucket, key, context);
  // The undo could not restore a shown sibling that this read lacks.
  if (difference(shown, contextOfToken(bucket, key, read.context)).upper.size > 0)
    return { error: new ApiError('QUORUM_UNREACHABLE', t.phrase('recordOffline')) };
  const replaced = read.siblings.filter(({ dot }) => covers(shown, dotOf(dot)));
  if (replaced.length < 2) return { error: new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile')) };
  const notes = describeMerge(writeId, replaced, read);
  const version = merge && { value: decodeValue(merge.value, merge.encoding), contentType: merge.contentType };
  return { write: { read: { ...read, context }, ...(version ?? DELETION), writeId, notes } };
}

function plan(read: ReadOutcome, change: Exclude<RecordChange, RecordMerge>): Plan {
  const exists = read.siblings.some(isLive);
  if ('create' in change) {
    if (exists) return { error: new ApiError('KEY_EXISTS', t.phrase('moveTargetTaken')) };
    return { write: { read, value: Buffer.from(change.create), contentType: 'application/json' } };
  }
  if (read.siblings.length === 0 && read.isMaybeStale && !read.ownersChanging)
    return { error: new ApiError('QUORUM_UNREACHABLE', t.phrase('recordOffline')) };
  if (!exists) return { error: new ApiError('NOT_FOUND', t.phrase('noSuchRecord')) };
  if ('delete' in change) return { write: { read: { ...read, context: change.context ?? read.context }, ...DELETION } };
  if (read.siblings.length > 1) return { error: new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst')) };
  const record = parseSoleRecord(read.siblings);
  if (record === undefined) return { error: new ApiError('BAD_REQUEST', t.phrase('notARecord')) };

  const differing = change.fields.filter(({ field, to }) => (record.fields.get(field) ?? null) !== to);
  const applied = differing.filter((patch) => meetsCondition(patch, record.fields));
  const text = withChanges(record.text, applied);
  const fields = applied.map(({ field, to }) => ({ field, to }));
  return {
    ...(applied.length > 0 && {
      write: { read, value: Buffer.from(text), contentType: record.contentType, notes: { fields } },
    }),
    ...(applied.length < differing.length && {
      error: new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile')),
    }),
  };
}
