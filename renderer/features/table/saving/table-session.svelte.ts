/**
 * A table that somebody works in, with what they do there. It outlives its screen for as long as something in it
 * is not saved: that is shown again, and can be saved, when they come back.
 */
import { untrack } from 'svelte';
import { visible } from '../../../../main/shared/visible.ts';
import type { FolderLook } from '../folder-memory.ts';
import type { App } from '../../../context/app.svelte.ts';
import { CellEditing, type Told } from './cell-editing.svelte.ts';
import { CellMark } from './cell-mark.svelte.ts';
import { CellDrafts, type DraftPage } from './cell-drafts.ts';
import { readKey } from '../../../client/reading.ts';
import { RecordTable } from '../record-table.svelte.ts';
import { TableSaving } from './table-saving.svelte.ts';

export interface TableOpening {
  readonly look: FolderLook;
  /** Says on another screen what is not saved here. */
  readonly tell: (words: string, saveAgain: () => void) => void;
  /** Says what became of changes that were saved later than they were made, also by the window after. */
  readonly tellLater: (told: Told, takeBack: (() => void) | null) => void;
  /** Keeps what is not saved when the window closes. */
  readonly page: DraftPage;
}

/** By folder, the tables that are left. The code of tables comes in later than the app, so the app does not hold them. */
const left = new WeakMap<App, Map<string, TableSession>>();

export function leftTables(app: App): Map<string, TableSession> {
  const known = left.get(app) ?? new Map<string, TableSession>();
  left.set(app, known);
  return known;
}

export class TableSession {
  readonly table: RecordTable;
  readonly mark: CellMark;
  readonly saving: TableSaving;
  readonly editing: CellEditing;
  #isLeft = $state(false);

  constructor(app: App, bucket: string, look: FolderLook) {
    this.table = new RecordTable(app, bucket, look);
    this.mark = new CellMark(this.table);
    const saving = new TableSaving(app);
    this.saving = saving;
    this.editing = new CellEditing(this.table, this.mark, {
      read: (name) => readKey(app.client, name),
      put: (params) => saving.put(params),
      hold: (text) => app.moves.hold(text),
    });
  }

  /** As it was left, or new. */
  static open(app: App, bucket: string, opening: TableOpening): TableSession {
    const known = leftTables(app).get(bucket);
    leftTables(app).delete(bucket);
    if (known !== undefined) known.#isLeft = false;
    return known ?? TableSession.#begin(app, bucket, opening);
  }

  /** The screen is gone. */
  leave(app: App): void {
    this.editing.commit();
    leftTables(app).set(this.table.bucket, this);
    this.#isLeft = true;
  }

  /** A window before this one has closed with changes that were not saved. */
  async #resume(drafts: CellDrafts): Promise<void> {
    const changes = await drafts.adopt();
    const told = changes.length === 0 ? null : await this.editing.resume(changes);
    if (told !== null) this.editing.tellLater(told);
  }

  /** Apart from the screen that opens it, whose end would end all that is derived here. */
  static #begin(app: App, bucket: string, { look, tell, tellLater, page }: TableOpening): TableSession {
    let session: TableSession | undefined;
    const end = $effect.root(() => {
      const begun = new TableSession(app, bucket, look);
      session = begun;
      const { editing, table } = begun;
      editing.tellLater = (told) => {
        const { step } = told;
        tellLater(told, step === undefined ? null : () => void editing.takeBack(step));
      };
      const drafts = new CellDrafts(page, app.status?.team?.teamId ?? '', bucket);
      const stop = app.onReconnect(() => editing.tryAgain());
      const isRead = $derived(!table.loading && table.error === null);
      let isResumed = false;
      $effect(() => {
        if (!isRead || isResumed) return;
        isResumed = true;
        untrack(() => void begun.#resume(drafts));
      });
      $effect(() => drafts.keepSoon(editing.owing));
      const isOver = $derived(begun.#isLeft && editing.isSettled);
      const isOwed = $derived(begun.#isLeft && editing.failed > 0);
      $effect(() => {
        if (!isOver) return;
        // An effect cannot end the root that it runs in.
        queueMicrotask(() => {
          if (leftTables(app).get(bucket) !== begun || !editing.isSettled) return;
          leftTables(app).delete(bucket);
          stop();
          table.close();
          drafts.close();
          begun.saving.close();
          end();
        });
      });
      $effect(() => {
        if (isOwed)
          untrack(() =>
            tell(
              `Not saved yet in ${visible(bucket)}: ${editing.failed.toLocaleString()} ${editing.failed === 1 ? 'change' : 'changes'}. ${editing.unsaved[0]?.trouble ?? ''}`,
              () => editing.tryAgain(),
            ),
          );
      });
    });
    if (session === undefined) throw new Error('A root runs at once.');
    return session;
  }
}
