/**
 * The job that renames choices. It lists the records to rewrite, renames the choices in the schema, changes the formulas
 * of linking tables, and then rewrites the records. The reverse rename undoes it. See main/data/columns/README.md.
 */
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { ChoiceRename, ColumnSpec, Params, RecordChange, TableSchema } from '../../contract/index.ts';
import { syncFolder } from '../../base/disk/durable.ts';
import { listPages, readKeysInGroups } from '../../base/engine/every-key.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { Job, JobKind } from '../../base/runtime/job.ts';
import type { JobRunner, Jobs } from '../../base/runtime/jobs.ts';
import {
  currentChoice,
  formerNames,
  hasChoices,
  ownerOfName,
  renamedValue,
  type Renames,
} from '../../shared/columns/choices.ts';
import { t } from '../../shared/messages/errors.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { linkedFormulaChanges } from '../columns/choice-references.ts';
import { fieldMeant } from '../columns/field-meant.ts';
import { listSchemas, readSchema, updateSchema } from '../columns/schemas.ts';
import { parseSoleRecord } from '../records/patch.ts';
import type { UndoPorts } from '../undo/revert.ts';
import { changeRecords, NO_TABLE_CHANGE_TALLY, TABLE_CHANGE_STATE, writeRecords } from './table-change.ts';

export interface ChoiceRenames {
  /** Returns the job's id. */
  start(request: Params<'renameChoices'>): Promise<string>;
}

const STATE = v.object({
  ...TABLE_CHANGE_STATE.entries,
  field: v.string(),
  renames: v.pipe(v.array(v.object({ from: v.string(), to: v.string() })), v.readonly()),
  /** The last step that is complete. */
  reached: v.picklist(['start', 'plan', 'schema']),
  undoes: v.exactOptional(v.string()),
  undoneBy: v.exactOptional(v.string()),
});

type State = v.InferOutput<typeof STATE>;
type RenameJob = Job<State>;

const NEW = { ...NO_TABLE_CHANGE_TALLY, hasWritten: false, reached: 'start' } as const;
const QUORUM = { withQuorum: true };

export async function openChoiceRenames(jobs: Jobs, ports: UndoPorts): Promise<ChoiceRenames> {
  const starts = new SerialQueue();
  const kind: JobKind<State> = {
    name: 'choice-rename',
    version: 1,
    schema: STATE,
    describe: ({ state: { bucket, field, renames, changed, undoes, undoneBy } }) => ({
      kind: 'choice-rename',
      items: [{ bucket, key: '', folder: true }],
      details: { field, renames, changed },
      ...(undoes !== undefined && { undoes }),
      ...(undoneBy !== undefined && { undoneBy }),
    }),
    run,
    hasChanged: ({ reached, undoneBy }) => reached === 'schema' && undoneBy === undefined,
    startUndo: (job) => inTurn(job.state.bucket, () => startUndo(job)),
  };
  const runner: JobRunner<State> = await jobs.open(kind);

  /** A job must not list records that an earlier one has yet to rewrite. */
  function inTurn(bucket: string, begin: () => Promise<RenameJob>): Promise<RenameJob> {
    return starts.run(async () => {
      for (const job of runner.list()) if (job.state.bucket === bucket) await job.ended();
      return begin();
    });
  }

  async function start(request: Pick<State, 'bucket' | 'field' | 'renames' | 'undoes'>): Promise<RenameJob> {
    const schema = await readSchema(ports.engine, request.bucket, QUORUM);
    // An undo must not turn to another column if its own has been removed.
    const field = request.undoes === undefined ? fieldMeant(request.field, schema) : request.field;
    checkedColumn(schema, { ...request, field });
    return runner.create({ ...NEW, ...request, field }).begin();
  }

  /** A second undo of a job returns the first, unless that ended before it renamed anything. */
  async function startUndo(job: RenameJob): Promise<RenameJob> {
    const { bucket, field, renames } = job.state;
    const earlier = runner.list().find(({ state }) => state.undoes === job.id && state.reached === 'schema');
    if (earlier !== undefined) return earlier;
    if (!job.canUndo) return job;
    return start({ bucket, field, renames: renames.map(({ from, to }) => ({ from: to, to: from })), undoes: job.id });
  }

  async function run(job: RenameJob): Promise<void> {
    if (job.state.reached === 'start') await planRecords(ports, job);
    if (job.state.reached === 'plan') await renameInSchema(ports, job);
    await runner.find(job.state.undoes ?? '')?.checkpoint({ undoneBy: job.id });
    await renameInLinkingTables(ports, job);
    // A record that keeps a former name is still read correctly.
    await changeRecords(ports, job, { skipsChanged: true });
  }

  return { start: async (request) => (await inTurn(request.bucket, () => start(request))).id };
}

