/** The state of an open file: its preview, which reads no more than it needs, and saving or opening it externally. */
import type { KeyName, Sibling } from '../../../main/contract/index.ts';
import { plainFileName } from '../../../main/shared/meaning/rows.ts';
import type { SaveOutcome, SaveOptions } from '../../ui/platform/save-file.ts';
import { fromBase64 } from '../../client/base64.ts';
import { previewUrl } from '../../ui/platform/blob-url.ts';
import { sheetKindOf, type SheetKind } from '../sheets/sheet-kind.ts';
import { fetchFile } from './fetch-file.ts';
import { readRange, type ByteSource } from './file-ranges.ts';
import { previewKindOf, type Preview } from './kinds.ts';
import { siblingContentType } from './pictures.ts';
import { displayMessageOf, type Client } from '../../client/client.ts';
import { t } from './messages.ts';

/** `file` is either the bytes or a URL. */
type SaveHandler = (name: string, file: Blob | string, saving?: SaveOptions) => Promise<SaveOutcome>;

export interface FilePorts {
  readonly client: Pick<Client, 'readFile'>;
  /** A URL for streaming the file; `null` on a phone and for plain values. */
  readonly resolveStreamUrl: (name: KeyName, version: Sibling) => Promise<string | null>;
  readonly save: SaveHandler;
  /** Opens the file's working copy. `null` in a browser, which cannot launch other programs. */
  readonly open: ((name: KeyName, options: Required<SaveOptions>) => Promise<unknown>) | null;
  /** The browser has a built-in PDF viewer. */
  readonly showsPdf: boolean;
  /** Reports a save or open that finishes after the view was closed. */
  readonly notify: (kind: 'success' | 'error', words: string) => void;
}

/** A running save or open. */
export interface Transfer {
  readonly as: 'save' | 'open';
  /** Bytes written to disk so far. */
  readonly bytes: number;
}

/** Files up to this size are fetched whole for the preview. Larger files are streamed. */
const WHOLE_BYTES_MAX = 8 * 1024 * 1024;
/** A larger file that cannot be streamed is previewed only on request. */
const SHOWN_BYTES_MAX = 64 * 1024 * 1024;
/** A text preview shows at most this much. */
const TEXT_BYTES_MAX = 256 * 1024;

export class FileView {
  readonly #ports: FilePorts;
  readonly #name: KeyName;
  readonly #version: Sibling;
  readonly #closed = new AbortController();
  readonly #reading = new AbortController();
  #stop = new AbortController();
  #fetching: Promise<Blob> | undefined;
  /** The browser failed to load the streaming URL. */
  #isBroken = false;
  #part = 0;
  readonly title: string;
  readonly contentType: string;
  readonly size: number;
  readonly preview: Preview | null;
  readonly sheetKind: SheetKind | undefined;
  /** A spreadsheet opens in the grid, which loads its own cells. */
  showsGrid = $state(false);
  fetched = $state(0);
  isFetching = $state(false);
  transfer = $state.raw<Transfer | null>(null);
  /** The preview needs a large download, so it waits for the user's confirmation. */
  needsConfirmation = $state(false);
  /** The URL of the preview; empty until it is ready. */
  url = $state('');
  /** The source of a PDF that is rendered with pdf.js. */
  pages = $state.raw<ByteSource | null>(null);
  text = $state<string | null>(null);
  isCut = $state(false);
  /** The charset of the text preview if it had to be guessed, or else empty. */
  guessedCharset = $state('');
  /** The error of the last save or open. */
  transferError = $state('');
  /** The error of the preview. */
  previewError = $state('');
  /** The preview failed on a read that may succeed later. */
  isMissing = $state(false);
  /** The position at which video or audio playback failed, in seconds. */
  resumeAtSeconds = $state(0);
  /** The status message of the last save. */
  status = $state('');

  constructor(ports: FilePorts, name: KeyName, version: Sibling) {
    this.#ports = ports;
    this.#name = name;
    this.#version = version;
    this.title = plainFileName(name.key);
    this.contentType = siblingContentType(version);
    this.size = siblingSizeOf(version);
    this.sheetKind = sheetKindOf(name.key, this.contentType);
    const showsPdf = ports.showsPdf && this.size <= WHOLE_BYTES_MAX;
    this.preview = this.sheetKind === 'csv' ? 'text' : previewKindOf(this.contentType, showsPdf);
    this.showsGrid = this.sheetKind !== undefined;
    if (this.preview !== null) void this.show(false);
  }

  get canOpen(): boolean {
    return this.#ports.open !== null;
  }

  /** A running save or open continues after closing. */
  close(): void {
    this.#closed.abort();
    if (this.transfer === null) this.#reading.abort();
    if (this.url !== '') URL.revokeObjectURL(this.url);
  }

