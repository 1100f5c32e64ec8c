/** Runs `keepBoth` as a job, which continues after a crash. Its undo restores the conflict. */
import * as v from 'valibot';
import { createWriteId, writeKind } from '../../../p2p/write-id.ts';
import type { Keys } from '../../base/engine/keys.ts';
import type { KeyName, Result } from '../../contract/index.ts';
import { type JobProgress, NO_PROGRESS, PROGRESS } from '../../base/runtime/job-progress.ts';
import type { Job, JobKind } from '../../base/runtime/job.ts';
import type { JobRunner } from '../../base/runtime/jobs.ts';
import { type MovingKeys, rejoinRecords } from '../../data/moves/index.ts';
import { hashOfVersion, UndoJournal } from '../../data/undo/journal.ts';
import { revertMerge } from '../../data/undo/revert-merge.ts';
import { revertJournal, type UndoPorts } from '../../data/undo/revert.ts';
import { type KeepBoth, keepBoth } from './keep-both.ts';

interface State extends KeepBoth, JobProgress {
  /** From then on, `others` names the siblings that the job has found. */
  readonly hasBegun: boolean;
  readonly keys: readonly string[];
}

interface Ports extends UndoPorts {
  readonly moves: MovingKeys;
}

export type KeepBothJobs = JobRunner<State>;

const strings = v.pipe(v.array(v.string()), v.readonly());
const STATE = v.object({
  ...PROGRESS,
  bucket: v.string(),
  key: v.string(),
  dot: v.string(),
  others: v.exactOptional(strings),
  hasBegun: v.boolean(),
  keys: strings,
});

export function keepBothKind(ports: Ports): JobKind<State> {
  return {
    name: 'keep-both',
    version: 2,
    schema: STATE,
    // A request waits for each job, so the limits on requests apply.
    limits: { running: Infinity },
    describe: ({ state }) => ({ kind: 'keep-both', items: [nameOf(state)], details: { keys: state.keys } }),
    run: (job) => ports.moves.inTurn(nameOf(job.state), () => run(ports, job)),
    hasChanged: ({ hasBegun }) => hasBegun,
    undo: (job) => undo(ports, job),
  };
}

/** Resolves when the job is done. @throws ApiError as `keepBoth` does. */
export async function runKeepBoth(jobs: KeepBothJobs, request: KeepBoth): Promise<Result<'keepBoth'>> {
  const job = await jobs.create({ ...NO_PROGRESS, ...request, hasBegun: false, keys: [] }).begin();
  try {
    return { keys: (await job.result()).keys, job: job.id };
  } catch (error) {
    if (job.status === 'failed' && !job.canUndo) await job.forget();
    throw error;
  }
}

async function run({ engine, moves }: Ports, job: Job<State>): Promise<void> {
  const { dot, hasBegun } = job.state;
  const name = nameOf(job.state);
  let { others } = job.state;
  if (hasBegun) {
    const { siblings } = await moves.read(name);
    others = others?.filter((other) => siblings.some((one) => one.dot === other));
  }
  job.signal.throwIfAborted();
  if (hasBegun && others?.length === 0) return job.report({ done: job.state.total });
  const journal = new UndoJournal(job);
  const writerOf = (member: string): string => engine.personOf(member) ?? engine.nameOf(member);
  await keepBoth(moves, { ...name, dot, ...(others && { others }) }, writerOf, {
    begin: (found) => job.checkpoint(hasBegun ? {} : { hasBegun: true, others: found, total: found.length }),
    journal: (entry) => journal.append([entry]),
    added(key) {
      const keys = [...new Set([...job.state.keys, key])];
      job.report({ keys, done: keys.length });
      job.signal.throwIfAborted();
    },
  });
  job.report({ done: job.state.total });
}

/** Copies are deleted only after their versions are back, so that each version is always at some key. */
async function undo(ports: Ports, job: Job<State>): Promise<void> {
  const { moves } = ports;
  const { others = [], keys } = job.state;
  const name = nameOf(job.state);
  if ((await moves.inTurn(name, () => restoreCopied(moves, job))) === 'kept')
    return job.report({ kept: keys.length + 1 });
  job.report({ kept: 0 });
  await revertJournal(ports, job);
  for await (const isBack of rejoinRecords(moves, name, others)) {
    const { done, total, kept = 0 } = job.state;
    job.report({ done: done + 1, total: total + 1, kept: kept + Number(!isBack) });
  }
}

async function restoreCopied(keys: Keys, job: Job<State>): Promise<'reverted' | 'kept'> {
  for await (const entry of new UndoJournal(job).entries()) {
    if (entry.kind !== 'write' || entry.merge === undefined) continue;
    // After a move away from the key, a member writes the kept version again.
    const { writeId } =
      (await keys.read(nameOf(entry))).siblings.find(
        (one) => writeKind(one) === 'follow' && hashOfVersion(one) === entry.hash,
      ) ?? entry.merge;
    return revertMerge(keys, entry, { ...entry.merge, writeId }, createWriteId('undo', job.id));
  }
  return 'reverted';
}

function nameOf({ bucket, key }: KeyName): KeyName {
  return { bucket, key };
}
