/** The deleted records of one folder or of all folders, newest deletion first. */
import type { TrashRow } from '../../../main/contract/index.ts';
import { isSameRow, Trash, type TrashPorts } from './trash.svelte.ts';

export interface DeletedRow extends TrashRow {
  readonly bucket: string;
}

export class TeamTrash {
  readonly #ports: TrashPorts;
  #folders = $state.raw<readonly Trash[]>([]);
  #selected = $state(0);

  readonly rows: readonly DeletedRow[] = $derived.by(() =>
    this.#folders
      .flatMap(({ bucket, rows }) => rows.map((row) => ({ ...row, bucket })))
      .sort((a, b) => Date.parse(b.writtenAt) - Date.parse(a.writtenAt) || (a.key < b.key ? -1 : 1)),
  );

  constructor(ports: TrashPorts, buckets: readonly string[]) {
    this.#ports = ports;
    this.include(buckets);
  }

  /** Adds the buckets that are not listed yet. */
  include(buckets: readonly string[]): void {
    const added = buckets.filter((bucket) => this.#of(bucket) === undefined);
    this.#folders = [...this.#folders, ...added.map((bucket) => new Trash(this.#ports, bucket))];
  }

  close(): void {
    for (const folder of this.#folders) folder.close();
  }

  /** The index of the row selected with the keyboard. */
  get selected(): number {
    return Math.max(0, Math.min(this.#selected, this.rows.length - 1));
  }

  select(index: number): void {
    this.#selected = Math.max(0, Math.min(index, this.rows.length - 1));
  }

  /** The number of keys scanned, deleted or not. */
  get seen(): number {
    return this.#folders.reduce((sum, { seen }) => sum + seen, 0);
  }

  get hasMore(): boolean {
    return this.#folders.some(({ next }) => next !== undefined);
  }

  get isPartial(): boolean {
    return this.#folders.some(({ partial }) => partial.length > 0);
  }

  get loading(): boolean {
    return this.#folders.some(({ loading }) => loading);
  }

  get error(): string | null {
    return this.#folders.find(({ error }) => error !== null)?.error ?? null;
  }

  /** True while a record is being undeleted. */
  get isBusy(): boolean {
    return this.#folders.some(({ busy }) => busy !== null);
  }

  isUndeleting(row: DeletedRow): boolean {
    return isSameRow(this.#of(row.bucket)?.busy, row);
  }

  /** The error message from the last attempt to undelete this row. */
  refusalOf(row: DeletedRow): string | null {
    const refusal = this.#of(row.bucket)?.refusal;
    return refusal && isSameRow(refusal, row) ? refusal.words : null;
  }

  async reload(): Promise<void> {
    await Promise.all(this.#folders.map((folder) => folder.reload()));
  }

  async loadMore(): Promise<void> {
    await Promise.all(this.#folders.map((folder) => folder.loadMore()));
  }

  async undelete({ bucket, key, version }: DeletedRow): Promise<void> {
    await this.#of(bucket)?.undelete(key, version);
  }

  #of(bucket: string): Trash | undefined {
    return this.#folders.find((folder) => folder.bucket === bucket);
  }
}