function mapOf(renames: readonly ChoiceRename[]): Renames {
  return new Map(renames.map(({ from, to }) => [from, to]));
}

/** @throws ApiError `NOT_FOUND` for a missing column or choice, and `BAD_REQUEST` for a name that is taken. */
function checkedColumn({ columns }: TableSchema, { field, renames }: Pick<State, 'field' | 'renames'>): ColumnSpec {
  const column = columns.find((one) => one.field === field && hasChoices(one));
  if (column === undefined) throw new ApiError('NOT_FOUND', t.phrase('noChoiceColumn', { field }));
  for (const { from, to } of renames) {
    if (column.choices?.includes(from) !== true)
      throw new ApiError('NOT_FOUND', t.phrase('noSuchChoice', { name: from }));
    const choice = ownerOfName(column, to) ?? from;
    if (choice === to) throw new ApiError('BAD_REQUEST', t.phrase('choiceTaken', { name: to }));
    if (choice !== from) throw new ApiError('BAD_REQUEST', t.phrase('formerChoiceName', { name: to, choice }));
  }
  return column;
}

/** @throws ApiError `BAD_REQUEST` if a record holds a new name already, because an undo would rename that value too. */
async function planRecords({ engine }: UndoPorts, job: RenameJob): Promise<void> {
  const { bucket, field } = job.state;
  const column = checkedColumn(await readSchema(engine, bucket, QUORUM), job.state);
  const renames = mapOf(job.state.renames);
  const rename = (name: string): string => renames.get(currentChoice(column, name)) ?? currentChoice(column, name);
  const fresh = [...renames.values()].filter((name) => ownerOfName(column, name) === undefined);
  const keys = openKeys(engine, { batched: true });
  const records: RecordChange[] = [];
  for await (const { entries } of listPages(engine, { bucket, prefix: '' })) {
    const reads = readKeysInGroups(
      entries.map(({ key }) => key),
      (key) => keys.read({ bucket, key }),
    );
    for await (const { key, found } of reads) {
      job.signal.throwIfAborted();
      for (const written of found.siblings.flatMap((sibling) => parseSoleRecord([sibling])?.fields.get(field) ?? [])) {
        const stored: unknown = JSON.parse(written);
        const name = fresh.find((one) => [stored].flat().includes(one));
        if (name !== undefined) throw new ApiError('BAD_REQUEST', t.phrase('choiceNameStored', { key, name }));
        const value = renamedValue(stored, rename);
        if (value !== stored && found.siblings.length === 1)
          records.push({ key, fields: [{ field, to: JSON.stringify(value), ifOneOf: [written] }] });
      }
    }
  }
  await writeRecords(job, records, 'replace');
  await syncFolder(job.scratch);
  await job.checkpoint({ reached: 'plan', total: records.length });
}

async function renameInSchema({ engine }: UndoPorts, job: RenameJob): Promise<void> {
  const { bucket, field } = job.state;
  const renames = mapOf(job.state.renames);
  await updateSchema(
    engine,
    bucket,
    (draft) => {
      if (!draft.hasRenamed(field, renames)) draft.renameChoices(checkedColumn(draft.schema, job.state), renames);
    },
    QUORUM,
  );
  await job.checkpoint({ reached: 'schema' });
}

async function renameInLinkingTables({ engine }: UndoPorts, { state }: RenameJob): Promise<void> {
  const schemas = new Map((await listSchemas(engine)).map(({ bucket, schema }) => [bucket, schema]));
  const column = schemas.get(state.bucket)?.columns.find(({ field }) => field === state.field);
  if (column === undefined) return;
  for (const { bucket, field, from, to } of linkedFormulaChanges(schemas, column, formerNames(column)))
    await updateSchema(engine, bucket, (draft) => {
      if (draft.schema.columns.some((one) => one.field === field && one.formula === from))
        draft.change([{ column: field, set: { formula: to } }]);
    });
}
