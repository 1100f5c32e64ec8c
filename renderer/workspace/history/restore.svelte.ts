/**
 * State of restoring a folder, or some of its records, to a given time. It previews the changes, writes them in
 * batches, and can undo them together. Records changed in the meantime are skipped. Spreadsheet imports use the same
 * undo.
 *
 *   choose ─▶ looking ─▶ review ─▶ running ─▶ done ─▶ undoing ─▶ undone
 *
 * A stopped or failed undo returns to `done` with the remaining records.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { Api, KeyRow, RestoredKey, RestorePart } from '../../../main/contract/index.ts';
import { describeChange } from './describe-change.ts';
import { findBulkEdits, timeBefore, writtenSince, type KeyWrite, type RestorePoint } from './bulk-edits.ts';
import { formatTimestamp } from '../../client/timestamps.ts';
import { parsePastTime } from './parse-time.ts';
import { isCode, messageOf } from '../../client/client.ts';
import { readHistory, readKey } from '../../../main/shared/reads.ts';

export type RestorePhase = 'choose' | 'looking' | 'review' | 'running' | 'done' | 'undoing' | 'undone';

type BackApi = Pick<Api, 'restorePart' | 'undoRestore' | 'keys' | 'get' | 'history'>;

/** Progress is updated after each batch of this size. */
const KEYS_A_STEP = 50;
/** The maximum number of rows scanned for bulk edits. */
const ROWS_MAX = 5_000;
const ROWS_A_PAGE = 1_000;
/** The maximum number of histories fetched to find the start of a bulk edit. */
const HISTORIES_MAX = 1_000;
const HISTORIES_AT_ONCE = 16;

export class FolderRestore {
  readonly #api: BackApi;
  readonly bucket: string;
  /** `null` for the whole folder. */
  readonly keys: readonly string[] | null;
  /** Counts previews, so that late responses for an earlier preview can be ignored. */
  #previews = 0;
  #restored = $state.raw<readonly RestoredKey[]>([]);
  #undoColumns: (() => Promise<void>) | undefined;
  #isStopped = false;

  /** The name of the imported file, or `null` for a restore. */
  file: string | null = null;

  phase = $state<RestorePhase>('choose');
  /** The text of the time field. */
  time = $state('');
  /** The previewed time in wall-clock milliseconds. It is stored because "10 minutes ago" changes its meaning. */
  at = $state(0);
  /** The validation error of the time field, set on submit. */
  timeError = $state<string | null>(null);
  /** Bulk edits to suggest as restore points. */
  bulkEdits = $state.raw<readonly RestorePoint[]>([]);
  /** The description of each record's change, by key. `describe()` fills it. */
  readonly descriptions = new SvelteMap<string, string>();
  /** The records that the restore would change. */
  found = $state.raw<readonly RestoredKey[]>([]);
  /** Records whose state at the target time is unknown. */
  unknown = $state.raw<readonly string[]>([]);
  /** Offline devices that may hold the only copy of a newer write. */
  away = $state.raw<readonly string[]>([]);
  unchanged = $state(0);
  /** The number of records processed in the current phase. */
  done = $state(0);
  /** Records skipped because they changed after the preview. */
  skipped = $state.raw<readonly string[]>([]);
  /** The number of records that a stopped or failed restore did not reach. */
  unfinished = $state(0);
  /** The number of records that the undo has reverted. */
  undone = $state(0);
  /** Records that the undo skipped because they changed after the restore. */
  left = $state.raw<readonly string[]>([]);
  error = $state<string | null>(null);

