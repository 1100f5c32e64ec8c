/** Renames and moves records and folders, updates the links to them, and offers an undo. */
import type { KeyName, Params } from '../../main/contract/index.ts';
import { isSameKey } from '../../main/shared/same-key.ts';
import { visible } from '../../main/shared/visible.ts';
import { moveWithAttachments } from './move-attachments.ts';
import { messageOf, type Client } from '../client/client.ts';
import { eachLimit } from '../../main/shared/each-limit.ts';
import type { CreatedFolders } from './created-folders.svelte.ts';
import { CONCURRENCY, relinkMoved, type MovedAttachments, type Moved } from './relink-moved.ts';
import { copyRecord, moveRecord } from './move-record.ts';
import { nameIn } from './movable.ts';
import type { Router } from './router.svelte.ts';
import { t } from './messages.ts';

/** A record or, with `isFolder`, all keys that start with `key`. An empty `key` then means the whole bucket. */
export interface Movable extends KeyName {
  readonly isFolder: boolean;
  /** Records to move to another folder under their current titles. If set, `key` is ignored. */
  readonly keys?: readonly string[];
}

/** A text that is open, or was closed with unsaved changes. */
export interface OpenText extends KeyName {
  /** Saves pending changes. Returns false if that is not possible now. */
  settle(): Promise<boolean>;
  /** Called when the record is deleted in this window. Unsaved changes remain as a draft. */
  abandon(): void;
}

interface MovePorts {
  readonly client: Client;
  readonly router: Pick<Router, 'route' | 'replace'>;
  readonly beginBucket: (bucket: string) => Promise<void>;
  readonly refreshBuckets: () => Promise<void>;
  readonly createdFolders: Pick<CreatedFolders, 'all' | 'rename'>;
}
interface FolderNames {
  readonly from: string;
  readonly to: string;
}

type Announce = (kind: 'success' | 'info' | 'error', message: string, undo?: () => void) => void;

const PAGE_ROWS = 1_000;

export class Moves {
  readonly #app: MovePorts;
  readonly #announce: Announce;
  readonly #texts = new Set<OpenText>();
  #isStopped = false;
  /** The item that the move dialog is open for. */
  dialogItem = $state.raw<Movable | null>(null);
  error = $state<string | null>(null);
  /** `null` when idle. A move of several records runs in the background. */
  progress = $state.raw<{ readonly done: number; readonly of: number } | null>(null);

  #moving = $state.raw<Movable | null>(null);
  /** The open record that a teammate renamed, and the identity that its editor keeps. */
  #followed = $state.raw<{ readonly id: string; readonly place: string } | null>(null);
  /** The records that an undo is moving back. */
  #undoing = $state.raw<readonly KeyName[]>([]);

  constructor(app: MovePorts, announce: Announce) {
    this.#app = app;
    this.#announce = announce;
  }

  openDialog(what: Movable): void {
    this.error = null;
    this.dialogItem = what;
  }

  cancel(): void {
    this.dialogItem = null;
  }

  /** Stops the running move. Records that have already moved stay moved. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Registers a text to be saved before it moves. Returns a function that unregisters it. */
  hold(text: OpenText): () => void {
    this.#texts.add(text);
    return () => void this.#texts.delete(text);
  }

