/**
 * Journals the writes of a job that consists of numbered steps, so that each step is made and counted once. The job's
 * tally is saved with the next write, and a resumed job goes on from it. The steps after that tally may have been
 * written before the crash; repeating them would overwrite what others have written since.
 */
import * as v from 'valibot';
import type { CausalContext, ReadOutcome, WriteOutcome } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import type { JobFolder } from '../../base/runtime/job.ts';
import { t } from '../../shared/messages/errors.ts';
import { keyId } from '../../shared/same-key.ts';
import { dotsOf, entryOf, hashOfVersion, UndoJournal, type Version, type WriteEntry } from './journal.ts';
import type { Keys } from '../../base/engine/keys.ts';

export interface SteppedJob extends JobFolder {
  /** Wall time in ms. */
  readonly startedAt: number;
  readonly isResumed: boolean;
  checkpoint(change: { hasWritten: true }): Promise<void>;
}

export interface StepWrite extends KeyName, Version {
  readonly writeId?: string;
  /** Marks that the write adds to its context. */
  readonly past?: CausalContext;
  /** Goes into the write's journal entry. */
  readonly notes?: Partial<Pick<WriteEntry, 'fields' | 'merge' | 'before'>>;
  /** The key's versions, and the context that the write replaces. */
  readonly read: Pick<ReadOutcome, 'context' | 'siblings'>;
}

/**
 * A job may continue days after it began, and must not replace the work of that time.
 * @throws ApiError `CHANGED_MEANWHILE` if the job was resumed, and one of the versions was written after it began.
 */
export function refuseLater(job: Pick<SteppedJob, 'startedAt' | 'isResumed'>, siblings: ReadOutcome['siblings']): void {
  if (job.isResumed && siblings.some(({ writtenAt }) => writtenAt > job.startedAt))
    throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
}

export class Steps<Tally extends { readonly done: number }> {
  readonly journal: UndoJournal;
  /** The tally from which the job continues, if it was interrupted after a write. */
  resumed: Tally | undefined;
  readonly #job: SteppedJob;
  /** The positions of the writes before the interruption. Those after `resumed` have their entry. */
  readonly #earlier = new Map<number, Omit<WriteEntry, 'before'> | undefined>();
  /** Identifies the job's own versions, since several steps may write one key. */
  readonly #written = new Set<string>();
  #unsaved: Tally | undefined;
  #begun: Promise<void> | undefined;

  private constructor(job: SteppedJob) {
    this.#job = job;
    this.journal = new UndoJournal(job);
  }

  static async open<Tally extends { readonly done: number }>(
    job: SteppedJob,
    schema: v.GenericSchema<unknown, Tally>,
  ): Promise<Steps<Tally>> {
    const steps = new Steps<Tally>(job);
    const open = new Set<number>();
    for await (const entry of steps.journal.entries()) {
      if (entry.kind === 'write' && entry.at !== undefined) {
        const { before: _, ...write } = entry;
        steps.#earlier.set(entry.at, write);
        steps.#written.add(keyId(entry) + entry.hash);
        open.add(entry.at);
      }
      if (entry.kind !== 'progress') continue;
      const tally = (steps.resumed = v.parse(schema, entry.tally));
      for (const at of open) if (at < tally.done && open.delete(at)) steps.#earlier.set(at, undefined);
    }
    return steps;
  }

  /** Whether the step's write was journaled before the interruption. */
  wasBegun(at: number): boolean {
    return this.#earlier.has(at);
  }

  /** The step's journaled write, unless the tally counts it already. */
  entryAt(at: number): Omit<WriteEntry, 'before'> | undefined {
    return this.#earlier.get(at);
  }

  /**
   * Whether the step's write arrived before the interruption.
   * @throws ApiError `CHANGED_MEANWHILE` if the key was written since, and its history does not show the job's write.
   */
  async wasWritten(keys: Keys, at: number): Promise<boolean> {
    const entry = this.#earlier.get(at);
    if (entry === undefined) return false;
    const { siblings, versions } = await keys.history({ bucket: entry.bucket, key: entry.key });
    if (dotsOf(siblings) === entry.dots) return false;
    if ([...siblings, ...versions].some((version) => hashOfVersion(version) === entry.hash)) return true;
    refuseLater(this.#job, siblings);
    return false;
  }

  /** Like `refuseLater`, but accepts what the job itself has written. */
  refuseOthers(name: KeyName, siblings: ReadOutcome['siblings']): void {
    if (!this.#job.isResumed) return;
    const others = siblings.filter((one) => !this.#written.has(keyId(name) + hashOfVersion(one)));
    refuseLater(this.#job, others);
  }

  /** Call this before each group of steps. The steps before `tally.done` are complete. */
  reach(tally: Tally): void {
    this.#unsaved = tally;
  }

  /** Resolves when the job is known to have changed data. */
  begin(): Promise<void> {
    return (this.#begun ??= this.#job.checkpoint({ hasWritten: true }));
  }

  async write(keys: Keys, at: number, { read, notes, ...put }: StepWrite): Promise<WriteOutcome> {
    await this.begin();
    const progress = this.#unsaved === undefined ? [] : [{ kind: 'progress', tally: this.#unsaved } as const];
    this.#unsaved = undefined;
    const entry = { ...entryOf(put, read.siblings, put), at, ...notes };
    if (this.#job.isResumed) this.#written.add(keyId(put) + entry.hash);
    await this.journal.append([...progress, entry]);
    return keys.put({ ...put, ...(read.context !== '' && { context: read.context }) });
  }
}
