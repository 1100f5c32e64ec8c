/** The dialogs that can be opened from anywhere: at most one at a time. */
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
  /** It is to be there for the team at once, with nothing in it yet. */
  readonly isWanted: boolean;
}

export class Overlays {
  open = $state<Overlay>(null);
  /** The bucket that "new key" starts with. */
  newKeyBucket = $state('');
  /** The folder within it, with its last slash; empty: none. */
  newKeyPath = $state('');
  /** The kind that the new key starts as; `null`: the one that its name suggests. */
  newKeyKind = $state<KeyKind | null>(null);
  /** Spreadsheets that were imported: their folders are tables from then on. */
  sheetsTaken = $state(0);
  /** The folder that one has just imported into: its table takes the focus, once it is there. */
  arrivedIn = $state<string | null>(null);
  exportFormat = $state<'csv' | 'xlsx' | null>(null);
  /** Records of the open folder that a spreadsheet gets; `null`: all. */
  exportKeys = $state.raw<readonly string[] | null>(null);
  /** The spreadsheet that is looked at; `file` is `null` until one is chosen. */
  sheet = $state.raw<{ readonly folder: string; readonly file: File | null } | null>(null);
  /** Where a text that is opened is to be shown first: at one of these words, which a search has found in it. */
  sought = $state.raw<{ readonly name: KeyName; readonly words: string } | null>(null);
  /** What is to go back to a time; `keys` is `null` for the whole folder. With `gone`, it did, and may be taken back. */
  back = $state.raw<{
    readonly bucket: string;
    readonly keys: readonly string[] | null;
    readonly gone?: Restore;
  } | null>(null);
  /** What an import is to look through at once, instead of a file. */
  setAside = $state.raw<SetAsideStore | null>(null);
  #holds = 0;
  #giving = 0;
  #begun: ({ readonly name: KeyName } & Begun) | null = null;

  show(overlay: Exclude<Overlay, null>): void {
    if (this.#holds > 0) return;
    [this.sheet, this.exportFormat, this.exportKeys, this.back, this.setAside] = [null, null, null, null, null];
    this.open = overlay;
  }

  /** Looks through records that were set aside on this device, and asks whether they are to come back. */
  showSetAside(store: SetAsideStore): void {
    if (this.#holds > 0) return;
    this.show('import');
    this.setAside = store;
  }

  /** Something goes on in what is open, and nothing else takes its place meanwhile. @returns how to end that. */
  hold(): () => void {
    this.#holds += 1;
    return () => void (this.#holds -= 1);
  }

  /** What is open gives way to files that are dropped or pasted: nothing in it would be lost. @returns how to end that. */
  giveWay(): () => void {
    this.#giving += 1;
    return () => void (this.#giving -= 1);
  }

  get givesWay(): boolean {
    return this.#giving > 0;
  }

  /** Asks what of a spreadsheet goes into a folder. @param folder Empty: one that is named after the file. */
  showSheet(folder: string, file: File | null = null): void {
    if (this.#holds > 0) return;
    [this.open, this.back] = [null, null];
    this.sheet = { folder, file };
  }

  /** Asks to which time a folder, or some of its records, go back. */
  showBack(bucket: string, keys: readonly string[] | null): void {
    if (this.#holds > 0) return;
    [this.open, this.sheet] = [null, null];
    this.back = { bucket, keys };
  }

  /** Asks whether what went back to a time is to be as before again. */
  showGone(gone: Restore): void {
    this.showBack(gone.bucket, gone.keys);
    if (this.back !== null) this.back = { ...this.back, gone };
  }

  /** Takes a spreadsheet out again. */
  undoImport(gone: Restore): void {
    this.showGone(gone);
    if (this.back?.gone === gone) void gone.undo();
  }

  /** The records of the open folder as a spreadsheet, or these of them. */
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

  /** Says what the key that is opened next is to be. @param text What it begins with, instead of what its kind does. */
  beginKey(name: KeyName, kind: KeyKind, text?: string): void {
    this.#begun = { name, kind, text, isWanted: true };
  }

  /** The key that is opened next may be one that nobody meant: it is a note once somebody writes in it. */
  offerNote(name: KeyName): void {
    this.#begun = { name, kind: 'note', text: undefined, isWanted: false };
  }

  /** Did somebody ask for this key as a new one? */
  isBegun({ bucket, key }: KeyName): boolean {
    return this.#begun?.name.bucket === bucket && this.#begun.name.key === key;
  }

  /** Returns what this key was begun as, once. */
  takeKind({ bucket, key }: KeyName): Begun | null {
    const begun = this.#begun;
    this.#begun = null;
    return begun?.name.bucket === bucket && begun.name.key === key ? begun : null;
  }

  close(): void {
    [this.open, this.sheet, this.back] = [null, null, null];
  }
}

export type KeyKind = 'note' | 'checklist' | 'record' | 'json';