  isMoving({ bucket, key }: KeyName): boolean {
    if (this.#undoing.some((one) => isSameKey(one, { bucket, key }))) return true;
    const what = this.#moving;
    if (what?.keys !== undefined) return what.bucket === bucket && what.keys.includes(key);
    return what?.bucket === bucket && (what.isFolder ? key.startsWith(what.key) : key === what.key);
  }

  /**
   * @param typed The destination. It is normalized to NFC, as members store names.
   * @returns Whether the move succeeded.
   */
  async move(what: Movable, typed: KeyName): Promise<boolean> {
    const to = { bucket: typed.bucket.normalize('NFC'), key: typed.key.normalize('NFC') };
    if (this.progress !== null) {
      this.error = t('moveBusy');
      return false;
    }
    [this.error, this.#isStopped, this.progress, this.#moving] = [null, false, { done: 0, of: 1 }, what];
    try {
      if (what.bucket === to.bucket && (what.keys !== undefined || what.key === to.key)) return true;
      // Save first, or pending changes would be saved under the old title after the move.
      await this.#saveOpenTexts();
      const keys = what.keys?.map((key) => ({ from: { bucket: what.bucket, key }, to: { bucket: to.bucket, key } }));
      const moves =
        keys ??
        (what.isFolder ? await this.#movesInFolder(what, to) : [{ from: { bucket: what.bucket, key: what.key }, to }]);
      if (what.bucket !== to.bucket) await this.#prepare(what, to.bucket);
      const isWhole = what.isFolder && what.key === '';
      const message =
        keys !== undefined
          ? t('recordsMoved', { count: keys.length, folder: visible(to.bucket) })
          : t('renamed', {
              from: visible(isWhole ? what.bucket : what.key),
              to: visible(isWhole ? to.bucket : to.key),
            });
      // Moving a folder moves its attachments anyway.
      const move = what.isFolder ? (one: Moved) => this.#move(one) : (one: Moved) => this.#moveWithAttachments(one);
      await this.#run(moves, move, { message, folder: isWhole ? { from: what.bucket, to: to.bucket } : null });
      this.#closeDialog();
      return true;
    } catch (error) {
      const why = messageOf(error);
      if (this.dialogItem === null || this.dialogItem === what) this.error = why;
      if (this.progress.of > 1) this.#announce('error', why);
      return false;
    } finally {
      [this.progress, this.#moving] = [null, null];
      void this.#app.refreshBuckets();
    }
  }

  async moveInto(items: readonly Movable[], folder: KeyName): Promise<void> {
    for (const item of items)
      if (!(await this.move(item, nameIn(folder, item)))) this.#announce('error', this.error ?? '');
  }

  /** Leaves the dialog open if it has since been opened for another item. */
  #closeDialog(): void {
    if (this.dialogItem === this.#moving) this.dialogItem = null;
  }

  /** Saves this window's pending changes to a record. */
  async settle({ bucket, key }: KeyName): Promise<void> {
    for (const text of this.#texts) if (text.bucket === bucket && text.key === key) await text.settle();
  }

  /** Stops saving a deleted record, because a later save would recreate it. */
  abandon({ bucket, key }: KeyName): void {
    for (const text of this.#texts) if (text.bucket === bucket && text.key === key) text.abandon();
  }

  async #saveOpenTexts(): Promise<void> {
    for (const text of this.#texts) {
      if (this.isMoving(text) && !(await text.settle()))
        throw new Error(t('moveUnsaved', { title: visible(text.key) }));
    }
  }

  async #movesInFolder({ bucket, key: prefix }: KeyName, to: KeyName): Promise<readonly Moved[]> {
    if (bucket === to.bucket && to.key.startsWith(prefix)) throw new Error(t('moveIntoItself'));
    const found: Moved[] = [];
    for (let after: string | undefined, isFirst = true; isFirst || after !== undefined; isFirst = false) {
      const page = await this.#app.client.keys({
        bucket,
        limit: PAGE_ROWS,
        ...(prefix !== '' && { prefix }),
        ...(after !== undefined && { after }),
      });
      if ((page.partial ?? []).length > 0) throw new Error(t('movePartial'));
      found.push(
        ...page.keys.map(({ key }) => ({
          from: { bucket, key },
          to: { bucket: to.bucket, key: to.key + key.slice(prefix.length) },
        })),
      );
      after = page.next;
    }
    if (found.length === 0 && (prefix !== '' || !this.#app.createdFolders.all.includes(bucket)))
      throw new Error(t('folderEmpty'));
    return found;
  }

  /** Creates the destination bucket. Renaming a whole bucket copies its settings; other moves use the destination's. */
  async #prepare({ bucket, key, isFolder }: Movable, into: string): Promise<void> {
    await this.#app.refreshBuckets();
    if (!isFolder || key !== '') return this.#app.beginBucket(into);
    const { keys: there } = await this.#app.client.keys({ bucket: into, limit: 1 });
    if (there.length > 0) throw new Error(t('folderExists'));
    const { n, r, w, sloppy, resolution, historyVersions, historyDays, merging } = await this.#app.client.getBucket({
      bucket,
    });
    const settings: Params<'setBucket'> = {
      bucket: into,
      n,
      r,
      w,
      sloppy,
      resolution,
      historyVersions,
      historyDays,
      merging,
    };
    await this.#app.client.setBucket(settings);
  }

  /** Moves one record of a folder. */
  async #move(move: Moved): Promise<Moved> {
    const hadLike = await moveRecord(this.#app.client, move.from, move.to, { isInFolder: true });
    return { ...move, hadIdentical: hadLike };
  }

  async #undoOne({ from, to, attachments, hadIdentical }: Moved): Promise<Moved> {
    const back = { from: to, to: from };
    if (attachments !== undefined) return this.#moveWithAttachments(back, attachments);
    if (hadIdentical !== true) return this.#move(back);
    await copyRecord(this.#app.client, to, from);
    return { ...back, hadIdentical };
  }

  /** @param before The result of the move to undo. */
  async #moveWithAttachments({ from, to }: Moved, before?: MovedAttachments): Promise<Moved> {
    return { from, to, attachments: await moveWithAttachments(this.#app.client, { from, to }, before) };
  }

  /** `folder` holds the old and new name if a whole bucket is renamed. */
  async #run(
    moves: readonly Moved[],
    moveOne: (move: Moved) => Promise<Moved>,
    { message, folder }: { readonly message: string; readonly folder: FolderNames | null },
  ): Promise<void> {
    if (moves.length > 1) this.#closeDialog();
    const { done, stayed, why } = await this.#moveAll(moves, moveOne);
    if (done.length === 0 && why !== '') throw new Error(why);
    if (this.#moving?.keys === undefined) this.#leaveEmptied(done);
    if (folder !== null) await this.#renameFolder(folder, done.length);
    const links = await this.#updateLinks(done);
    const outcome =
      stayed.length === 0 ? message : `${t('partlyMoved', { moved: done.length, stayed: stayed.length })} ${why}`;
    this.#announce(stayed.length === 0 ? 'success' : 'info', outcome + links, () => void this.#undo(done, folder));
  }

  /**
   * In the result, `why` is the first error message. It is empty if records stayed only because the user stopped the
   * move.
   */
  async #moveAll(
    moves: readonly Moved[],
    moveOne: (move: Moved) => Promise<Moved>,
  ): Promise<{ readonly done: readonly Moved[]; readonly stayed: readonly Moved[]; readonly why: string }> {
    const done: Moved[] = [];
    const stayed: Moved[] = [];
    let why = '';
    this.progress = { done: 0, of: moves.length };
    await eachLimit(moves, CONCURRENCY, async (move) => {
      try {
        if (this.#isStopped) stayed.push(move);
        else {
          const moved = await moveOne(move);
          done.push(moved);
          this.#stayOpen(moved);
        }
      } catch (error) {
        stayed.push(move);
        why ||= messageOf(error);
      }
      this.progress = { done: done.length + stayed.length, of: moves.length };
    });
    return { done, stayed, why };
  }

  /**
   * Renames an explicitly created folder and updates the route. For an empty folder, no moved note triggers these
   * updates.
   */
  async #renameFolder({ from, to }: FolderNames, notes: number): Promise<void> {
    const { createdFolders, router } = this.#app;
    await createdFolders.rename(from, to).catch((error: unknown) => {
      // A folder with notes is listed anyway, so the error matters only for an empty one.
      if (notes === 0) throw error;
    });
    const { route } = router;
    if (route.screen === 'keys' && route.bucket === from && route.key === undefined)
      router.replace({ screen: 'keys', bucket: to });
  }

  async #undo(moved: readonly Moved[], folder: FolderNames | null): Promise<void> {
    const again = (rest: readonly Moved[]) => (): void => void this.#undo(rest, folder);
    if (this.progress !== null) return this.#announce('info', t('moveBusy'), again(moved));
    [this.#isStopped, this.progress, this.#undoing] = [false, { done: 0, of: moved.length }, moved.map(({ to }) => to)];
    try {
      // Save first, or pending changes would be saved under the new title after the undo.
      await this.#saveOpenTexts();
      // `stayed` lists the moves that could not be undone, so that the undo can be retried.
      const { done: back, stayed, why } = await this.#moveAll(moved, (one) => this.#undoOne(one));
      if (folder !== null) {
        const named = this.#renameFolder({ from: folder.to, to: folder.from }, moved.length);
        await named.catch((error: unknown) => this.#announce('error', `${t('undoFailed')}: ${messageOf(error)}`));
      }
      if (back.length > 0) {
        this.#leaveEmptied(back);
        await this.#updateLinks(back.filter(({ hadIdentical }) => hadIdentical !== true));
      }
      if (stayed.length === 0) return;
      const message =
        back.length === 0 ? t('undoFailed') : t('partlyUndone', { undone: back.length, stayed: stayed.length });
      this.#announce('error', `${message}${why === '' ? '' : `: ${why}`}`, again(stayed));
    } catch (error) {
      this.#announce('error', `${t('undoFailed')}: ${messageOf(error)}`, again(moved));
    } finally {
      [this.progress, this.#undoing] = [null, []];
      void this.#app.refreshBuckets();
    }
  }

  /** Updates the links to the moved records, and returns sentences that report the outcome. */
  async #updateLinks(moved: readonly Moved[]): Promise<string> {
    const { notes, isPartial } = await relinkMoved(this.#app.client, moved).catch(() => ({
      notes: 0,
      isPartial: true,
    }));
    const links = notes === 0 ? '' : ` ${t('linksUpdated', { count: notes })}`;
    return `${links}${isPartial ? ` ${t('linksMaybeStale')}` : ''}`;
  }

