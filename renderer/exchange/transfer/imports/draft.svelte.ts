/** An import before it runs: hands the files to the member, and previews them for the chosen folder. */
import type { Api, FileImport } from '../../../../main/contract/index.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { isCode, displayMessageOf } from '../../../client/client.ts';
import { errorText } from '../../../client/error-text.ts';
import { FIRST_FOLDER, validateName } from '../../../client/key-name.ts';
import type { Picked } from '../../../context/overlays.svelte.ts';
import { sanitizeFileName } from '../../../content/files/file-title.ts';
import type { Place } from '../../../content/files/uploads.svelte.ts';
import { hasExpiry } from '../has-expiry.ts';
import { t } from './messages.ts';
import { listPickedFiles, folderNameOf, isCollection, pickedItemsSize, UnreadableError } from './source.ts';
import { uploadImportFiles, type Sent } from './upload.ts';
import { bucketOfTyped } from '../../../client/folder-names.ts';

export type DraftApi = Pick<
  Api,
  | 'openFileImport'
  | 'uploadFileImport'
  | 'previewFileImport'
  | 'awaitFileImport'
  | 'runFileImport'
  | 'stopFileImport'
  | 'findFolder'
  | 'claimFolder'
  | 'localExpiry'
>;

interface Target {
  readonly bucket: string;
  readonly prefix: string;
}

export class ImportDraft {
  readonly #api: DraftApi;
  readonly #discarded = new AbortController();
  #id: string | undefined;
  /** Previews run one after another. */
  #queue: Promise<void> = Promise.resolve();
  /** The typed name that was looked up last, and its bucket. */
  #found = $state.raw({ name: '', bucket: '' });
  readonly items: readonly Picked[];
  /** `null` if the size is unknown. */
  readonly size: number | null;
  /** The destination in the offered folder, or `null` without one. A single folder keeps its name there. */
  readonly inOpenFolder: Target | null;

  into = $state<'new' | 'open'>('new');
  name = $state('');
  /** The chosen code page of the names in a zip archive. */
  codePage = $state<number | null>(null);
  /** Also writes the files that are older than an edit. */
  restoresSuperseded = $state(false);
  /** Also writes the files that would replace a version that their author has not seen. */
  overwrites = $state(false);
  /** `null` once the member has all files. */
  sent = $state.raw<Sent | null>({ files: 0, bytes: 0 });
  /** The progress while the member reads the files, otherwise `null`. */
  reading = $state.raw<FileImport | null>(null);
  /** The latest preview, which stays while another folder is previewed. */
  preview = $state.raw<FileImport | null>(null);
  error = $state<string | null>(null);

  // These are getters, because queued steps read them after the dialog has closed.
  get nameError(): string | null {
    return this.into === 'new' ? validateName('bucket', this.name) : null;
  }

  /** Whether the preview is that of the chosen folder and options. */
  get isCurrent(): boolean {
    const { bucket, prefix } = this.#target();
    if (this.codePage !== null && this.codePage !== this.preview?.legacyNames?.codePage) return false;
    if (this.restoresSuperseded !== (this.preview?.bringBack ?? false)) return false;
    if (this.overwrites !== (this.preview?.onConflict === 'overwrite')) return false;
    return this.reading === null && this.preview?.bucket === bucket && this.preview.prefix === prefix;
  }

  /** @param place The existing folder that is offered. @param isChosen The user dropped the items on it in the menu. */
  constructor(api: DraftApi, items: readonly Picked[], place: Place | null, isChosen = false) {
    this.#api = api;
    this.items = items;
    this.size = pickedItemsSize(items);
    this.name = place === null && !isCollection(items) ? FIRST_FOLDER : folderNameOf(items);
    const [first] = items;
    const subfolder = items.length === 1 && first?.folder !== undefined ? `${sanitizeFileName(first.name)}/` : '';
    this.inOpenFolder = place && { bucket: place.bucket, prefix: place.folder + subfolder };
    if (place !== null && (isChosen || !isCollection(items))) this.into = 'open';
  }

