/** The dialogs that can be opened from anywhere. At most one is open at a time. */
import type { KeyName, SetAsideStore } from '../../main/contract/index.ts';
import type { Restore } from './restores.svelte.ts';

export type Overlay =
  | 'palette'
  | 'help'
  | 'guide'
  | 'invite'
  | 'invitations'
  | 'rejoin'
  | 'new-key'
  | 'new-folder'
  | 'export'
  | 'import'
  | 'doctor'
  | null;

export interface Begun {
  readonly kind: KeyKind;
  readonly text: string | undefined;
  /** The key is saved immediately, even while it is empty. */
  readonly isWanted: boolean;
}

export class Overlays {
  open = $state<Overlay>(null);
  /** The bucket that a new key starts in. */
  newKeyBucket = $state('');
  /** The subfolder that a new key starts in, with a trailing slash. Empty for none. */
  newKeyPath = $state('');
  /** The kind of the new key. `null` derives it from the name. */
  newKeyKind = $state<KeyKind | null>(null);
  /** Counts spreadsheet imports. Each one switches its folder to the table view. */
  sheetsTaken = $state(0);
  /** The folder of the last import. Its table takes the focus when it is mounted. */
  arrivedIn = $state<string | null>(null);
  exportFormat = $state<'csv' | 'xlsx' | null>(null);
  /** The records to export as a spreadsheet, or `null` for the whole folder. */
  exportKeys = $state.raw<readonly string[] | null>(null);
  /** The state of the spreadsheet import dialog. `file` is `null` until the user picks one. */
  sheet = $state.raw<{ readonly folder: string; readonly file: File | null } | null>(null);
  /** The search query that led to a note. The editor scrolls to its first match. */
  sought = $state.raw<{ readonly name: KeyName; readonly words: string } | null>(null);
  /**
   * The state of the restore dialog. `keys` is `null` for the whole folder. `gone` is a finished restore that can be
   * undone.
   */
  back = $state.raw<{
    readonly bucket: string;
    readonly keys: readonly string[] | null;
    readonly gone?: Restore;
  } | null>(null);
  /** An archived store that the import dialog reads instead of a file. */
  setAside = $state.raw<SetAsideStore | null>(null);
  #holds = 0;
  #yields = 0;
  #newKey: ({ readonly name: KeyName } & Begun) | null = null;

  show(overlay: Exclude<Overlay, null>): void {
    if (this.#holds > 0) return;
    [this.sheet, this.exportFormat, this.exportKeys, this.back, this.setAside] = [null, null, null, null, null];
    this.open = overlay;
  }

  /** Opens the import dialog for an archived store on this device. */
  showSetAside(store: SetAsideStore): void {
    if (this.#holds > 0) return;
    this.show('import');
    this.setAside = store;
  }

  /** Keeps other overlays from replacing the open one. Returns a function that releases the hold. */
  hold(): () => void {
    this.#holds += 1;
    return () => void (this.#holds -= 1);
  }

  /**
   * Lets a dropped or pasted file close the open overlay, which has no input to lose. Returns a function that reverts
   * this.
   */
  giveWay(): () => void {
    this.#yields += 1;
    return () => void (this.#yields -= 1);
  }

  get givesWay(): boolean {
    return this.#yields > 0;
  }

  /** Opens the spreadsheet import dialog. @param folder Empty to name the folder after the file. */
  showSheet(folder: string, file: File | null = null): void {
    if (this.#holds > 0) return;
    [this.open, this.back] = [null, null];
    this.sheet = { folder, file };
  }

  /** Opens the dialog that restores a folder, or some of its records, to an earlier time. */
  showBack(bucket: string, keys: readonly string[] | null): void {
    if (this.#holds > 0) return;
    [this.open, this.sheet] = [null, null];
    this.back = { bucket, keys };
  }

  /** Opens the dialog that offers to undo a restore. */
  showGone(gone: Restore): void {
    this.showBack(gone.bucket, gone.keys);
    if (this.back !== null) this.back = { ...this.back, gone };
  }

  /** Undoes a spreadsheet import and shows the progress. */
  undoImport(gone: Restore): void {
    this.showGone(gone);
    if (this.back?.gone === gone) void gone.undo();
  }

  /** Opens the export dialog for the open folder, or for the given records. */
  showExport(format: 'csv' | 'xlsx', keys: readonly string[] | null = null): void {
    this.show('export');
    [this.exportFormat, this.exportKeys] = [format, keys];
  }

  showNewKey(bucket: string, kind: KeyKind | null = null, path = ''): void {
    this.newKeyBucket = bucket;
    this.newKeyPath = path;
    this.newKeyKind = kind;
    this.show('new-key');
  }

  /** Marks the key that is opened next as new. @param text Initial text that replaces the kind's template. */
  beginKey(name: KeyName, kind: KeyKind, text?: string): void {
    this.#newKey = { name, kind, text, isWanted: true };
  }

  /** Marks the key that is opened next as a possible new note. It is saved only once the user types in it. */
  offerNote(name: KeyName): void {
    this.#newKey = { name, kind: 'note', text: undefined, isWanted: false };
  }

  /** Whether the key is marked as new. */
  isBegun({ bucket, key }: KeyName): boolean {
    return this.#newKey?.name.bucket === bucket && this.#newKey.name.key === key;
  }

  /** Returns the key's "new" mark, if it has one, and clears any mark. */
  takeKind({ bucket, key }: KeyName): Begun | null {
    const begun = this.#newKey;
    this.#newKey = null;
    return begun?.name.bucket === bucket && begun.name.key === key ? begun : null;
  }

  close(): void {
    [this.open, this.sheet, this.back] = [null, null, null];
  }
}

export type KeyKind = 'note' | 'checklist' | 'record' | 'json';