  /** The identity of a record's editor. It survives a teammate's rename, so that the user can keep typing. */
  editorIdOf(name: KeyName): string {
    const id = idOf(name);
    if (id === this.#followed?.id) return this.#followed.place;
    return id === this.#followed?.place ? `${id}:again` : id;
  }

  /** Follows a teammate's rename or move of the open record. Returns false if the record is not open. */
  follow(from: KeyName, to: KeyName, by: string): boolean {
    if (!this.#isOpen(from)) return false;
    this.#followed = { id: idOf(to), place: this.editorIdOf(from) };
    this.#app.router.replace({ screen: 'keys', ...to });
    const names = { person: by, from: visible(from.key), to: visible(to.key), folder: visible(to.bucket) };
    this.#announce('info', t(from.bucket === to.bucket ? 'renamedByOther' : 'movedByOther', names));
    return true;
  }

  #isOpen({ bucket, key }: KeyName): boolean {
    const { route } = this.#app.router;
    return route.screen === 'keys' && route.bucket === bucket && route.key === key;
  }

  /** Keeps the open record open under its new title. After moving selected records, stays in their table. */
  #stayOpen({ from, to }: Moved): void {
    if (!this.#isOpen(from)) return;
    this.#app.router.replace(
      this.#moving?.keys === undefined ? { screen: 'keys', ...to } : { screen: 'keys', bucket: from.bucket },
    );
  }

  /** Switches to the destination folder if everything moved out of the open one. */
  #leaveEmptied(moved: readonly Moved[]): void {
    const { route } = this.#app.router;
    if (route.screen !== 'keys' || route.key !== undefined || moved[0] === undefined) return;
    if (moved.every(({ from, to }) => from.bucket === route.bucket && to.bucket !== from.bucket))
      this.#app.router.replace({ screen: 'keys', bucket: moved[0].to.bucket });
  }
}

function idOf({ bucket, key }: KeyName): string {
  return JSON.stringify([bucket, key]);
}
