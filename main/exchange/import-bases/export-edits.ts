/**
 * Remembers which cells each import of an export has written. The pages belong to the export, so neither the key column
 * nor the folder's name matters. They are never pruned, because an export does not expire, and only its own imports
 * read them.
 */
import type { Base, BasePages } from './base-pages.ts';

export interface Edits {
  /** The cells that each import has written to one record, oldest first. See `field-hashes.ts`. */
  readonly edits: readonly string[];
  /** False if devices that are offline may know further imports. */
  readonly isComplete: boolean;
}

interface Loaded {
  readonly byOrigin: ReadonlyMap<string, readonly Base[]>;
  readonly isComplete: boolean;
  readonly rank: number;
}

interface Unsaved {
  readonly exportId: string;
  readonly base: Base;
}

export class ExportEdits {
  readonly #pages: BasePages;
  readonly #loaded = new Map<string, Promise<Loaded>>();
  readonly #unsaved = new Map<string, Unsaved[]>();

  constructor(pages: BasePages) {
    this.#pages = pages;
  }

  async of(exportId: string, origin: string): Promise<Edits> {
    const { byOrigin, isComplete } = await this.#load(exportId);
    return { edits: byOrigin.get(origin)?.flatMap(({ fields = [] }) => fields) ?? [], isComplete };
  }

  /** @param base Its `fields` are the written cells. */
  add(exportId: string, bucket: string, base: Base): void {
    this.#unsaved.getOrInsert(bucket, []).push({ exportId, base });
  }

  async save(job: string): Promise<void> {
    for (const [bucket, unsaved] of this.#unsaved)
      for (const [exportId, entries] of Map.groupBy(unsaved.splice(0), (one) => one.exportId)) {
        const { rank } = await this.#load(exportId);
        const bases = entries.map(({ base }) => base);
        await this.#pages.add({ bucket, group: { exportId }, job, rank: rank + 1 }, bases);
      }
  }

  #load(exportId: string): Promise<Loaded> {
    return this.#loaded.getOrInsertComputed(exportId, () => this.#read(exportId));
  }

  async #read(exportId: string): Promise<Loaded> {
    const { pages, isComplete } = await this.#pages.ofGroup({ exportId });
    const bases = pages.flatMap(({ value }) => value.bases);
    return { byOrigin: Map.groupBy(bases, ({ origin }) => origin), isComplete, rank: pages.at(-1)?.value.rank ?? 0 };
  }
}
