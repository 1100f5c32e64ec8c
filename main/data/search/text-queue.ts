/**
 * Obtains the text of documents such as PDFs, one key at a time, so that indexing need not wait for it. The queue is
 * not stored. A key without its text is indexed under a wrong hash, so each comparison of leaves finds it again.
 */
import type { KeyRef, StoredValue } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';

export interface TextSource {
  isDocument(key: string, value: StoredValue): boolean;
  /** Returns `undefined` while another device is expected to provide the text. */
  obtainText(name: KeyName, value: StoredValue, waitedMs: number, signal: AbortSignal): Promise<string | undefined>;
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
}

const WANTED_MAX = 20_000;
/** Extraction pauses while this much text waits to be indexed. */
const READY_CHARS_MAX = 4_000_000;
const PAUSE_MS = 200;
const RETRY_MS = { first: 1_000, last: 5 * 60_000 };

export class TextQueue {
  readonly #init: TextQueueInit;
  readonly #scope: Scope;
  readonly #queue: WorkQueue<Wanted>;
  readonly #ready = new Map<KeyRef['id'], Texts>();
  #readyChars = 0;

  constructor(scope: Scope, init: TextQueueInit) {
    this.#scope = scope;
    this.#init = init;
    this.#queue = new WorkQueue<Wanted>(scope, {
      idOf: ({ ref }) => ref.id,
      merge: (earlier) => earlier,
      waitingMax: WANTED_MAX,
      run: (wanted) => this.#run(wanted),
      failure: 'The text of a file could not be obtained.',
    });
  }

  /** Whether texts are being read, or wait to be indexed. Those that wait for another device do not count. */
  get isBusy(): boolean {
    return this.#queue.isBusy || this.#ready.size > 0;
  }

  /** Returns the texts of a key's current values, or starts to obtain them. Call it for a key that is gone, too. */
  take(ref: KeyRef, stored: StoredKey | undefined): Texts | undefined {
    const ready = this.#takeReady(ref);
    if (stored === undefined) return undefined;
    if (ready !== undefined && Buffer.compare(ready.hash, stored.hash) === 0) return ready;
    if (!stored.values.some((value) => this.#init.source.isDocument(ref.key, value)))
      return { hash: stored.hash, texts: [] };
    this.#queue.add({ ref, sinceMs: this.#scope.clock.nowMs() });
    return { hash: stored.hash.map((byte) => ~byte), texts: [] };
  }

  #takeReady({ id }: KeyRef): Texts | undefined {
    const ready = this.#ready.get(id);
    this.#ready.delete(id);
    this.#readyChars -= charsOf(ready);
    return ready;
  }

  async #run(wanted: Wanted): Promise<Progress> {
    const { clock, signal } = this.#scope;
    while (this.#readyChars > READY_CHARS_MAX && !signal.aborted) await clock.sleep(PAUSE_MS, signal);
    // A file whose parts are on offline devices is tried again.
    if (signal.aborted || (await this.#obtain(wanted).catch(() => false))) return 'done';
    return { retryMs: Math.min(RETRY_MS.last, Math.max(RETRY_MS.first, (clock.nowMs() - wanted.sinceMs) / 2)) };
  }

  async #obtain({ ref, sinceMs }: Wanted): Promise<boolean> {
    const { source, read, onReady } = this.#init;
    const { clock, signal } = this.#scope;
    const stored = await read(ref);
    if (stored === undefined) return true;
    const texts: (string | undefined)[] = [];
    for (const value of stored.values) {
      const isDocument = source.isDocument(ref.key, value);
      const text = isDocument ? await source.obtainText(ref, value, clock.nowMs() - sinceMs, signal) : undefined;
      if (isDocument && text === undefined) return false;
      texts.push(text);
    }
    if (signal.aborted) return true;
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
