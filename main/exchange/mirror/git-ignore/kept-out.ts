/** Remembers what `.gitignore` has kept out of the team, because a teammate can change or delete that file. */
import * as v from 'valibot';
import { foldFileName } from '../../../base/disk/paths.ts';
import { isTemporary } from '../../../base/disk/program-files.ts';
import { hashOfParts } from '../../../base/formats/versions.ts';
import { savedRows, type SavedRows } from '../../../base/runtime/saved.ts';
import type { SyncPorts } from '../ports.ts';

const ROW = v.object({
  /** A file, or a folder with all its content. */
  path: v.string(),
  /** The `id` of its `Stat`. */
  id: v.string(),
  /** The path that a pattern has matched: `path`, or a folder above it. */
  matched: v.string(),
  /** The wall time in ms since which the path has had no file. */
  goneAt: v.optional(v.number()),
});

export type KeptPath = Readonly<v.InferOutput<typeof ROW>>;

export class KeptOut {
  /** The paths that were first kept out since the last comparison with the team. */
  readonly added = new Set<string>();
  readonly #store: SyncPorts['store'];
  readonly #rows: SavedRows<KeptPath>;
  /** By folded path. */
  readonly #byPath = new Map<string, KeptPath>();
  readonly #byId = new Map<string, KeptPath>();
  readonly #unsaved = new Set<string>();

  /** The rows belong to the folder on disk, so that they also hold when its mirror is stopped and started again. */
  constructor(store: SyncPorts['store'], dir: string) {
    this.#store = store;
    // The number is the format of the rows.
    this.#rows = savedRows(store, `mirror-ignored/1/${hashOfParts(dir)}/`, { schema: ROW });
  }

  /** @throws if a row is unreadable, because a pass could share its file. */
  async load(): Promise<void> {
    for (const [id, read] of await this.#rows.all()) {
      if ('problem' in read) throw new Error(`The mirror's row ${id} is ${read.problem}.`);
      this.set(read.value);
    }
    this.#unsaved.clear();
  }

  get all(): readonly KeptPath[] {
    return [...this.#byPath.values()];
  }

  at(path: string): KeptPath | undefined {
    return this.#byPath.size === 0 ? undefined : this.#byPath.get(foldFileName(path));
  }

  /** Also finds a file that was just renamed. A download or a save that leaves its temporary name is a new file. */
  find(path: string, id: string): KeptPath | undefined {
    const renamed = this.#byId.get(id);
    return this.at(path) ?? (renamed === undefined || isTemporary(renamed.path) ? undefined : renamed);
  }

  set(row: KeptPath): void {
    const old = this.at(row.path);
    if (old?.path === row.path && old.id === row.id && old.matched === row.matched && old.goneAt === row.goneAt) return;
    this.delete(row.path);
    this.#byPath.set(foldFileName(row.path), row);
    if (row.goneAt === undefined) this.#byId.set(row.id, row);
  }

  delete(path: string): void {
    const old = this.at(path);
    if (old !== undefined && this.#byId.get(old.id) === old) this.#byId.delete(old.id);
    this.#byPath.delete(foldFileName(path));
    this.#unsaved.add(foldFileName(path));
  }

  async save(): Promise<void> {
    const rows = [...this.#unsaved].map((path) => this.#rows.mutation(hashOfParts(path), this.#byPath.get(path)));
    if (rows.length > 0) await this.#store.commit(rows);
    this.#unsaved.clear();
  }
}
