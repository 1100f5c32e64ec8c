/** A value that is no text, as somebody looks at it: shown as far as it has to be read for that, saved elsewhere or opened. */
import type { KeyName, Sibling } from '../../../main/contract/index.ts';
import type { SaveOutcome, WhileSaving } from '../../ui/save-file.ts';
import { fromBase64 } from '../../client/base64.ts';
import { previewUrl } from '../../ui/blob-url.ts';
import { fetchFile } from './fetch-file.ts';
import { previewOf, type Preview } from './kinds.ts';
import { typeOf } from './pictures.ts';
import { readRange, type ByteSource } from './read-range.ts';
import { messageOf, type Client } from '../../client/client.ts';
import { t } from './messages.ts';

/** `file`: its bytes, or the address at which they are. */
type Give = (name: string, file: Blob | string, saving?: WhileSaving) => Promise<SaveOutcome>;

export interface FilePorts {
  readonly client: Pick<Client, 'readFile'>;
  /** Where the system gets it by itself; `null` on a phone, and for a value. */
  readonly addressOf: (name: KeyName, version: Sibling) => Promise<string | null>;
  readonly save: Give;
  /** `null` in a browser, which opens nothing. */
  readonly open: Give | null;
  /** The browser has a viewer of its own. */
  readonly showsPdf: boolean;
  /** For what ends when nobody looks at the file any more. */
  readonly notify: (kind: 'success' | 'error', words: string) => void;
}

/** What is being done with the whole file. */
export interface Giving {
  readonly as: 'save' | 'open';
  /** That are on the disk. */
  readonly bytes: number;
}

/** Brought here as a whole to be shown. What is larger is read where it is, as far as it is needed. */
const WHOLE_BYTES_MAX = 8 * 1024 * 1024;
/** Shown without being asked, if all of it has to come. */
const SHOWN_BYTES_MAX = 64 * 1024 * 1024;
/** Of a text: more is for an editor. */
const TEXT_BYTES_MAX = 256 * 1024;

export class FileView {
  readonly #ports: FilePorts;
  readonly #name: KeyName;
  readonly #version: Sibling;
  readonly #left = new AbortController();
  readonly #reading = new AbortController();
  #stop = new AbortController();
  #fetching: Promise<Blob> | undefined;
  /** The browser read it at its address, and ended with an error. */
  #isBroken = false;
  #part = 0;
  readonly title: string;
  readonly contentType: string;
  readonly size: number;
  readonly preview: Preview | null;
  fetched = $state(0);
  isFetching = $state(false);
  giving = $state.raw<Giving | null>(null);
  /** All of it would have to come, and it is large. */
  waitsForWord = $state(false);
  /** Address of the preview; empty before there is one. */
  url = $state('');
  /** A PDF whose pages are to be drawn. */
  pages = $state.raw<ByteSource | null>(null);
  text = $state<string | null>(null);
  isCut = $state(false);
  /** The encoding as which the text was read, where nothing says that it is that one. */
  guessed = $state('');
  /** Why it could not be saved or opened. */
  trouble = $state('');
  /** Why there is no preview. */
  unseen = $state('');
  /** Something of it could not be read, and may come. */
  isMissing = $state(false);
  /** Where a film or sound broke off, in seconds. */
  place = $state(0);
  /** Where it was saved, or that it was opened. */
  said = $state('');

  constructor(ports: FilePorts, name: KeyName, version: Sibling) {
    this.#ports = ports;
    this.#name = name;
    this.#version = version;
    this.title = name.key.slice(name.key.lastIndexOf('/') + 1);
    this.contentType = typeOf(version);
    this.size = version.file?.size ?? sizeOf(version);
    this.preview = previewOf(this.contentType, ports.showsPdf && this.size <= WHOLE_BYTES_MAX);
    if (this.preview !== null) void this.show(false);
  }

  get canOpen(): boolean {
    return this.#ports.open !== null;
  }

  /** What is being written goes on. */
  close(): void {
    this.#left.abort();
    if (this.giving === null) this.#reading.abort();
    if (this.url !== '') URL.revokeObjectURL(this.url);
  }

