/** The number of items in each listed subfolder, without the pictures of its notes. Only rendered rows are counted. */
import { SvelteMap } from 'svelte/reactivity';
import type { Api, KeyRow } from '../../../main/contract/index.ts';
import { SerialQueue } from '../../../main/shared/serial-queue.ts';
import type { FolderEntry } from '../../client/key-tree.ts';
import { isPicture } from '../../content/files/kinds.ts';
import { countNotePictures } from './note-pictures.ts';

export class SubfolderCounts {
  readonly #ports: { readonly api: Pick<Api, 'summaries'>; readonly bucket: string };
  readonly #counts = new SvelteMap<string, number>();
  /** The rows of each subfolder's latest count. A row is a new object after each change. */
  readonly #counted = new Map<string, readonly KeyRow[]>();
  readonly #queue = new SerialQueue();

  constructor(api: Pick<Api, 'summaries'>, bucket: string) {
    this.#ports = { api, bucket };
  }

  /** `undefined` until the subfolder's notes have been read for the first time. */
  of({ path }: FolderEntry): number | undefined {
    return this.#counts.get(path);
  }

  /** @param listed The loaded rows of the open folder. */
  update({ path, keys }: FolderEntry, listed: readonly KeyRow[]): void {
    const rows = listed.filter(({ key }) => key.startsWith(path));
    const before = this.#counted.get(path);
    if (before?.length === keys && before.every((row, at) => row === rows[at])) return;
    this.#counted.set(path, rows);
    if (!rows.some(({ contentType }) => isPicture(contentType))) return void this.#counts.set(path, keys);
    const isLatest = (): boolean => this.#counted.get(path) === rows;
    void this.#queue.run(async () => {
      const pictures = isLatest() ? await countNotePictures(this.#ports, rows) : 0;
      if (isLatest()) this.#counts.set(path, keys - pictures);
    });
  }
}
