/** One undo step for many records. It is a job of the member, so it goes on when the window closes. */
import type { Api, FieldPatch, Job, RecordChange } from '../../../../main/contract/index.ts';
import { CALL_CHARS, startInPieces } from '../../../../main/shared/table-change.ts';
import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
import { displayMessageOf } from '../../../client/client.ts';
import { errorText } from '../../../client/error-text.ts';
import type { FollowJob } from '../../../client/follow-job.ts';
import type { RecordStep, StepResult } from '../../history/deletion/deleted-records.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import type { RowWriter } from '../../editor/saving/row-writer.svelte.ts';
import { t } from './messages.ts';
import { rowFieldJson, type FieldChange, type UnsavedCell } from '../../editor/saving/field-change.ts';

export interface JobPorts extends Pick<Api, 'startTableChange' | 'stopJob' | 'undoJob'> {
  readonly follow: FollowJob;
  /** Called for each run and undo. */
  readonly onStart?: () => void;
}

export interface JobPlan {
  readonly message: 'recordsChanged' | 'recordsCreated' | 'recordsDeleted';
  /** Called before the first run and before each redo. */
  readonly records: () => readonly RecordChange[] | Promise<readonly RecordChange[]>;
  /** The cells that the table shows as changed until the job ends. */
  readonly cells?: readonly FieldChange[];
  /** The number of cells that the plan has left out. */
  readonly leftOut?: number;
  /** Changes or reverts the rows in conflict, which a job refuses. @returns the number of rows that it has written. */
  readonly writeDisputed?: (isUndo: boolean) => Promise<number>;
}

type JobTable = Pick<RecordTable, 'bucket' | 'showUnsaved' | 'settle' | 'refresh'>;

export class JobStep implements RecordStep {
  readonly #table: JobTable;
  readonly #writer: Pick<RowWriter, 'alone'>;
  readonly #ports: JobPorts;
  readonly #plan: JobPlan;
  #keys: readonly string[] = [];
  #isStopped = false;
  #passes = $state(0);
  /** `null` until the member has the whole change. */
  job = $state.raw<Job | null>(null);

  constructor(table: JobTable, writer: Pick<RowWriter, 'alone'>, ports: JobPorts, plan: JobPlan) {
    this.#table = table;
    this.#writer = writer;
    this.#ports = ports;
    this.#plan = plan;
  }

  get isRunning(): boolean {
    return this.#passes > 0;
  }

  /** Whether there is nothing to undo. */
  get isSuperseded(): boolean {
    return !this.isRunning && this.job?.canUndo !== true && this.#plan.writeDisputed === undefined;
  }

  redo(): Promise<StepResult | null> {
    this.#isStopped = false;
    const disputed = this.#plan.writeDisputed?.(false);
    return this.#pass(false, async () => {
      this.job = null;
      const job = await this.#follow(await this.#start());
      const { message, leftOut = 0 } = this.#plan;
      const count = (job.kind === 'table-change' ? job.details.changed : 0) + ((await disputed) ?? 0);
      const skipped = leftOut === 0 ? [] : [t('cellsSkipped', { count: leftOut })];
      return { ...noticeOf(job, t(message, { count }), skipped), ...(job.canUndo && { step: this }) };
    });
  }

  undo(): Promise<StepResult | null> {
    this.stop();
    const disputed = this.#plan.writeDisputed?.(true);
    return this.#pass(true, async () => {
      if (this.job?.canUndo === true)
        return undoNotice(await this.#follow(await this.#ports.undoJob({ id: this.job.id })), await disputed);
      const count = (await disputed) ?? 0;
      return count === 0 ? null : { tone: 'success', text: t('recordsUndone', { count }) };
    });
  }

  /** Records that are already written stay changed. */
  stop(): void {
    this.#isStopped = true;
    if (this.job?.state === 'running') this.#ports.stopJob({ id: this.job.id }).catch(() => undefined);
  }

  async #pass(isUndo: boolean, work: () => Promise<StepResult | null>): Promise<StepResult | null> {
    const optimisticCells = (this.#plan.cells ?? []).map(({ seen, column, written }) => ({
      key: seen.key,
      column,
      written: isUndo ? rowFieldJson(seen, column) : written,
    }));
    this.#passes += 1;
    this.#ports.onStart?.();
    this.#table.showUnsaved(optimisticCells);
    try {
      return await this.#writer.alone(work);
    } catch (error) {
      return { tone: 'error', text: displayMessageOf(error), ...(!isUndo && this.job !== null && { step: this }) };
    } finally {
      for (const cell of optimisticCells) this.#table.settle(cell, undefined);
      if (optimisticCells.length === 0) await this.#table.refresh(this.#keys).catch(() => undefined);
      this.#passes -= 1;
    }
  }

  async #start(): Promise<Job> {
    const records = await this.#plan.records();
    this.#keys = records.map(({ key }) => key);
    this.job = await startInPieces(this.#ports, { bucket: this.#table.bucket, records }, CALL_CHARS);
    return this.#isStopped ? this.#ports.stopJob({ id: this.job.id }) : this.job;
  }

  async #follow(job: Job): Promise<Job> {
    this.job = job;
    return (this.job = await this.#ports.follow(job, (changed) => (this.job = changed)));
  }
}

/**
 * Groups cells by record. A cell changes only while it has the value that the user saw.
 * @param savedValues The other values that a cell may have, because an earlier change of it is not saved.
 */
export function recordChanges(
  cells: readonly FieldChange[],
  savedValues: (cell: UnsavedCell) => readonly (string | undefined)[],
): readonly RecordChange[] {
  const byKey = new Map<string, readonly FieldPatch[]>();
  for (const { seen, column, written } of cells) {
    const ifOneOf = [rowFieldJson(seen, column), ...savedValues({ key: seen.key, column, written })].map(
      (value) => value ?? null,
    );
    byKey.set(seen.key, [...(byKey.get(seen.key) ?? []), { field: column, to: written ?? null, ifOneOf }]);
  }
  return [...byKey].map(([key, fields]) => ({ key, fields }));
}

/** @param others The number of rows that were reverted outside the job. */
export function undoNotice(job: Job, others = 0): StepResult {
  const { done, failed, kept = 0 } = job;
  const left = kept === 0 ? [] : [t('recordsKept', { count: kept })];
  return noticeOf(job, t('recordsUndone', { count: done - failed - kept + others }), left);
}

function noticeOf({ state, failed, failures: [first], error }: Job, text: string, more: readonly string[]): StepResult {
  const remarks = [
    ...more,
    ...(first === undefined
      ? []
      : [t('recordsFailed', { count: failed, record: visibleTitle(first.key), reason: errorText(first) })]),
    ...(error === undefined ? [] : [errorText(error)]),
  ];
  return { tone: remarks.length === 0 && state !== 'stopped' ? 'success' : 'info', text: [text, ...remarks].join(' ') };
}
