/**
 * An open table with its selection, edits and drafts. A session outlives its screen while it has unsaved cells, so the
 * user finds them again on returning, and while a command is running.
 */
import { untrack } from 'svelte';
import { followJob } from '../../../client/follow-job.ts';
import type { App } from '../../../context/app.svelte.ts';
import type { DraftStorage } from '../../editor/drafts/drafts.ts';
import { rowWriterOf } from '../../editor/saving/open-rows.ts';
import type { RowWriter } from '../../editor/saving/row-writer.svelte.ts';
import type { ViewSettings } from '../../../context/view-settings.ts';
import { RowMoves } from '../order/row-moves.svelte.ts';
import { RecordTable } from '../record-table.svelte.ts';
import type { FieldChange } from '../../editor/saving/field-change.ts';
import { CellEditing, type StepNotice } from './cell-editing.svelte.ts';
import { CellSelection } from './cell-selection.svelte.ts';
import { t } from './messages.ts';
import { followPages } from './page-edits.svelte.ts';
import { TableSaving } from './table-saving.svelte.ts';
import { visibleFolder } from '../../../client/folder-names.ts';

export interface SessionOptions {
  readonly look: ViewSettings;
  /** Reports unsaved cells after the user has left the table. */
  readonly onUnsaved: (text: string, saveAgain: () => void) => void;
  /** Reports the result of changes that were saved late: by a retry, or from a closed window's draft. */
  readonly onLateResult: (notice: StepNotice, undo: (() => void) | null) => void;
  readonly page: Pick<Window, 'addEventListener' | 'removeEventListener'>;
  readonly storage: DraftStorage;
}

/** Kept outside `App`, because the table's code is loaded lazily. */
const backgroundByApp = new WeakMap<App, Map<string, TableSession>>();

/** The sessions whose screen is closed, by bucket. */
export function backgroundSessions(app: App): Map<string, TableSession> {
  const sessions = backgroundByApp.get(app) ?? new Map<string, TableSession>();
  backgroundByApp.set(app, sessions);
  return sessions;
}

export class TableSession {
  readonly table: RecordTable;
  readonly selection: CellSelection;
  readonly saving: TableSaving;
  readonly editing: CellEditing;
  readonly rowMoves: RowMoves;
  readonly #report: (notice: StepNotice | null) => void;
  #isInBackground = $state(false);
  #isClosed = $state(false);
  #commandsRunning = $state(0);

  /** Resumes the folder's background session, or starts a new one. */
  static open(app: App, bucket: string, options: SessionOptions): TableSession {
    let session = backgroundSessions(app).get(bucket);
    backgroundSessions(app).delete(bucket);
    if (session === undefined) {
      // An effect root of its own keeps the session reactive after its screen is destroyed.
      const destroy = $effect.root(() => void (session = new TableSession(app, bucket, options, () => destroy())));
    }
    // eslint-disable-next-line ringleaf/no-bare-text -- A programming error, never displayed.
    if (session === undefined) throw new Error('$effect.root must run synchronously.');
    session.#isInBackground = false;
    return session;
  }

