/** The files that appeared while a mirror's folder was deleted, or differ after a reset. Only the user shares them. */
import * as v from 'valibot';
import { hashOfParts } from '../../base/formats/versions.ts';
import { savedRows, type SavedRows } from '../../base/runtime/saved.ts';
import type { Stat } from './ports.ts';
import { evictedFiles } from './withheld.ts';
import type { Workspace } from './workspace.ts';

const NEW_FILE = v.object({
  path: v.string(),
  /** Recognizes the file after a rename. An id alone would match a later file that reuses it. */
  fingerprint: v.string(),
  /** The user has chosen not to share the file. */
  isKept: v.boolean(),
});

type NewFile = Readonly<v.InferOutput<typeof NEW_FILE>>;

export class NewFiles {
  readonly #space: Workspace;
  readonly #rows: SavedRows<NewFile>;
  readonly #byPath = new Map<string, NewFile>();

  constructor(space: Workspace) {
    this.#space = space;
    // The number is the format of the rows.
    this.#rows = savedRows(space.store, `mirror-new/1/${space.ledger.settings.id}/`, { schema: NEW_FILE });
  }

  /** A pass that missed a row would share its file, so an unreadable row stops the mirror. */
  async load(): Promise<void> {
    for (const [id, row] of await this.#rows.all()) {
      if ('problem' in row) throw new Error(`The mirror's row ${id} is ${row.problem}.`);
      this.#byPath.set(row.value.path, row.value);
    }
  }

  erase(): Promise<void> {
    return this.#commit([], [...this.#byPath.keys()]);
  }

  /** `undefined` if the file may be shared. */
  stateOf(path: string): 'unanswered' | 'kept' | undefined {
    const file = this.#byPath.get(path);
    if (file === undefined || this.#space.ledger.at(path) !== undefined) return undefined;
    if (!file.isKept) return 'unanswered';
    return this.#space.tree.ownRules.shares(path, false) ? undefined : 'kept';
  }

  /** Adds all files that are not linked to a key. */
  addUnlinked(): Promise<void> {
    const added = this.#unlinked().filter(([path]) => !this.#byPath.has(path));
    return this.#commit(added.map(([path, stat]) => ({ path, fingerprint: fingerprintOf(stat), isKept: false })));
  }

  /** Follows renames and saves. A row outlasts its file, because an editor may be about to save at that path. */
  async update(): Promise<void> {
    if (this.#byPath.size === 0) return;
    const byFingerprint = new Map([...this.#byPath.values()].map((file) => [file.fingerprint, file]));
    const changed = this.#unlinked().flatMap(([path, stat]) => {
      const fingerprint = fingerprintOf(stat);
      const file = this.#byPath.get(path) ?? byFingerprint.get(fingerprint);
      const isCurrent = file?.path === path && file.fingerprint === fingerprint;
      return file === undefined || isCurrent ? [] : { ...file, path, fingerprint };
    });
    const linked = [...this.#byPath.keys()].filter((path) => this.#space.ledger.at(path) !== undefined);
    await this.#commit(changed, linked);
  }

  /** Applies the answer to all files that have none. */
  answer(answer: 'share' | 'keep'): Promise<void> {
    const files = [...this.#byPath.values()].filter(({ isKept }) => !isKept);
    if (answer === 'keep') return this.#commit(files.map((file) => ({ ...file, isKept: true })));
    const paths = files.map(({ path }) => path);
    return this.#commit([], paths);
  }

  #unlinked(): readonly (readonly [string, Stat])[] {
    const { ledger, tree } = this.#space;
    const all = [...tree.found, ...evictedFiles(tree)];
    return all.filter(([path, { kind }]) => kind === 'file' && ledger.at(path) === undefined);
  }

  async #commit(set: readonly NewFile[], drop: readonly string[] = []): Promise<void> {
    if (set.length + drop.length === 0) return;
    await this.#space.store.commit([
      ...set.map((file) => this.#rows.mutation(hashOfParts(file.path), file)),
      ...drop.map((path) => this.#rows.mutation(hashOfParts(path), undefined)),
    ]);
    for (const file of set) this.#byPath.set(file.path, file);
    for (const path of drop) this.#byPath.delete(path);
  }
}

function fingerprintOf({ id, modified }: Stat): string {
  return `${id} ${modified}`;
}