  /** @param isAsked The user requested the preview, so the size limit does not apply. */
  async show(isAsked = true): Promise<void> {
    this.needsConfirmation = false;
    this.previewError = '';
    try {
      await this.#draw(isAsked);
    } catch (error) {
      if (!this.#reading.signal.aborted) this.previewError = displayMessageOf(error);
    }
    this.isMissing = this.previewError !== '';
  }

  /** Retries a failed preview. The error message stays until a retry succeeds. */
  async retry(): Promise<void> {
    if (!this.isMissing || this.isFetching || this.transfer !== null) return;
    try {
      if (this.#isBroken) await this.#probe();
      await this.#draw(false);
      this.isMissing = false;
      this.previewError = '';
    } catch {
      // Still unavailable; the next retry may succeed.
    }
  }

  async #draw(isAsked: boolean): Promise<void> {
    if (this.preview === 'pages') this.pages = this.#source();
    else if (this.preview === 'text') {
      this.text = await this.#beginning(Math.min(this.size, TEXT_BYTES_MAX));
      this.isCut = this.size > TEXT_BYTES_MAX;
    } else {
      const address = await this.#address();
      if (address === null && !isAsked && this.size > SHOWN_BYTES_MAX) this.needsConfirmation = true;
      else this.#showAt(address ?? (await previewUrl(await this.#whole())));
    }
  }

  /**
   * Handles a load or playback error of the preview element.
   * @param place The playback position in seconds.
   * @param part The playback position as a fraction of the duration.
   */
  async onPreviewError(place = 0, part = 0): Promise<void> {
    // A second failure at the same position, with readable bytes, means that the file is damaged there.
    const isNewPlace = Math.abs(place - this.resumeAtSeconds) >= 1;
    // If the whole file was fetched, the cause is damage or an unknown format, not a failed read.
    this.#isBroken = this.#fetching === undefined;
    this.url = '';
    [this.resumeAtSeconds, this.#part] = [place, part];
    this.previewError = t('previewFailed');
    if (this.#isBroken)
      this.isMissing =
        (place > 0 && isNewPlace) ||
        (await this.#probe().then(
          () => false,
          () => true,
        ));
  }

  /**
   * Distinguishes a damaged file from an unreachable one, which the browser's error does not.
   * @throws Error if the first byte, the last byte or the byte at the failed position cannot be read.
   */
  async #probe(): Promise<void> {
    const { read } = this.#source();
    await Promise.all([0, Math.floor((this.size - 1) * this.#part), this.size - 1].map((at) => read(at, at + 1)));
  }

  async save(): Promise<void> {
    await this.#runTransfer('save', async (options) => {
      const file = this.#fetching ?? (await this.#address()) ?? this.#whole();
      const given = await Promise.race([file, stopped(options.signal)]);
      if (given !== null) this.#report(await this.#ports.save(this.title, given, options));
    });
  }

  async open(): Promise<void> {
    const { open } = this.#ports;
    if (open !== null) await this.#runTransfer('open', (options) => open(this.#name, options));
  }

  /** Cancels the save or open, and discards the partial file. */
  stop(): void {
    this.#stop.abort();
  }

  async #runTransfer(as: Transfer['as'], run: (options: Required<SaveOptions>) => Promise<unknown>): Promise<void> {
    // Only one save or open runs at a time, so that the file is not read twice.
    if (this.transfer !== null) return;
    this.transfer = { as, bytes: 0 };
    this.#stop = new AbortController();
    const { signal } = this.#stop;
    try {
      await this.#attempt(() => run({ signal, onProgress: (bytes) => (this.transfer = { as, bytes }) }));
    } finally {
      this.transfer = null;
    }
    if (!this.#closed.signal.aborted) return;
    if (this.transferError !== '') this.#ports.notify('error', `${this.title}: ${this.transferError}`);
    else if (this.status !== '') this.#ports.notify('success', `${this.title}: ${this.status}`);
  }

  #report(saved: SaveOutcome): void {
    if (saved.outcome === 'given') {
      if (this.size > WHOLE_BYTES_MAX) this.status = t('browserSaves');
    } else if (saved.outcome === 'saved') this.status = t('savedTo', { path: saved.path });
    else if (saved.outcome === 'failed') this.transferError = saved.trouble ?? t('writeFailed');
  }

  #showAt(url: string): void {
    if (this.#closed.signal.aborted) URL.revokeObjectURL(url);
    else this.url = url;
  }

  /** Returns `null` if the file must be fetched whole, because it is small or cannot be streamed. */
  async #address(): Promise<string | null> {
    return this.size <= WHOLE_BYTES_MAX ? null : this.#ports.resolveStreamUrl(this.#name, this.#version);
  }

  async #whole(): Promise<Blob> {
    this.isFetching = true;
    const options = { signal: this.#reading.signal, onProgress: (bytes: number) => (this.fetched = bytes) };
    this.#fetching ??= fetchFile(this.#ports.client, this.#name, this.#version, this.contentType, options);
    try {
      return await this.#fetching;
    } catch (error) {
      this.#fetching = undefined;
      throw error;
    } finally {
      this.isFetching = false;
    }
  }

  /** Reads the start of the file as text. The member detects the charset. */
  async #beginning(length: number): Promise<string> {
    const { dot, file, text } = this.#version;
    if (file === undefined) return text?.value ?? new TextDecoder().decode(await this.#source().read(0, length));
    const read = await this.#ports.client.readFile({ ...this.#name, dot, offset: 0, length, asText: true });
    this.guessedCharset = read.text?.isGuess === true ? read.text.charset : '';
    return read.text?.value ?? new TextDecoder().decode(fromBase64(read.bytes));
  }

  #source(): ByteSource {
    const { size } = this;
    const { signal } = this.#closed;
    if (this.#version.file !== undefined)
      return {
        size,
        read: (start, end) => readRange(this.#ports.client, this.#name, this.#version, { start, end, signal }),
      };
    return {
      size,
      read: async (start, end) => new Uint8Array(await (await this.#whole()).slice(start, end).arrayBuffer()),
    };
  }

  async #attempt(work: () => Promise<unknown>): Promise<void> {
    this.transferError = '';
    this.status = '';
    try {
      await work();
    } catch (error) {
      if (!this.#reading.signal.aborted) this.transferError = displayMessageOf(error);
    }
  }
}

export function siblingSizeOf({ value, encoding, file }: Sibling): number {
  if (file !== undefined) return file.size;
  return encoding === 'utf8'
    ? new Blob([value ?? '']).size
    : Math.floor(((value ?? '').replace(/=+$/, '').length * 3) / 4);
}

function stopped(signal: AbortSignal): Promise<null> {
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve(null), { once: true }));
}
