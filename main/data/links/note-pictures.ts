/**
 * Moves a deleted note's pictures to the Trash, if the owners prove that nothing else links to them. The task is saved
 * before the note is deleted, and runs afterwards, so a deletion waits for no proof and a crash leaves nothing behind.
 */
import * as v from 'valibot';
import type { HistoryOutcome, ReadSibling, Store } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { type Keys, readLocal } from '../../base/engine/keys.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import { DELETED_CONTENT, hashOfKey, hashOfParts, isLive, latestVersions } from '../../base/formats/versions.ts';
import { savedRows, type SavedRows } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import type { KeyName } from '../../contract/index.ts';
import { languageOf, recordKindOf } from '../../shared/content-type.ts';
import { keyId, keyNameOf } from '../../shared/same-key.ts';
import type { Links } from './links.ts';

interface NotePicturesInit {
  readonly engine: Engine;
  readonly keys: Keys;
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly links: Pick<Links, 'scan' | 'findExclusiveAttachments'>;
}

export const SAVED_KEY = v.object({ bucket: v.string(), key: v.string() });
/** Saved work waits this long after a start, for the other devices to connect. */
export const AFTER_START_MS = 10_000;
const LINK_START = 0x5b;

export class NotePictures {
  readonly #init: NotePicturesInit;
  readonly #saved: SavedRows<KeyName>;
  readonly #queue: WorkQueue<KeyName>;

  static async open(scope: Scope, init: NotePicturesInit): Promise<NotePictures> {
    const pictures = new NotePictures(scope, init);
    for (const row of (await pictures.#saved.all()).values())
      if ('value' in row) pictures.#queue.add(row.value, AFTER_START_MS);
    return pictures;
  }

  private constructor(scope: Scope, init: NotePicturesInit) {
    this.#init = init;
    this.#saved = savedRows(init.store, 'deleted-note/1/', { schema: SAVED_KEY });
    this.#queue = new WorkQueue<KeyName>(scope, {
      idOf: keyId,
      run: (note) => this.#run(note),
      failure: 'The pictures of a deleted note could not be deleted; it is tried again.',
      isDetached: true,
    });
  }

  /** Runs `remove`, which deletes the key. If the key is a note, its pictures follow in the background. */
  async deleteWith<T>(name: KeyName, remove: () => Promise<T>): Promise<T> {
    const note = keyNameOf(name);
    const read = await unlessRefused(readLocal(this.#init.engine, note));
    if (read?.siblings.some(isNote) !== true) return remove();
    await this.#saved.put(hashOfKey(note), note);
    return remove().finally(() => this.#queue.add(note));
  }

  async #run(note: KeyName): Promise<Progress> {
    for (const file of isReader(this.#init.engine) ? [] : await this.#findExclusiveFiles(note))
      await this.#deleteIfPicture(file);
    await this.#saved.remove(hashOfKey(note));
    return 'done';
  }

  /** A bucket without a history yields none, since it could not restore them. */
  async #findExclusiveFiles(note: KeyName): Promise<readonly KeyName[]> {
    const { keys, links } = this.#init;
    const history = await keys.history(note);
    const last = history.siblings.some(isLive) ? [] : lastLinkingVersions(history);
    if (last.length === 0) return [];
    const values = last.map(({ value = new Uint8Array(), contentType }) => ({ bytes: value, contentType }));
    const scanned = await links.scan(note.bucket, values);
    if (scanned.links.length === 0) return [];
    const { files, isProven } = await links.findExclusiveAttachments([note], [{ ...note, ...scanned }]);
    return isProven ? files.flat() : [];
  }

  /** A picture in conflict stays, because only one of its versions could return. */
  #deleteIfPicture(name: KeyName): Promise<void> {
    const { keys } = this.#init;
    return keys.inTurn(name, async () => {
      const { siblings, context } = await keys.read(name);
      const [only, other] = siblings;
      if (only === undefined || other !== undefined || !isPicture(only.contentType)) return;
      await keys.write({ ...name, ...DELETED_CONTENT, context, writeId: withNoteId(siblings) });
    });
  }
}

/** The id of the deletion of these versions, as a picture that goes with its note. */
export function withNoteId(versions: readonly ReadSibling[]): string {
  return createWriteId('withNote', hashOfParts(...versions.map(({ dot }) => dot)));
}

/** @param stored The content type of a value, or of a large file's manifest. */
export function isPicture(stored: string): boolean {
  return recordKindOf(fileFactsOf(stored)?.contentType ?? stored) === 'Picture';
}

export function isNote({ contentType }: Pick<ReadSibling, 'contentType'>): boolean {
  return languageOf(contentType) === 'markdown';
}

/** The versions of a note that no other value has replaced, whether or not they are deleted, if they may have links. */
export function lastLinkingVersions({ siblings, versions }: HistoryOutcome): readonly ReadSibling[] {
  return latestVersions([...siblings, ...versions].filter(isLive)).filter(
    (one) => isNote(one) && one.value?.includes(LINK_START) === true,
  );
}