  constructor(api: BackApi, bucket: string, keys: readonly string[] | null) {
    [this.#api, this.bucket, this.keys] = [api, bucket, keys];
    this.time = formatTimestamp(new Date(Date.now() - 3_600_000).toISOString(), Date.now());
  }

  /**
   * Creates the finished state for a spreadsheet import, so that it can be undone.
   * @param undoColumns Runs once the records are reverted.
   */
  static imported(
    api: BackApi,
    bucket: string,
    file: string,
    restored: readonly RestoredKey[],
    undoColumns: () => Promise<void>,
  ): FolderRestore {
    const back = new FolderRestore(api, bucket, null);
    back.#undoColumns = undoColumns;
    [back.file, back.at, back.#restored, back.phase] = [file, Date.now(), restored, 'done'];
    return back;
  }

  /** Not `$derived`, because it is read after the dialog that created this object is destroyed. */
  get isRunning(): boolean {
    return this.phase === 'looking' || this.phase === 'running' || this.phase === 'undoing';
  }

  /** Looks for bulk edits to suggest. Errors are ignored, since the user can still type a time. */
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
      (isWhole ? await this.#worksIn(some) : null) ??
      findBulkEdits(some).map((work) => ({ ...work, beforeMs: timeBefore(work, some) }));
  }

  /**
   * Finds the exact start of each bulk edit by fetching the histories of all records written since the oldest one.
   * Returns `null` if there are too many histories or one cannot be read.
   */
  async #worksIn(rows: readonly KeyRow[]): Promise<readonly RestorePoint[] | null> {
    const writes: KeyWrite[] = [...rows];
    const asked = new Set<string>();
    while (!this.#isStopped) {
      const works = findBulkEdits(writes);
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
  async describe(found: readonly RestoredKey[]): Promise<void> {
    const looks = this.#previews;
    for (const { key, becomes, then } of found) {
      if (becomes !== 'earlier' || then === undefined || this.descriptions.has(key)) continue;
      const name = { bucket: this.bucket, key };
      const [history, now] = await Promise.all([readHistory(this.#api, name), readKey(this.#api, name)]).catch(
        () => [],
      );
      if (looks !== this.#previews) return;
      const version = history?.versions.find(({ dot }) => dot === then);
      if (version !== undefined) this.descriptions.set(key, describeChange(version, now?.siblings[0] ?? null));
    }
  }

  /**
   * Previews the restore without writing.
   * @param at Wall-clock milliseconds, or a validation error. Defaults to the parsed time field.
   */
  async preview(at: number | string = parsePastTime(this.time, Date.now())): Promise<void> {
    this.timeError = typeof at === 'string' ? at : null;
    if (typeof at === 'string') return;
    this.at = at;
    this.#previews += 1;
    [this.found, this.unknown, this.away, this.unchanged] = [[], [], [], 0];
    this.descriptions.clear();
    await this.#go('looking', 'review', async () => {
      if (this.keys !== null)
        await this.#inSteps(this.keys, async (only) => this.#find(await this.#part({ dryRun: true, only })));
      for (
        let after: string | undefined, isMore = this.keys === null;
        isMore && !this.#isStopped;
        isMore = after !== undefined
      ) {
        const part = await this.#part({ dryRun: true, ...(after !== undefined && { after }) });
        this.#find(part);
        this.done += part.changed.length + part.unchanged + part.unknown.length;
        after = part.next;
      }
      if (this.#isStopped) this.phase = 'choose';
    });
  }

  async run(): Promise<void> {
    [this.#restored, this.skipped, this.left, this.undone] = [[], [], [], 0];
    await this.#go('running', 'done', () =>
      this.#inSteps(this.found, async (looked) => {
        const wanted = await this.#untouched(looked);
        if (wanted.length === 0) return;
        const { changed, trouble } = await this.#write(wanted);
        this.#restored = [...this.#restored, ...changed];
        if (trouble === undefined) return;
        this.done += looked.length - wanted.length + changed.length;
        throw new Error(trouble);
      }),
    );
    this.unfinished = this.found.length - this.done;
  }

  /** Returns the restored records and, if the batch stopped early, the error message. */
  async #write(
    wanted: readonly RestoredKey[],
  ): Promise<{ readonly changed: readonly RestoredKey[]; readonly trouble?: string | undefined }> {
    try {
      const { changed, fault } = await this.#part({ dryRun: false, only: wanted.map(({ key }) => key) });
      return { changed, trouble: fault?.message };
    } catch (error) {
      // The member may have finished the call although its answer was lost. Assume that it did; the undo checks each
      // record.
      if (isCode(error, 'ENGINE_UNREACHABLE') || isCode(error, 'ENGINE_SILENT'))
        return { changed: wanted, trouble: messageOf(error) };
      throw error;
    }
  }

  /** Returns the records that are unchanged since the preview, which may have been open for a long time. */
  async #untouched(looked: readonly RestoredKey[]): Promise<readonly RestoredKey[]> {
    const { changed, unknown } = await this.#part({ dryRun: true, only: looked.map(({ key }) => key) });
    const shown = new Map(looked.map(({ key, was }) => [key, was]));
    const untouched = changed.filter(({ key, was }) => shown.get(key) === was);
    const stay = new Set([...untouched.map(({ key }) => key), ...unknown]);
    this.unknown = [...this.unknown, ...unknown];
    this.skipped = [...this.skipped, ...looked.filter(({ key }) => !stay.has(key)).map(({ key }) => key)];
    return untouched;
  }

  async undo(): Promise<void> {
    await this.#go('undoing', 'undone', async () => {
      await this.#inSteps(this.#restored, async (restored) => {
        const { left } = await this.#api.undoRestore({ bucket: this.bucket, restored });
        this.left = [...this.left, ...left];
        this.undone += restored.length - left.length;
      });
      // A record that somebody has changed since the import stays, and still needs its columns.
      if (this.done === this.#restored.length && this.left.length === 0) await this.#undoColumns?.();
    });
    this.#restored = this.#restored.slice(this.done);
    if (this.#restored.length > 0) this.phase = 'done';
  }

  /** Stops after the current batch. Records already written can be undone. */
  stop(): void {
    this.#isStopped = true;
  }

  /** The number of restored records that can be undone. */
  get written(): number {
    return this.#restored.length;
  }

  async #go(during: RestorePhase, after: RestorePhase, act: () => Promise<void>): Promise<void> {
    [this.phase, this.done, this.error, this.#isStopped] = [during, 0, null, false];
    try {
      await act();
    } catch (error) {
      this.error = messageOf(error);
      // Discard an incomplete preview.
      if (during === 'looking') this.phase = 'choose';
    }
    if (this.phase === during) this.phase = after;
  }

  async #inSteps<T>(all: readonly T[], act: (some: readonly T[]) => Promise<void>): Promise<void> {
    for (let from = 0; from < all.length && !this.#isStopped; from += KEYS_A_STEP) {
      await act(all.slice(from, from + KEYS_A_STEP));
      this.done = Math.min(all.length, from + KEYS_A_STEP);
    }
  }

  #part(choice: {
    readonly dryRun: boolean;
    readonly after?: string;
    readonly only?: readonly string[];
  }): Promise<RestorePart> {
    return this.#api.restorePart({ bucket: this.bucket, at: new Date(this.at).toISOString(), ...choice });
  }

  #find({ changed, unchanged, unknown, away = [] }: RestorePart): void {
    this.away = [...new Set([...this.away, ...away])];
    this.found = [...this.found, ...changed];
    this.unknown = [...this.unknown, ...unknown];
    this.unchanged += unchanged;
  }
}
