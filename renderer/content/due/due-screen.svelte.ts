/** The Inbox's due dates. A date that is marked as done stays in its place with an undo, until the screen closes. */
import type { DoneResult, DueItem, DueList, Occurrence } from '../../../main/contract/index.ts';
import { titleOf } from '../../../main/shared/links/targets.ts';
import { visible } from '../../../main/shared/visible.ts';
import { displayMessageOf } from '../../client/client.ts';
import { liveQuery, type LiveQuery } from '../../client/live-query.svelte.ts';
import type { App } from '../../context/app.svelte.ts';
import { notify, type Notice } from '../../ui/feedback/notices.ts';
import { t } from './messages.ts';

export interface Row {
  readonly id: string;
  readonly item: DueItem;
  /** Present if the row was marked as done here. `next` is the record's date since then. */
  readonly done?: { readonly next: string | null; readonly undo: () => Promise<void> };
}

export const DAYS_AHEAD = [30, 365] as const;
/** The most rows that the member lists. */
export const DUE_ROWS_MAX = 1_000;
const ROWS_FIRST = 200;

export class DueScreen {
  readonly #app: App;
  readonly #busy = new Set<string>();
  readonly query: LiveQuery<DueList>;
  whom = $state<'me' | 'all'>('me');
  days = $state<number>(DAYS_AHEAD[0]);
  limit = $state(ROWS_FIRST);
  /** Oldest first. */
  #done = $state.raw<readonly Row[]>([]);

  readonly rows = $derived.by((): readonly Row[] => {
    const open = (this.query.value?.items ?? []).map((item): Row => ({ id: occurrenceId(item), item }));
    const byId = new Map([...open, ...this.#done].map((row) => [row.id, row]));
    return [...byId.values()].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  });

  /** Call it while a component initializes. */
  constructor(app: App) {
    this.#app = app;
    this.query = liveQuery(app, () => app.client.due({ for: this.whom, days: this.days, limit: this.limit }), {
      when: ({ type }) => type === 'due' || type === 'team',
    });
  }

  /** Whether the team has reminders, or there is a problem to report. */
  get isShown(): boolean {
    return this.query.value?.hasReminders === true || this.#hasContent;
  }

  /** Whether it is certain that nothing is due. */
  get isEmpty(): boolean {
    const list = this.query.value;
    return list !== null && (list.complete || !list.hasReminders) && !this.#hasContent;
  }

  get #hasContent(): boolean {
    const { partial = [], unindexed = [] }: Partial<DueList> = this.query.value ?? {};
    return this.rows.length + partial.length + unindexed.length > 0 || this.query.error !== null;
  }

  show(choice: Partial<Pick<DueScreen, 'whom' | 'days' | 'limit'>>): void {
    Object.assign(this, choice);
    void this.query.refresh();
  }

  /** Marks an open row as done, or reopens a done one. */
  async toggle(row: Row): Promise<void> {
    if (this.#busy.has(row.id)) return;
    this.#busy.add(row.id);
    try {
      await (row.done === undefined ? this.#app.undo.expect(this.#markDone(row)) : row.done.undo());
    } catch (error) {
      notify('error', t('notSaved', { reason: displayMessageOf(error) }));
    } finally {
      this.#busy.delete(row.id);
    }
  }

  async #markDone(row: Row): Promise<void> {
    const { changed, date, changes } = await this.#app.client.markDone(occurrenceOf(row.item));
    void this.query.refresh();
    if (!changed) return notify('info', t('changedMeanwhile'));
    const label = t('markedDone', { title: visible(row.item.title ?? titleOf(row.item.key)) });
    const undo = this.#app.undo.push({ label, undo: () => this.#undo(row, changes) });
    this.#done = [...this.#done, { ...row, done: { next: date === row.item.date ? null : date, undo } }];
  }

  async #undo({ id, item }: Row, changes: DoneResult['changes']): Promise<Notice | null> {
    const { date } = await this.#app.client.undoDone({ ...occurrenceOf(item), ...(changes && { changes }) });
    if (date !== item.date) return { tone: 'info', text: t('cannotUndo') };
    // Fetching first keeps the row, and so the focus, in place.
    await this.query.refresh();
    this.#done = this.#done.filter((row) => row.id !== id);
    return null;
  }
}

function occurrenceOf({ bucket, key, field, date }: Occurrence): Occurrence {
  return { bucket, key, field, date };
}

function sortKey({ id, item: { date, time = '' } }: Row): string {
  return [date, time, id].join('\0');
}

export function occurrenceId({ bucket, key, field, date }: Occurrence): string {
  return [date, bucket, key, field].join('\0');
}