  private constructor(
    app: App,
    bucket: string,
    { look, onUnsaved, onLateResult, page, storage }: SessionOptions,
    destroy: () => void,
  ) {
    const table = (this.table = new RecordTable(app, bucket, look));
    this.selection = new CellSelection(table);
    this.rowMoves = new RowMoves(table, app);
    this.saving = new TableSaving(app);
    this.#report = (notice) => {
      const step = notice?.step;
      if (notice !== null) onLateResult(notice, step === undefined ? null : () => void editing.undoStep(step));
    };
    const writer = rowWriterOf(app, bucket, storage);
    const editing: CellEditing = (this.editing = new CellEditing(table, this.selection, {
      // A demoted device keeps its unsaved cells as failed ones.
      patch: (params) => (app.isReader ? Promise.reject(new Error(t('mayOnlyRead'))) : this.saving.patch(params)),
      jobs: {
        startTableChange: async (params) => {
          // The job's conditions name the values that the pages show.
          await Promise.all(
            writer.pages.flatMap(({ text, saving }) => (text.unsavedFields.size > 0 ? [saving.settle()] : [])),
          );
          return app.client.startTableChange(params);
        },
        stopJob: (params) => app.client.stopJob(params),
        undoJob: (params) => app.client.undoJob(params),
        follow: (job, onChange) => followJob(app, job.id, onChange),
      },
      followRecord: (params) => app.client.followRecord(params),
      rename: async (key, to) => {
        if (await app.moves.move({ bucket, key, isFolder: false }, { bucket, key: to })) return true;
        if (app.moves.error !== null) this.#report({ tone: 'error', text: app.moves.error });
        return false;
      },
      writer,
      undo: app.undo,
      onNotice: this.#report,
    }));
    $effect(() => {
      if (!this.#isClosed) followPages(writer, table);
    });
    const onPageHide = (): void => writer.drafts.flush(orNull(editing.unsavedChanges));
    page.addEventListener('pagehide', onPageHide);
    const unsubscribe = app.onReconnect(() => editing.retry());

    $effect(() => app.unsavedTyping.add({ isUnsaved: () => !editing.isSettled, save: () => void editing.commit() }));

    let wasReader = app.isReader;
    $effect(() => {
      if (app.isReader === wasReader) return;
      wasReader = app.isReader;
      if (!app.isReader) untrack(() => editing.retry());
      else untrack(() => (editing.isTyping ? editing.commit() : editing.cancel()));
    });

    const isLoaded = $derived(!table.loading && table.error === null);
    let isRestored = false;
    $effect(() => {
      if (!isLoaded || isRestored) return;
      isRestored = true;
      untrack(() => void this.keepOpen(this.#restoreDrafts(writer)));
      untrack(() => app.isReader || keepOrder(table));
    });

    const hasFailed = $derived.by(
      () => this.#isInBackground && (this.#isClosed ? editing.hasOwnFailure : editing.failed > 0),
    );
    $effect(() => {
      if (!hasFailed) return;
      untrack(() => {
        const reason = editing.error;
        onUnsaved(t('unsavedInFolder', { folder: visibleFolder(bucket), count: editing.failed, reason }), () =>
          editing.retry(),
        );
      });
    });

    const isFinished = $derived.by(
      () => this.#isInBackground && editing.isSettled && editing.runningJob === null && this.#commandsRunning === 0,
    );
    $effect(() => {
      if (!isFinished) return;
      // An effect cannot destroy the root that it runs in.
      queueMicrotask(() => {
        if (backgroundSessions(app).get(bucket) !== this || !isFinished) return;
        backgroundSessions(app).delete(bucket);
        unsubscribe();
        page.removeEventListener('pagehide', onPageHide);
        table.closeRows();
        editing.close();
        writer.drafts.flush();
        this.saving.close();
        this.#isClosed = true;
      });
    });

    // The window can undo a step after the table has closed, which needs the current columns.
    $effect(() => {
      if (!this.#isClosed || app.undo.hasStepOf(table)) return;
      queueMicrotask(() => {
        table.close();
        this.saving.close();
        destroy();
      });
    });
  }

  /** Call when the table's screen closes. */
  leave(app: App): void {
    this.editing.commit();
    backgroundSessions(app).set(this.table.bucket, this);
    this.#isInBackground = true;
  }

  /** Keeps the table open for a command that awaits the member before it has an undo step, which would do so too. */
  async keepOpen<T>(command: Promise<T>): Promise<T> {
    this.#commandsRunning += 1;
    try {
      return await command;
    } finally {
      this.#commandsRunning -= 1;
    }
  }

  /** Applies the changes that closed windows left unsaved. */
  async #restoreDrafts(writer: RowWriter): Promise<void> {
    const changes = await writer.takeDrafts();
    if (changes.length > 0) this.#report(await this.editing.resume(changes));
  }
}

function orNull(changes: readonly FieldChange[]): readonly FieldChange[] | null {
  return changes.length === 0 ? null : changes;
}

/** Gives a table its first places, so that a rename no longer moves a row. The next opening retries a failure. */
function keepOrder({ rows, partial, places }: RecordTable): void {
  if (places.isEmpty && rows.length > 1 && partial.length === 0 && rows.every(({ key }) => places.lacksPlace(key)))
    places.backfill().catch(() => undefined);
}
