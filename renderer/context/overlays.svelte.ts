/** The dialogs that can be opened from anywhere. At most one is open at a time. */
import type { HelpPlace } from '../../main/shared/help-pages.ts';
import type { KeyName, SetAsideStore } from '../../main/contract/index.ts';
import type { Restricted } from './access.ts';

export type Overlay =
  | 'palette'
  | 'help'
  | 'guide'
  | 'invite'
  | 'invitations'
  | 'rejoin'
  | 'new-key'
  | 'new'
  | 'export'
  | 'import'
  | 'restore-backup'
  | 'doctor'
  | 'labels'
  | 'mirror'
  | null;

const NEEDS: Readonly<Partial<Record<Exclude<Overlay, null>, Restricted['needs']>>> = {
  invite: 'admin',
  invitations: 'admin',
  'new-key': 'editor',
  new: 'editor',
  import: 'editor',
  'restore-backup': 'editor',
  labels: 'editor',
};

export interface NewKey {
  readonly kind: KeyKind;
  readonly text: string | undefined;
  /** The key is saved immediately, even while it is empty. */
  readonly savesAtOnce: boolean;
}

/** A dropped or picked file or folder. A picked folder is the list of its files. */
export type Picked =
  | { readonly name: string; readonly file: File; readonly folder?: undefined }
  | { readonly name: string; readonly file?: File; readonly folder: FileSystemDirectoryEntry | readonly File[] };

export interface ImportRequest {
  readonly items?: readonly Picked[];
  /** The folder that the items were dropped on. Defaults to the open one. */
  readonly place?: { readonly bucket: string; readonly folder: string } | null;
  /** The user may have meant to store the files unchanged, so the dialog asks. */
  readonly mayKeep?: boolean;
  /** Shows this import's progress or result. */
  readonly id?: string;
}

/** A daily backup, which the member reads from its folder. `name` describes it. */
export interface DailyBackup {
  readonly name: string;
  readonly backup: { readonly file: string; readonly passphrase?: string; readonly salvage?: boolean };
}

export type BackupSource = File | SetAsideStore | DailyBackup;

export class Overlays {
  open = $state<Overlay>(null);
  /** The folder that New starts in, and the id of the choice that it opens with. Each may be empty. */
  newRequest = $state.raw({ bucket: '', path: '', choice: '' });
  /** The bucket that a new key starts in. */
  newKeyBucket = $state('');
  /** The subfolder that a new key starts in, with a trailing slash. Empty for none. */
  newKeyPath = $state('');
  /** The kind of the new key. `null` derives it from the name. */
  newKeyKind = $state<KeyKind | null>(null);
  /** The title on the blank page. It is kept while New chooses another folder or kind. */
  newKeyTitle = $state('');
  /** The note that the new key starts as a copy of. */
  newKeyTemplate = $state.raw<KeyName | null>(null);
  /** Counts spreadsheet imports. Each one switches its folder to the table view. */
  sheetImports = $state(0);
  /** The folder of the last import. Its table takes the focus when it is mounted. */
  importedInto = $state<string | null>(null);
  /** The table that New has just created. Its input for a new row takes the focus. */
  createdTable = $state<string | null>(null);
  exportFormat = $state<'csv' | 'xlsx' | null>(null);
  /** The records to export as a spreadsheet, or `null` for the whole folder. */
  exportKeys = $state.raw<readonly string[] | null>(null);
  /** The state of the spreadsheet import dialog. */
  sheet = $state.raw<{ readonly folder: string; readonly file: File } | null>(null);
  /** The part of the Ring screen that a command leads to, until that part has the focus. */
  ringSection = $state<'replicas' | 'hints' | 'repair' | null>(null);
  /** A command leads to a folder's quorums, so its settings open with them unfolded. */
  showsQuorums = $state(false);
  /** The table to print as soon as it is shown. */
  tableToPrint = $state<string | null>(null);
  /** The search query that led to a note. The editor scrolls to its first match. */
  searchTarget = $state.raw<{ readonly name: KeyName; readonly words: string } | null>(null);
  /** The heading or block that a link led to. The editor scrolls to it. */
  linkTarget = $state.raw<(KeyName & { readonly fragment: string }) | null>(null);
  /** The field whose cell led to a merge. Its question takes the focus. */
  mergeTarget: (KeyName & { readonly field: string }) | null = null;
  /** The state of the restore dialog. `keys` is `null` for the whole folder. */
  restore = $state.raw<{ readonly bucket: string; readonly keys: readonly string[] | null } | null>(null);
  /** The backup, or the archived store of this device, that is being imported. */
  backup = $state.raw<BackupSource | null>(null);
  /** `null` if the import dialog starts by asking for files. */
  importing = $state.raw<ImportRequest | null>(null);
  /** Where Help opens. `null` for its contents. */
  guidePlace: HelpPlace | null = null;
  /** The records whose labels are printed. */
  labels = $state.raw<{ readonly bucket: string; readonly keys: readonly string[] }>({ bucket: '', keys: [] });
  /** The bucket that the mirror dialog is about. */
  mirrorBucket = '';
  #holds = 0;
  #yields = 0;
  #newKey: ({ readonly name: KeyName } & NewKey) | null = null;