  /** Hands over the files and previews them. @param paths The paths of the items, if the member can read them itself. */
  start(paths: Promise<readonly string[] | null>): Promise<void> {
    return this.#enqueue(async () => {
      const known = await paths;
      const { id } = await this.#api.openFileImport({ ...this.#target(), ...(known !== null && { paths: known }) });
      this.#id = id;
      const { signal } = this.#discarded;
      if (known === null)
        await uploadImportFiles(this.#api, id, listPickedFiles(this.items), {
          signal,
          onProgress: (sent) => (this.sent = sent),
        });
      signal.throwIfAborted();
      this.sent = null;
      await this.#read(id);
    });
  }

  /** Previews the chosen folder, unless that was done. */
  retarget(): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#id !== undefined && this.nameError === null && !this.isCurrent) await this.#read(this.#id);
    });
  }

  /** Starts the import. Returns `null` if it did not start, also if it would replace things that no preview showed. */
  async run(): Promise<FileImport | null> {
    const wasShown = this.isCurrent;
    await this.retarget();
    const { preview } = this;
    if (!this.isCurrent || preview === null || preview.written === 0 || (!wasShown && preview.changed > 0)) return null;
    let started: FileImport | null = null;
    await this.#enqueue(async () => {
      if (this.#id === undefined || (!wasShown && (await hasExpiry(this.#api, preview.bucket)))) return;
      if (this.#target() !== this.inOpenFolder) await this.#findFolder(this.#api.claimFolder);
      // A teammate has created or renamed a folder since the preview.
      if (!this.isCurrent) return this.#read(this.#id);
      started = await this.#api.runFileImport({ id: this.#id });
      this.#id = undefined;
    });
    return started;
  }

  /** Deletes the member's copy of the files, unless the import has started. */
  discard(): Promise<void> {
    this.#discarded.abort();
    this.#queue = this.#queue.then(async () => {
      if (this.#id !== undefined) await this.#api.stopFileImport({ id: this.#id }).catch(() => undefined);
      this.#id = undefined;
    });
    return this.#queue;
  }

  #target(): Target {
    const bucket = this.#found.name === this.name ? this.#found.bucket : this.name;
    return (this.into === 'open' && this.inOpenFolder) || { bucket, prefix: '' };
  }

  async #findFolder(ask: Api['findFolder']): Promise<void> {
    const { name } = this;
    this.#found = { name, bucket: await bucketOfTyped(name, ask) };
  }

  async #read(id: string): Promise<void> {
    this.error = null;
    try {
      if (this.#target() !== this.inOpenFolder) await this.#findFolder(this.#api.findFolder);
      this.reading = await this.#api.previewFileImport({
        id,
        ...this.#target(),
        bringBack: this.restoresSuperseded,
        ...(this.overwrites && { onConflict: 'overwrite' }),
        ...(this.codePage !== null && { codePage: this.codePage }),
      });
      while (this.reading.state === 'reading') {
        this.#discarded.signal.throwIfAborted();
        this.reading = await this.#api.awaitFileImport({ id });
      }
      if (this.reading.state === 'preview') this.preview = this.reading;
      else this.error = this.reading.error === undefined ? t('interrupted') : errorText(this.reading.error);
    } finally {
      this.reading = null;
    }
  }

  #enqueue(step: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      try {
        this.#discarded.signal.throwIfAborted();
        await step();
      } catch (error) {
        if (!this.#discarded.signal.aborted) this.error = causeOf(error);
      }
    });
    return this.#queue;
  }
}

function causeOf(error: unknown): string {
  if (error instanceof UnreadableError) return t('unreadable', { name: visible(error.path) });
  return isCode(error, 'NOT_FOUND') ? t('interrupted') : displayMessageOf(error);
}
