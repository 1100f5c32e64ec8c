/** Reads keys from the store, in the form that the index takes. */
import { CorruptRecordError, isInternalBucket, storedKey, type KeyRef, type Store } from '../../../p2p/index.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { KeyName } from '../../contract/index.ts';
import { isIndexedInternalKey } from './comment-tables.ts';
import type { Document } from './protocol.ts';
import { TextQueue, type StoredKey, type TextSource } from './text-queue.ts';

export interface DocumentLoaderInit {
  readonly store: Pick<Store, 'read'>;
  readonly showsLatest: (bucket: string) => boolean;
  /** Whether the index leaves a bucket out. Call the follower's `compareAgain` after a change. */
  readonly omits?: (bucket: string) => boolean;
  /** Without it, documents are found by name only. */
  readonly documents?: TextSource | undefined;
}

export interface ChangedKey {
  readonly ref: KeyRef;
  /** The key's hash in the Merkle leaves. */
  readonly hash?: Uint8Array;
}

export class DocumentLoader {
  readonly #init: DocumentLoaderInit;
  readonly #texts: TextQueue | undefined;

  /** @param onReady Called when a key should be loaded again, because its text has been obtained. */
  constructor(scope: Scope, init: DocumentLoaderInit, onReady: (ref: KeyRef) => void) {
    this.#init = init;
    this.#texts =
      init.documents && new TextQueue(scope, { source: init.documents, read: (ref) => this.#read(ref), onReady });
  }

  get isReadingTexts(): boolean {
    return this.#texts?.isBusy === true;
  }

  /** Returns `undefined` for a corrupt record. Its repair triggers a new change notice. */
  async load(changed: ChangedKey | undefined): Promise<Document | undefined> {
    if (changed === undefined) return undefined;
    const { ref, hash } = changed;
    const { bucket, key, partition, leaf } = ref;
    // Other internal keys are not searchable, and file parts may total gigabytes, so they are not read.
    if (isInternalBucket(bucket) && !isIndexedInternalKey(ref))
      return hash && { bucket, key, partition, leaf, hash, values: [] };
    try {
      const stored = await this.#read(ref);
      const taken = this.#texts?.take(ref, stored);
      const values = (stored?.values ?? []).map(({ value, contentType }, at) => ({
        bytes: value,
        contentType,
        text: taken?.texts[at],
      }));
      const writtenAt = Math.max(0, ...(stored?.values ?? []).map((value) => value.writtenAt));
      return { bucket, key, partition, leaf, hash: (taken ?? stored)?.hash, values, writtenAt };
    } catch (error) {
      if (!(error instanceof CorruptRecordError)) throw error;
      this.#texts?.take(ref, undefined);
      return undefined;
    }
  }

  includes({ bucket }: Pick<KeyName, 'bucket'>): boolean {
    return this.#init.omits?.(bucket) !== true;
  }

  /** A key of an omitted bucket counts as missing. @throws CorruptRecordError */
  async #read(ref: KeyRef): Promise<StoredKey | undefined> {
    const object = this.includes(ref) ? await this.#init.store.read(ref) : undefined;
    if (object === undefined) return undefined;
    const stored = storedKey(ref, object, this.#init.showsLatest(ref.bucket));
    if (stored === undefined) throw new CorruptRecordError('The record cannot be decoded.');
    return stored;
  }
}