  readonly #allows: (overlay: Restricted) => boolean;

  constructor(allows: (overlay: Restricted) => boolean = () => true) {
    this.#allows = allows;
  }

  /** Whether an overlay is open that this device is no longer offered. */
  get isForbidden(): boolean {
    const isWriting = this.sheet !== null || this.restore !== null;
    return !this.#allows({ needs: isWriting ? 'editor' : NEEDS[this.open ?? 'palette'] });
  }

  show(overlay: Exclude<Overlay, null>): void {
    if (this.#holds > 0 || !this.#allows({ needs: NEEDS[overlay] })) return;
    [this.sheet, this.exportFormat, this.exportKeys, this.restore, this.backup] = [null, null, null, null, null];
    this.importing = null;
    this.guidePlace = null;
    if (this.open !== 'new' && this.open !== 'new-key') this.newKeyTitle = '';
    this.open = overlay;
  }

  showBackup(source: BackupSource): void {
    if (this.#holds > 0) return;
    this.show('import');
    this.backup = source;
  }

  showImport(request: ImportRequest): void {
    if (this.#holds > 0) return;
    this.show('import');
    this.importing = request;
  }

  showGuide(place: HelpPlace): void {
    this.show('guide');
    this.guidePlace = place;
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
  allowFileDrop(): () => void {
    this.#yields += 1;
    return () => void (this.#yields -= 1);
  }

  get allowsFileDrop(): boolean {
    return this.#yields > 0;
  }

  /** Opens the spreadsheet import dialog. @param folder Empty to name the folder after the file. */
  showSheet(folder: string, file: File): void {
    if (this.#holds > 0) return;
    [this.open, this.restore] = [null, null];
    this.sheet = { folder, file };
  }

  /** Opens the dialog that restores a folder, or some of its records, to an earlier time. */
  showRestore(bucket: string, keys: readonly string[] | null): void {
    if (this.#holds > 0) return;
    [this.open, this.sheet] = [null, null];
    this.restore = { bucket, keys };
  }

  /** Opens the export dialog for the open folder, or for the given records. */
  showExport(format: 'csv' | 'xlsx', keys: readonly string[] | null = null): void {
    this.show('export');
    [this.exportFormat, this.exportKeys] = [format, keys];
  }

  showLabels(bucket: string, keys: readonly string[]): void {
    this.labels = { bucket, keys };
    this.show('labels');
  }

  showMirror(bucket: string): void {
    this.mirrorBucket = bucket;
    this.show('mirror');
  }

  showNew(bucket = '', path = '', choice = ''): void {
    this.newRequest = { bucket, path, choice };
    this.show('new');
  }

  showNewKey(bucket: string, kind: KeyKind | null = null, path = ''): void {
    this.newKeyBucket = bucket;
    this.newKeyPath = path;
    this.newKeyKind = kind;
    this.newKeyTemplate = null;
    this.show('new-key');
  }

  showNewFromTemplate(bucket: string, template: KeyName): void {
    this.showNewKey(bucket, 'note');
    this.newKeyTemplate = template;
  }

  /** Marks the key that is opened next as new. */
  beginKey(name: KeyName, kind: KeyKind, text: string): void {
    this.#newKey = { name, kind, text, savesAtOnce: true };
  }

  /** Marks the key that is opened next as a possible new note. It is saved only once the user types in it. */
  offerNote(name: KeyName): void {
    this.#newKey = { name, kind: 'note', text: undefined, savesAtOnce: false };
  }

  /** Whether the key is marked as new. */
  isNewKey({ bucket, key }: KeyName): boolean {
    return this.#newKey?.name.bucket === bucket && this.#newKey.name.key === key;
  }

  isNewNote(name: KeyName): boolean {
    return this.isNewKey(name) && this.#newKey?.kind === 'note';
  }

  /** Returns the key's "new" mark, if it has one, and clears any mark. */
  takeNewKey({ bucket, key }: KeyName): NewKey | null {
    const begun = this.#newKey;
    this.#newKey = null;
    return begun?.name.bucket === bucket && begun.name.key === key ? begun : null;
  }

  close(): void {
    [this.open, this.sheet, this.restore, this.backup] = [null, null, null, null];
  }
}

export type KeyKind = 'note' | 'checklist' | 'record' | 'json';
