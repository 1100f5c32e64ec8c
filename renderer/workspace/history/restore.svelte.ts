/**
 * State of restoring a folder, or some of its records, to a given time. The preview, the restore and its undo are one
 * job of the member.
 *
 *   choose ─▶ looking ─▶ review ─▶ running ─▶ done ─▶ undoing ─▶ undone
 */
import { SvelteMap } from 'svelte/reactivity';
import type { Api, Job, KeyRow, RestoreChange, RestoreDetails } from '../../../main/contract/index.ts';
import { mayBeFileDate } from '../../../main/shared/file-date.ts';
import type { FieldLabels } from '../../content/columns/field-labels.ts';
import { describeChange } from './describe-change.ts';
import { findBulkEdits, timeBefore, writtenSince, type KeyWrite, type RestorePoint } from './bulk-edits.ts';
import { t } from './messages.ts';
import { displayMessageOf } from '../../client/client.ts';
import { errorText } from '../../client/error-text.ts';
import type { FollowJob } from '../../client/follow-job.ts';
import { readHistory, readKey } from '../../../main/shared/reads.ts';

export type RestorePhase = 'choose' | 'looking' | 'review' | 'running' | 'done' | 'undoing' | 'undone';

type BackApi = Pick<
  Api,
  'previewRestore' | 'restoreChanges' | 'runRestore' | 'stopJob' | 'undoJob' | 'keys' | 'get' | 'history'
>;

/** The maximum number of rows scanned for bulk edits. */
const ROWS_MAX = 5_000;
const ROWS_A_PAGE = 1_000;
/** The maximum number of histories fetched to find the start of a bulk edit. */
const HISTORIES_MAX = 1_000;
const HISTORIES_AT_ONCE = 16;

export class FolderRestore {
  readonly #api: BackApi;
  readonly #follow: FollowJob;
  readonly bucket: string;
  /** `null` for the whole folder. */
  readonly keys: readonly string[] | null;
  /** Counts previews, so that late responses for an earlier preview can be ignored. */
  #previews = 0;
  #isStopped = false;

  phase = $state<RestorePhase>('choose');
  /** The value of the date and time field, in local time. It is empty while the field is incomplete. */
  time = $state('');
  /** The previewed time in wall-clock milliseconds. */
  at = $state(0);
  /** The validation error of the time field, set on submit. */
  timeError = $state<string | null>(null);
  /** Bulk edits to suggest as restore points. */
  bulkEdits = $state.raw<readonly RestorePoint[]>([]);
  /** The description of each record's change, by key. `describe()` fills it. */
  readonly descriptions = new SvelteMap<string, (labels?: FieldLabels) => string>();
  /** The records that the restore would change. */
  found = $state.raw<readonly RestoreChange[]>([]);
  job = $state.raw<Job | null>(null);
  error = $state<string | null>(null);

  constructor(api: BackApi, follow: FollowJob, bucket: string, keys: readonly string[] | null) {
    this.#api = api;
    this.#follow = follow;
    this.bucket = bucket;
    this.keys = keys;
    this.time = toFieldValue(Date.now() - 3_600_000);
  }

  get details(): RestoreDetails | null {
    return this.job?.kind === 'restore' ? this.job.details : null;
  }

  get isRunning(): boolean {
    return this.phase === 'looking' || this.phase === 'running' || this.phase === 'undoing';
  }

  /** Looks for bulk edits to suggest. Errors are ignored, since the user can still enter a time. */
  async suggest(): Promise<void> {
    const rows: KeyRow[] = [];
    let isWhole = false;
    for (let after: string | undefined, isMore = true; isMore && rows.length < ROWS_MAX; isMore = after !== undefined) {
      const page = await this.#api
        .keys({ bucket: this.bucket, deleted: true, limit: ROWS_A_PAGE, ...(after !== undefined && { after }) })
        .catch(() => undefined);
      rows.push(...(page?.keys ?? []).filter(({ moved }) => moved !== true));
      after = page?.next;
      isWhole = page !== undefined && after === undefined;
    }
    const wanted = this.keys === null ? undefined : new Set(this.keys);
    const some = wanted === undefined ? rows : rows.filter(({ key }) => wanted.has(key));
    this.bulkEdits =
      (isWhole ? await this.#findBulkEditPoints(some) : null) ??
      bulkEditsIn(some).map((work) => ({ ...work, beforeMs: timeBefore(work, some) }));
  }

  /**
   * Finds the exact start of each bulk edit by fetching the histories of all records written since the oldest one.
   * Returns `null` if there are too many histories or one cannot be read.
   */
  async #findBulkEditPoints(rows: readonly KeyRow[]): Promise<readonly RestorePoint[] | null> {
    const writes: KeyWrite[] = [...rows];
    const asked = new Set<string>();
    while (!this.#isStopped) {
      const works = bulkEditsIn(writes);
      const more =
        works.length === 0
          ? []
          : writtenSince(rows, Math.min(...works.map(({ firstMs }) => firstMs))).filter(({ key }) => !asked.has(key));
      if (more.length === 0) return works.map((work) => ({ ...work, beforeMs: work.firstMs - 1 }));
      if (asked.size + more.length > HISTORIES_MAX) return null;
      for (const { key } of more) asked.add(key);
      const earlier = await this.#earlier(more);
      if (earlier === null) return null;
      writes.push(...earlier);
    }
    return null;
  }