  /** @param isAsked Somebody wants to see it, however large it is. */
  async show(isAsked = true): Promise<void> {
    this.waitsForWord = false;
    this.unseen = '';
    try {
      await this.#draw(isAsked);
    } catch (error) {
      if (!this.#reading.signal.aborted) this.unseen = messageOf(error);
    }
    this.isMissing = this.unseen !== '';
  }

  /** What was missing may have come by now, or whoever has it. Until then the words stay. */
  async again(): Promise<void> {
    if (!this.isMissing || this.isFetching || this.giving !== null) return;
    try {
      if (this.#isBroken) await this.#readSome();
      await this.#draw(false);
      this.isMissing = false;
      this.unseen = '';
    } catch {
      // It is not here yet.
    }
  }

  async #draw(isAsked: boolean): Promise<void> {
    if (this.preview === 'pages') this.pages = this.#source();
    else if (this.preview === 'text') {
      this.text = await this.#beginning(Math.min(this.size, TEXT_BYTES_MAX));
      this.isCut = this.size > TEXT_BYTES_MAX;
    } else {
      const address = await this.#address();
      if (address === null && !isAsked && this.size > SHOWN_BYTES_MAX) this.waitsForWord = true;
      else this.#showAt(address ?? (await previewUrl(await this.#whole())));
    }
  }

  /** The browser could not do anything with what is at the preview's address, or not go on. @param place Of a film or sound, in seconds. @param part The same, of its length. */
  async onPreviewError(place = 0, part = 0): Promise<void> {
    // At the same place once more, though its bytes could be read: it is damaged there.
    const isNewPlace = Math.abs(place - this.place) >= 1;
    // What is here as a whole is damaged, or of an unknown kind.
    this.#isBroken = this.#fetching === undefined;
    this.url = '';
    [this.place, this.#part] = [place, part];
    this.unseen = t('previewFailed');
    if (this.#isBroken)
      this.isMissing =
        (place > 0 && isNewPlace) ||
        (await this.#readSome().then(
          () => false,
          () => true,
        ));
  }

  /** Tells a film that is damaged from one that is away: the browser does not. @throws Error when it cannot be read at its beginning, its end, or where it broke off. */
  async #readSome(): Promise<void> {
    const { read } = this.#source();
    await Promise.all([0, Math.floor((this.size - 1) * this.#part), this.size - 1].map((at) => read(at, at + 1)));
  }

  async save(): Promise<void> {
    await this.#give('save', this.#ports.save);
  }

  async open(): Promise<void> {
    if (this.#ports.open !== null) await this.#give('open', this.#ports.open);
  }

  /** What was written of it goes. */
  stop(): void {
    this.#stop.abort();
  }

  async #give(as: Giving['as'], give: Give): Promise<void> {
    // One at a time: the file is not read twice at once.
    if (this.giving !== null) return;
    this.giving = { as, bytes: 0 };
    this.#stop = new AbortController();
    const { signal } = this.#stop;
    try {
      await this.#attempt(async () => {
        const file = this.#fetching ?? (await this.#address()) ?? this.#whole();
        const given = await Promise.race([file, stopped(signal)]);
        if (given !== null)
          this.#say(
            as,
            await give(this.title, given, { signal, onProgress: (bytes) => (this.giving = { as, bytes }) }),
          );
      });
    } finally {
      this.giving = null;
    }
    if (!this.#left.signal.aborted) return;
    if (this.trouble !== '') this.#ports.notify('error', `${this.title}: ${this.trouble}`);
    else if (this.said !== '') this.#ports.notify('success', `${this.title}: ${this.said}`);
  }

  #say(as: Giving['as'], saved: SaveOutcome): void {
    if (saved.outcome === 'given') {
      if (this.size > WHOLE_BYTES_MAX) this.said = t('browserSaves');
    } else if (saved.outcome === 'saved') this.said = t(as === 'save' ? 'savedTo' : 'openedFrom', { path: saved.path });
    else if (saved.outcome === 'failed') this.trouble = saved.trouble ?? t('writeFailed');
  }

  #showAt(url: string): void {
    if (this.#left.signal.aborted) URL.revokeObjectURL(url);
    else this.url = url;
  }

  /** `null`: all of it comes here, as it is small, or cannot be had in another way. */
  async #address(): Promise<string | null> {
    return this.size <= WHOLE_BYTES_MAX ? null : this.#ports.addressOf(this.#name, this.#version);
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

  /** The member knows encodings. */
  async #beginning(length: number): Promise<string> {
    const { dot, file, text } = this.#version;
    if (file === undefined) return text?.value ?? new TextDecoder().decode(await this.#source().read(0, length));
    const read = await this.#ports.client.readFile({ ...this.#name, dot, offset: 0, length, asText: true });
    this.guessed = read.text?.isGuess === true ? read.text.charset : '';
    return read.text?.value ?? new TextDecoder().decode(fromBase64(read.bytes));
  }

  #source(): ByteSource {
    const { size } = this;
    const { signal } = this.#left;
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

  async #attempt(work: () => Promise<void>): Promise<void> {
    this.trouble = '';
    this.said = '';
    try {
      await work();
    } catch (error) {
      if (!this.#reading.signal.aborted) this.trouble = messageOf(error);
    }
  }
}

function sizeOf({ value, encoding }: Sibling): number {
  return encoding === 'utf8'
    ? new Blob([value ?? '']).size
    : Math.floor(((value ?? '').replace(/=+$/, '').length * 3) / 4);
}

function stopped(signal: AbortSignal): Promise<null> {
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve(null), { once: true }));
}
