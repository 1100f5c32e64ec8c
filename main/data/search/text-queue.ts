/**
 * Obtains the text of documents such as PDFs, one key at a time, so that indexing need not wait for it. The queue is
 * not stored. A key without its text is indexed under a wrong hash, so each comparison of leaves finds it again.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { KeyRef, StoredValue } from '../../../p2p/index.ts';
import type { KeyName } from './protocol.ts';

export interface TextSource {
  isDocument(key: string, value: StoredValue): boolean;
  /** Returns `undefined` while another device is expected to provide the text. */
  textOf(name: KeyName, value: StoredValue, waitedMs: number): Promise<string | undefined>;
  /** Interrupts `textOf`. */
  stop(): Promise<void>;
}

export interface StoredKey {
  readonly hash: Uint8Array;
  readonly values: readonly StoredValue[];
}

/** The hash to index a key under, and the text of each value that is a document. */
export interface Texts {
  readonly hash: Uint8Array;
  readonly texts: readonly (string | undefined)[];
}

export interface TextQueueInit {
  readonly source: TextSource;
  readonly read: (ref: KeyRef) => Promise<StoredKey | undefined>;
  /** The key's texts can be taken now. */
  readonly onReady: (ref: KeyRef) => void;
}

interface Wanted {
  readonly ref: KeyRef;
  readonly sinceMs: number;
  retry?: NodeJS.Timeout;
}

const WANTED_MAX = 20_000;
/** Extraction pauses while this much text waits to be indexed. */
const READY_CHARS_MAX = 4_000_000;
const PAUSE_MS = 200;
const RETRY_MS = { first: 1_000, last: 5 * 60_000 };

export class TextQueue {
  readonly #init: TextQueueInit;
  readonly #wanted = new Map<KeyRef['id'], Wanted>();
  readonly #due = new Set<Wanted>();
  readonly #ready = new Map<KeyRef['id'], Texts>();
  #readyChars = 0;
  #running: Promise<void> | undefined;
  #isStopped = false;

  constructor(init: TextQueueInit) {
    this.#init = init;
  }

  /** Whether texts are being read, or wait to be indexed. Those that wait for another device do not count. */
  get isBusy(): boolean {
    return this.#running !== undefined || this.#ready.size > 0;
  }

  /** Returns the texts of a key's current values, or starts to obtain them. Call it for a key that is gone, too. */
  take(ref: KeyRef, stored: StoredKey | undefined): Texts | undefined {
    const ready = this.#takeReady(ref);
    if (stored === undefined) return undefined;
    if (ready !== undefined && Buffer.compare(ready.hash, stored.hash) === 0) return ready;
    if (!stored.values.some((value) => this.#init.source.isDocument(ref.key, value)))
      return { hash: stored.hash, texts: [] };
    const wanted = this.#wanted.get(ref.id) ?? { ref, sinceMs: performance.now() };
    if (this.#wanted.size < WANTED_MAX) this.#enqueue(wanted);
    return { hash: stored.hash.map((byte) => ~byte), texts: [] };
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    for (const { retry } of this.#wanted.values()) clearTimeout(retry);
    await this.#init.source.stop();
    await this.#running;
  }

  #takeReady({ id }: KeyRef): Texts | undefined {
    const ready = this.#ready.get(id);
    this.#ready.delete(id);
    this.#readyChars -= charsOf(ready);
    return ready;
  }

  #enqueue(wanted: Wanted): void {
    if (this.#isStopped) return;
    clearTimeout(wanted.retry);
    this.#wanted.set(wanted.ref.id, wanted);
    this.#due.add(wanted);
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    for (const wanted of this.#due) {
      while (this.#readyChars > READY_CHARS_MAX && !this.#isStopped) await sleep(PAUSE_MS);
      if (this.#isStopped) break;
      this.#due.delete(wanted);
      // A file whose parts are on offline devices is tried again.
      const isDone = await this.#obtain(wanted).catch(() => false);
      if (this.#due.has(wanted)) continue;
      if (isDone) this.#wanted.delete(wanted.ref.id);
      else {
        const afterMs = Math.min(RETRY_MS.last, Math.max(RETRY_MS.first, (performance.now() - wanted.sinceMs) / 2));
        wanted.retry = setTimeout(() => this.#enqueue(wanted), afterMs).unref();
      }
    }
    this.#running = undefined;
  }

  async #obtain({ ref, sinceMs }: Wanted): Promise<boolean> {
    const { source, read, onReady } = this.#init;
    const stored = await read(ref);
    if (stored === undefined) return true;
    const texts: (string | undefined)[] = [];
    for (const value of stored.values) {
      const isDocument = source.isDocument(ref.key, value);
      const text = isDocument ? await source.textOf(ref, value, performance.now() - sinceMs) : undefined;
      if (isDocument && text === undefined) return false;
      texts.push(text);
    }
    if (this.#isStopped) return true;
    const ready = { hash: stored.hash, texts };
    this.#takeReady(ref);
    this.#ready.set(ref.id, ready);
    this.#readyChars += charsOf(ready);
    onReady(ref);
    return true;
  }
}

function charsOf(ready: Texts | undefined): number {
  return ready?.texts.reduce((sum, text) => sum + (text?.length ?? 0), 0) ?? 0;
}