  async #earlier(rows: readonly KeyRow[]): Promise<readonly KeyWrite[] | null> {
    const found: KeyWrite[] = [];
    for (let from = 0; from < rows.length && !this.#isStopped; from += HISTORIES_AT_ONCE) {
      const some = rows.slice(from, from + HISTORIES_AT_ONCE);
      const histories = await Promise.all(
        some.map(async ({ key }) => ({ key, ...(await readHistory(this.#api, { bucket: this.bucket, key })) })),
      ).catch(() => null);
      if (histories === null) return null;
      found.push(
        ...histories.flatMap(({ key, versions }) =>
          versions.map(({ writtenBy, writtenAt }) => ({ key, writtenBy, writtenAt })),
        ),
      );
    }
    return found;
  }

  /** Fetches the change descriptions for the given records, one at a time. */
  async describe(found: readonly RestoreChange[]): Promise<void> {
    const looks = this.#previews;
    for (const { key, becomes, then } of found) {
      if (becomes !== 'earlier' || then === undefined || this.descriptions.has(key)) continue;
      const name = { bucket: this.bucket, key };
      const [history, now] = await Promise.all([readHistory(this.#api, name), readKey(this.#api, name)]).catch(
        () => [],
      );
      if (looks !== this.#previews) return;
      const version = history?.versions.find(({ dot }) => dot === then);
      if (version !== undefined)
        this.descriptions.set(key, (labels) => describeChange(version, now?.siblings[0] ?? null, labels));
    }
  }

  /**
   * Previews the restore without writing.
   * @param at Wall-clock milliseconds, or a validation error. Defaults to the time field.
   */
  async preview(at = this.#enteredTime()): Promise<void> {
    this.timeError = typeof at === 'string' ? at : null;
    if (typeof at === 'string') return;
    this.at = at;
    this.#previews += 1;
    this.descriptions.clear();
    this.#discardPreview();
    this.job = null;
    const request = {
      bucket: this.bucket,
      at: new Date(at).toISOString(),
      ...(this.keys !== null && { keys: this.keys }),
    };
    this.phase =
      (await this.#go('looking', async () => {
        const { id, state } = await this.#followed(this.#api.previewRestore(request));
        if (state !== 'preview') return 'choose';
        this.found = (await this.#api.restoreChanges({ id })).changes;
        return 'review';
      })) ?? 'choose';
  }

  #enteredTime(): number | string {
    const at = new Date(this.time).getTime();
    if (Number.isNaN(at)) return t('timeInvalid');
    return at > Date.now() ? t('timeInFuture') : at;
  }

  async run(): Promise<void> {
    const { job } = this;
    if (job === null) return;
    await this.#go('running', () => this.#followed(this.#api.runRestore({ id: job.id })));
    this.phase = this.job === job ? 'choose' : 'done';
  }

  async undo(): Promise<void> {
    const { job } = this;
    if (job === null) return;
    const undone = await this.#go('undoing', () => this.#followed(this.#api.undoJob({ id: job.id })));
    this.phase = undone?.state === 'undone' ? 'undone' : 'done';
  }

  /** Records that are already written can be undone. */
  stop(): void {
    this.#isStopped = true;
    if (this.job?.state === 'previewing' || this.job?.state === 'running') this.#stopJob(this.job);
  }

  /** Discards a preview. A restore that writes goes on. */
  close(): void {
    if (this.phase === 'running' || this.phase === 'undoing') return;
    this.stop();
    this.#discardPreview();
  }

  #discardPreview(): void {
    if (this.job?.state === 'preview') this.#stopJob(this.job);
  }

  #stopJob({ id }: Job): void {
    this.#api.stopJob({ id }).catch(() => undefined);
  }

  /** Returns `null` if `work` fails. */
  async #go<T>(during: RestorePhase, work: () => Promise<T>): Promise<T | null> {
    this.phase = during;
    this.error = null;
    this.#isStopped = false;
    try {
      return await work();
    } catch (error) {
      this.error = displayMessageOf(error);
      return null;
    }
  }

  async #followed(started: Promise<Job>): Promise<Job> {
    const job = (this.job = await started);
    if (this.#isStopped) this.stop();
    const ended = (this.job = await this.#follow(job, (changed) => (this.job = changed)));
    const error = ended.error ?? ended.failures[0];
    if (error !== undefined) this.error = errorText(error);
    return ended;
  }
}

/** Formats the start of a minute for a `datetime-local` field. */
function toFieldValue(ms: number): string {
  return new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 'YYYY-MM-DDTHH:mm'.length);
}

/** Imported files with similar dates of their own are no bulk edit. */
function bulkEditsIn(writes: readonly KeyWrite[]): ReturnType<typeof findBulkEdits> {
  return findBulkEdits(writes).filter(({ firstMs, lastMs }) => !mayBeFileDate(firstMs) || !mayBeFileDate(lastMs));
}
