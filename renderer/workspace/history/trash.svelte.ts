/**
 * The deleted records of one bucket. Finding them may scan the live keys too, so each load reads a bounded number of
 * pages and reports its progress.
 */
import type { Api, ApiEvent, BucketInfo, KeyName, TrashRow } from '../../../main/contract/index.ts';
import { deleteAgain } from './undo.ts';
import { formatNames } from '../../client/format-names.ts';
import { emptyHistoryText, historyNotes } from '../../client/history-text.ts';
import { CallError, isChange, displayMessageOf } from '../../client/client.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { t } from './messages.ts';
import { hasCode, readHistory } from '../../../main/shared/reads.ts';

export interface TrashPorts {
  readonly api: Pick<Api, 'get' | 'put' | 'delete' | 'trashItems' | 'history' | 'getBucket' | 'undelete'>;

  readonly onEvent: (handler: (event: ApiEvent) => void) => () => void;
  readonly onReconnect: (handler: () => void) => () => void;
  readonly nameOf: (member: string) => string;
  readonly announce: (kind: 'success' | 'error', words: string, undo?: () => Promise<void>) => void;
}

/** Names a row. Several deleted records can share a key. */
type RowName = Pick<TrashRow, 'key' | 'version'>;

export function isSameRow(a: RowName | null | undefined, b: RowName): boolean {
  return a?.key === b.key && a.version === b.version;
}

/** A failed undelete and its error message. */
export interface Refusal extends RowName {
  readonly words: string;
}

const WANTED_ROWS = 100;
const PAGES_AT_ONCE = 10;

export class Trash {
  readonly bucket: string;
  readonly #ports: TrashPorts;
  readonly #closers: readonly (() => void)[];
  readonly #changed = new Set<string>();
  /** Reads one key at a time, because a burst of events would exceed the member's limit of concurrent calls. */
  readonly #readChanged = oneAtATime(async () => {
    for (const key of this.#changed) {
      this.#changed.delete(key);
      await this.#refreshKey(key);
    }
  });
  #load = 0;
  rows = $state.raw<readonly TrashRow[]>([]);
  /** The number of keys scanned, deleted or not. */
  seen = $state(0);
  next = $state<string | undefined>(undefined);
  partial = $state.raw<readonly number[]>([]);
  loading = $state(true);
  error = $state<string | null>(null);
  /** The row being undeleted. */
  busy = $state.raw<RowName | null>(null);
  refusal = $state.raw<Refusal | null>(null);

  constructor(ports: TrashPorts, bucket: string) {
    this.#ports = ports;
    this.bucket = bucket;
    this.#closers = [ports.onEvent((event) => void this.#onEvent(event)), ports.onReconnect(() => void this.reload())];
    void this.reload();
  }

  close(): void {
    for (const close of this.#closers) close();
    this.#changed.clear();
    this.#load += 1;
  }

  /** Scans again from the start. The old rows stay visible until the first page arrives. */
  async reload(): Promise<void> {
    this.#load += 1;
    await this.#scan(this.#load, { rows: [], seen: 0, next: undefined, partial: [] });
  }

  async loadMore(): Promise<void> {
    if (!this.loading && this.next !== undefined) await this.#scan(this.#load, this);
  }

  /** Undeletes a record, or sets `refusal` to explain why that failed. */
  async undelete(key: string, version?: string): Promise<void> {
    if (this.busy !== null) return;
    const row = { key, ...(version !== undefined && { version }) };
    this.busy = row;
    this.refusal = null;
    const name = { bucket: this.bucket, key };
    const { api, announce, nameOf } = this.#ports;
    try {
      const { undeleted, maybeNewerOn } = await api.undelete({ ...name, ...row });
      this.rows = this.rows.filter((one) => !isSameRow(one, row));
      const title = visibleTitle(undeleted[0]?.key ?? key);
      if (undeleted.length === 0) return announce('success', t('alreadyBack', { name: title }));
      const message =
        maybeNewerOn === undefined
          ? t('undeleted', { name: title })
          : t('undeletedMaybeOld', { name: title, devices: formatNames(maybeNewerOn.map(nameOf)) });
      announce('success', message, () => deleteAgain(api, undeleted));
    } catch (error) {
      const isMoved = error instanceof CallError && error.body?.movedTo !== undefined;
      const words =
        hasCode(error, 'NOT_FOUND') && !isMoved
          ? await this.#whyNotKept(name).catch(displayMessageOf)
          : displayMessageOf(error);
      this.refusal = { ...row, words };
    } finally {
      this.busy = null;
    }
  }

  async #whyNotKept(name: KeyName): Promise<string> {
    const history = await readHistory(this.#ports.api, name);
    const kept: BucketInfo | null = await this.#ports.api.getBucket({ bucket: this.bucket }).catch(() => null);
    const { title, text } = emptyHistoryText(history, kept, true);
    const notes = historyNotes(history, null, this.#ports.nameOf).map(({ text }) => text);
    return [`${title}.`, text, ...notes].join(' ');
  }

  async #scan(load: number, from: Pick<Trash, 'rows' | 'seen' | 'next' | 'partial'>): Promise<void> {
    this.loading = true;
    let before = from;
    const wanted = before.rows.length + WANTED_ROWS;
    try {
      for (let pages = 0; pages < PAGES_AT_ONCE; pages += 1) {
        const page = await this.#ports.api.trashItems({
          bucket: this.bucket,
          ...(before.next !== undefined && { after: before.next }),
        });
        if (load !== this.#load) return;
        this.rows = [...before.rows, ...page.items];
        this.seen = before.seen + page.scanned;
        this.next = page.next;
        this.partial = [...new Set([...before.partial, ...(page.partial ?? [])])];
        before = this;
        if (page.next === undefined || this.rows.length >= wanted) break;
      }
      this.error = null;
    } catch (error) {
      if (load === this.#load) this.error = displayMessageOf(error);
    } finally {
      if (load === this.#load) this.loading = false;
    }
  }

  async #onEvent(event: ApiEvent): Promise<void> {
    if (event.type === 'trash' || (event.type === 'members' && this.partial.length > 0)) return this.reload();
    if (!isChange(event) || event.bucket !== this.bucket) return;
    this.#changed.add(event.key);
    await this.#readChanged();
  }

  async #refreshKey(key: string): Promise<void> {
    const load = this.#load;
    const page = await this.#ports.api.trashItems({ bucket: this.bucket, key }).catch(() => null);
    if (page === null || page.scanned === 0 || load !== this.#load) return;
    const isBeyond = this.next !== undefined && key > this.next;
    this.rows = [...this.rows.filter((row) => row.key !== key), ...(isBeyond ? [] : page.items)];
  }
}
