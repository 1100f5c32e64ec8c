/**
 * Starts the member's moves and deletions, and does the window's part in them: it saves unsaved typing first, keeps the
 * open note open, and adds an undo step. Jobs of all other kinds are undone here too.
 */
import type { ApiEvent, Job, JobSubject, KeyName, MoveItem } from '../../main/contract/index.ts';
import { isMoveOrDeletion, isRunning } from '../../main/shared/jobs.ts';
import { parentOf } from '../../main/shared/links/resolve.ts';
import { hasCode, readKey } from '../../main/shared/reads.ts';
import { isSameKey } from '../../main/shared/same-key.ts';
import { visibleTitle } from '../../main/shared/meaning/rows.ts';
import { visible } from '../../main/shared/visible.ts';
import { displayMessageOf, type Client } from '../client/client.ts';
import { followJob, type JobEvents } from '../client/follow-job.ts';
import type { CreatedFolders } from './created-folders.svelte.ts';
import type { EmptySubfolders } from './empty-subfolders.svelte.ts';
import { firstFailureText, isComplete, jobTitle, jobOutcomeText, movedText, undoShortfall } from './job-text.ts';
import { JobListModel } from './jobs.svelte.ts';
import { movableContains, movableTitleOf, nameIn, type Movable } from './movable.ts';
import type { Router } from './router.svelte.ts';
import { t } from './messages.ts';
import { visibleFolder } from '../client/folder-names.ts';
import type { Notice, notify } from '../ui/feedback/notices.ts';
import { t as undoText } from './undo/messages.ts';
import type { UndoStack, UndoStep } from './undo/undo-stack.svelte.ts';

/** A text that is open, or was closed with unsaved changes. */
export interface OpenText extends KeyName {
  /** Saves pending changes. Returns false if that is not possible now. */
  settle(): Promise<boolean>;
  /** Called when the record is deleted in this window. Unsaved changes remain as a draft. */
  abandon(): void;
}

interface MovePorts extends JobEvents {
  readonly client: Client;
  readonly undo: UndoStack;
  readonly router: Pick<Router, 'route' | 'replace' | 'place' | 'setPlace'>;
  readonly beginBucket: (bucket: string) => Promise<void>;
  readonly refreshBuckets: () => Promise<void>;
  readonly createdFolders: Pick<CreatedFolders, 'all' | 'create' | 'forget' | 'rename'>;
  readonly emptySubfolders: EmptySubfolders;
}

interface MoveDialog {
  readonly kind: 'move' | 'deletion' | 'team';
  readonly items: readonly Movable[];
  /** The other team that was chosen as the destination. */
  readonly team?: string;
  /** The folder on which the items were dropped. */
  readonly into?: KeyName;
}

export class Moves {
  readonly #app: MovePorts;
  readonly #announce: typeof notify;
  readonly #texts = new Set<OpenText>();
  readonly jobs: JobListModel;
  dialog = $state.raw<MoveDialog | null>(null);
  /** The reason why the last `move`, `moveInto` or `delete` failed. */
  error = $state<string | null>(null);

  /** For each job of this window, the items that it takes away. */
  #leaving = $state.raw<readonly (readonly Movable[])[]>([]);
  /** The open record that a teammate renamed, and the identity that its editor keeps. */
  #followed = $state.raw<{ readonly id: string; readonly place: string } | null>(null);
  /** The explicitly created folders that this window deleted. An undo creates them again. */
  readonly #deletedFolders = new Set<string>();
  /** The running jobs that this window has started, by id. Each settles after the window's part in it. */
  readonly #ownRuns = new Map<string, Promise<unknown>>();
  /** By job id, the undo of the job's effect on empty subfolders. */
  readonly #subfolderUndos = new Map<string, () => void>();
  #hasResumed = false;

  constructor(app: MovePorts, announce: typeof notify) {
    this.#app = app;
    this.#announce = announce;
    this.jobs = new JobListModel({ jobs: (params) => app.client.jobs(params) });
  }

  /** Fetches the member's jobs. The first call takes over the running ones, which a reload may have left behind. */
  async refresh(): Promise<void> {
    await this.jobs.refresh();
    if (this.#hasResumed || this.#leaving.length > 0) return;
    this.#hasResumed = true;
    // These jobs get no undo step, because a script may have started them.
    for (const job of this.jobs.running.filter(isMoveOrDeletion))
      this.#run(sourcesOf(job), () => Promise.resolve(job)).then(
        (ended) => ended?.undoes === undefined && this.#report(ended),
        (error: unknown) => this.#announce('error', displayMessageOf(error)),
      );
  }

  onEvent(event: ApiEvent): void {
    if (event.type === 'job') this.#onJob(event.job);
    else if (event.type === 'delete' && this.#isOpen(event) && this.isMoving(event)) void this.#stayOpen(event);
  }

  /** A move's own notice mentions its links. Imports and undos end in many dialogs, and share this warning. */
  #onJob(job: Job): void {
    this.jobs.update(job);
    if (job.linksIncomplete === true && !isMoveOrDeletion(job) && !isRunning(job))
      this.#announce('info', `${jobTitle(job)}: ${t('linksMaybeStale')}`);
  }

  openDialog(what: Movable): void {
    this.askFor('move', [what]);
  }

  askFor(kind: MoveDialog['kind'], items: readonly Movable[]): void {
    [this.error, this.dialog] = [null, items.length === 0 ? null : { kind, items }];
  }

  cancel(): void {
    this.dialog = null;
  }

  /** Stops a job. Keys that it has moved or deleted stay so. */
  stop({ id }: Job): void {
    this.#app.client.stopJob({ id }).catch((error: unknown) => this.#announce('error', displayMessageOf(error)));
  }

  /** Registers a text to be saved before it moves. Returns a function that unregisters it. */
  hold(text: OpenText): () => void {
    this.#texts.add(text);
    return () => void this.#texts.delete(text);
  }

  /** Whether a job of this window is moving or deleting the key. */
  isMoving(name: KeyName): boolean {
    return this.#leaving.some((items) => items.some((item) => movableContains(item, name)));
  }

  /** Resolves when the move has ended. Returns false, and sets `error`, if nothing could be moved. */
  move(what: Movable, to: KeyName): Promise<boolean> {
    return this.#move([itemOf(what, to)]);
  }

  /** Like `move`, but the items keep their titles. Without an open dialog, an error is announced. */
  async moveInto(items: readonly Movable[], folder: KeyName): Promise<boolean> {
    const hasDialog = this.dialog !== null;
    const isMoved = await this.#move(items.map((item) => itemOf(item, nameIn(folder, item))));
    if (!isMoved && !hasDialog && this.error !== null) this.#announce('error', this.error);
    return isMoved;
  }

  /** Like `moveInto`, but asks first if the items would come under a rule of expiry. */
  async drop(items: readonly Movable[], into: KeyName): Promise<void> {
    const mustAsk = await this.entersRule(items, into.bucket).catch(() => true);
    if (mustAsk) [this.error, this.dialog] = [null, { kind: 'move', items, into }];
    else await this.moveInto(items, into);
  }

  /** Whether a move into the bucket brings the items under a rule of expiry. */
  async entersRule(items: readonly Movable[], bucket: string): Promise<boolean> {
    if (items.every((item) => item.bucket === bucket)) return false;
    const { field, afterS } = await this.#app.client.localExpiry({ bucket });
    return (field ?? afterS) !== undefined;
  }

  /** Resolves when the deletion has ended. Returns false, and sets `error`, if nothing could be deleted. */
  delete(items: readonly Movable[]): Promise<boolean> {
    return this.#attempt(items, async () => {
      const job = await this.#startDeletion(items);
      const [first] = items;
      if (job !== null || first === undefined) return job;
      const restore = this.#app.emptySubfolders.delete(items);
      this.#leaveSubfolders(items);
      const title = first.key === '' ? visibleFolder(first.bucket) : visibleTitle(movableTitleOf(first));
      this.#app.undo.announce({
        label: items.length === 1 ? t('deletedOne', { title }) : t('deletedMany', { count: items.length }),
        undo: async () => {
          if (first.key === '') await this.#afterUndeletion(first.bucket);
          restore();
        },
      });
      return null;
    });
  }

  /** Undoes a creation: moves keys to the trash without a toast or an undo step. An empty key is a whole folder. */
  async discard(names: readonly KeyName[]): Promise<void> {
    const items = names.map(({ bucket, key }) => ({ bucket, key, isFolder: key === '' }));
    const job = await this.#run(items, () => this.#startDeletion(items));
    if (job !== null && !isComplete(job)) throw new Error(jobOutcomeText(job));
  }

  /** Adds a job that this window has started to the undo stack. */
  pushJob(id: string): void {
    this.#app.undo.push(this.#stepOf(id));
  }

  /** Undoes a job that the user has chosen. It may be older than this window. */
  undoJob(id: string): Promise<void> {
    const { undo } = this.#app;
    const step = undo.stepOfJob(id);
    return step === undefined ? undo.run(this.#stepOf(id)) : undo.undo(step);
  }

  #stepOf(id: string): UndoStep {
    const { jobs } = this;
    return {
      job: id,
      get label() {
        const job = jobs.get(id);
        return job === undefined ? '' : jobTitle(job);
      },
      isLive: () => jobs.canUndo(id),
      undo: () => this.#revert(id),
    };
  }

  async #revert(id: string): Promise<Notice | null> {
    const { client } = this.#app;
    if (this.jobs.get(id)?.state === 'running') this.jobs.update(await client.stopJob({ id }));
    if (this.#ownRuns.has(id)) await this.#ownRuns.get(id);
    const job = this.jobs.get(id);
    // The job was stopped before its first change.
    if (job?.canUndo !== true) return null;
    const items = job.kind === 'move' ? job.items.map(({ to, folder }) => ({ ...to, isFolder: folder === true })) : [];
    const ended = await this.#run(items, async () => {
      await this.#saveBeforeMove(items);
      return client.undoJob({ id });
    });
    if (ended?.kind === 'duplicate' && !ended.kept && ended.failed === 0)
      await this.#afterDeletion(ended.details.bucket);
    return ended && undoShortfall(ended);
  }

  /** Returns `null` for an explicitly created folder that is empty, which needs no job. */
  async #startDeletion(items: readonly Movable[]): Promise<Job | null> {
    // A text that cannot be saved stays a draft.
    await this.#saveTextsWithin(items);
    try {
      return await this.#app.client.startDeletion({
        items: items.map(({ bucket, key, isFolder }) => ({ bucket, key, folder: isFolder })),
        withPictures: true,
      });
    } catch (error) {
      if (this.#areEmptySubfolders(items, error)) return null;
      const [first] = items;
      if (first?.key !== '' || !this.#isEmptyFolder(first.bucket, error)) throw error;
      await this.#afterDeletion(first.bucket);
      return null;
    }
  }

  /** Saves this window's pending changes to a record. */
  async settle(name: KeyName): Promise<void> {
    await this.#saveTextsWithin([{ bucket: name.bucket, key: name.key, isFolder: false }]);
  }

  /** Stops saving a deleted record, because a later save would recreate it. */
  abandon(name: KeyName): void {
    for (const text of this.#texts) if (isSameKey(text, name)) text.abandon();
  }

  #move(all: readonly MoveItem[]): Promise<boolean> {
    const items = all.filter(({ from, to }) => !isSameKey(from, to));
    const [first] = items;
    if (first === undefined) {
      this.dialog = null;
      return Promise.resolve(true);
    }
    const sources = sourcesOf({ kind: 'move', items });
    const { from, to } = first;
    return this.#attempt(sources, async () => {
      await this.#saveBeforeMove(sources);
      if (from.key === '') return this.#moveBucket(first);
      if (from.bucket !== to.bucket) await this.#app.beginBucket(to.bucket);
      try {
        return await this.#app.client.startMove({ items });
      } catch (error) {
        if (!this.#areEmptySubfolders(sources, error)) throw error;
      }
      const { client, createdFolders, emptySubfolders, undo } = this.#app;
      // A folder without keys is listed only if it was created explicitly.
      if ((await client.keys({ bucket: to.bucket, limit: 1 })).keys.length === 0)
        await createdFolders.create(to.bucket);
      const moveBack = emptySubfolders.move(items);
      this.#leaveSubfolders(sources);
      undo.announce({ label: movedText(items), undo: async () => moveBack() });
      return null;
    });
  }

  /** Whether the member refused a job because the items are subfolders without keys. */
  #areEmptySubfolders(items: readonly Movable[], refusal: unknown): boolean {
    const { emptySubfolders } = this.#app;
    return hasCode(refusal, 'NOT_FOUND') && items.every((item) => item.key !== '' && emptySubfolders.isAnyIn(item));
  }

  /** If the open subfolder is within the items, the list returns to the item's parent. */
  #leaveSubfolders(items: readonly Movable[]): void {
    const { router } = this.#app;
    const open = { bucket: router.place?.bucket ?? '', key: router.place?.path ?? '' };
    const left = items.find((item) => item.isFolder && item.key !== '' && movableContains(item, open));
    if (left !== undefined) router.setPlace({ bucket: left.bucket, path: parentOf(left.key) });
  }

  /** Empty subfolders move or go with the folder that contains them. */
  #afterSubfolders(job: Job): void {
    const { emptySubfolders } = this.#app;
    if (job.undoes !== undefined) this.#subfolderUndos.get(job.undoes)?.();
    else if (job.kind === 'move') this.#subfolderUndos.set(job.id, emptySubfolders.move(job.items));
    else if (job.kind === 'deletion') this.#subfolderUndos.set(job.id, emptySubfolders.delete(sourcesOf(job)));
  }

  /** Returns `null` for an explicitly created folder that is empty, which needs no job. */
  async #moveBucket(item: MoveItem): Promise<Job | null> {
    const { client } = this.#app;
    const [from, to] = [item.from.bucket, item.to.bucket];
    try {
      return await client.startMove({ items: [item] });
    } catch (error) {
      if (!this.#isEmptyFolder(from, error)) throw error;
    }
    if ((await client.keys({ bucket: to, limit: 1 })).keys.length > 0) throw new Error(t('folderExists'));
    const settings = await client.getBucket({ bucket: from });
    await client.setBucket({ ...settings, bucket: to }).catch((error: unknown) => {
      // A name that was used before still has settings, which only an administrator may replace.
      if (!hasCode(error, 'FORBIDDEN')) throw error;
    });
    const moveBack = this.#app.emptySubfolders.move([item]);
    await this.#afterRename(from, to);
    this.#app.undo.announce({
      label: t('renamed', { from: visible(from), to: visible(to) }),
      undo: async () => {
        await this.#afterRename(to, from);
        moveBack();
      },
    });
    return null;
  }

  /** Whether the member refused a job because an explicitly created folder has no keys. */
  #isEmptyFolder(bucket: string, refusal: unknown): boolean {
    return hasCode(refusal, 'NOT_FOUND') && this.#app.createdFolders.all.includes(bucket);
  }

  /** Runs a job for the open dialog, if any. The dialog closes early for a job of several keys, so the user can go on. */
  async #attempt(items: readonly Movable[], start: () => Promise<Job | null>): Promise<boolean> {
    const { dialog } = this;
    const close = (): void => void (this.dialog === dialog && this.cancel());
    const job = { isInBackground: false };
    this.error = null;
    const begin = async (): Promise<Job | null> => {
      const started = await start();
      if (started === null) return null;
      const forget = (): boolean => this.#ownRuns.delete(started.id);
      this.#ownRuns.set(started.id, running.then(forget, forget));
      this.jobs.update(started);
      this.pushJob(started.id);
      job.isInBackground = started.state === 'running' && started.total > 1;
      if (job.isInBackground) close();
      return started;
    };
    const running = this.#run(items, () => this.#app.undo.expect(begin()));
    try {
      this.#report(await running);
      close();
      return true;
    } catch (error) {
      if (job.isInBackground || this.dialog !== dialog) this.#announce('error', displayMessageOf(error));
      else this.error = displayMessageOf(error);
      return false;
    }
  }

  #report(job: Job | null): void {
    if (job === null) return;
    const { undo } = this.#app;
    const step = undo.stepOfJob(job.id);
    const action = step && { label: undoText('undo'), onClick: () => void undo.undo(step) };
    this.#announce(isComplete(job) ? 'success' : 'info', jobOutcomeText(job), action);
  }

  /** Resolves with the ended job. @throws If the job cannot start, or if it fails for every key. */
  async #run(items: readonly Movable[], start: () => Promise<Job | null>): Promise<Job | null> {
    this.#leaving = [...this.#leaving, items];
    try {
      const started = await start();
      if (started === null) return null;
      this.jobs.update(started);
      const job = isRunning(started) ? await followJob(this.#app, started.id, (now) => this.jobs.update(now)) : started;
      if (job.done === 0 && job.failed > 0) throw new Error(firstFailureText(job));
      await this.#afterKeys(job, items);
      // The keys decide which folders are listed, so a failure here leaves at most an empty folder.
      if (isComplete(job)) await this.#afterBuckets(job).catch(() => undefined);
      return job;
    } finally {
      this.#leaving = this.#leaving.filter((other) => other !== items);
      void this.#app.refreshBuckets();
    }
  }

  /** Keeps a moved note open, and closes the deleted ones. */
  async #afterKeys({ kind }: Job, items: readonly Movable[]): Promise<void> {
    const { client, router } = this.#app;
    const isAffected = (name: KeyName): boolean => items.some((item) => movableContains(item, name));
    if (kind === 'move') {
      const open = this.#open;
      if (open !== null && isAffected(open)) await this.#stayOpen(open);
      return;
    }
    for (const text of [...this.#texts].filter(isAffected)) {
      const name = { bucket: text.bucket, key: text.key };
      const read = await readKey(client, name).catch(() => null);
      if (read === null || read.siblings.some(({ deleted }) => !deleted)) continue;
      text.abandon();
      if (this.#isOpen(name)) router.replace({ screen: 'keys', bucket: name.bucket });
    }
  }

  async #stayOpen({ bucket, key }: KeyName): Promise<void> {
    const to = (await readKey(this.#app.client, { bucket, key }).catch(() => null))?.movedTo;
    if (to !== undefined && this.#isOpen({ bucket, key })) this.#app.router.replace({ screen: 'keys', ...to });
  }

  /** Updates the explicitly created folders and the route after a job on a folder. */
  async #afterBuckets(job: Job): Promise<void> {
    this.#afterSubfolders(job);
    if (job.kind === 'move') {
      for (const { from, to } of job.items) if (from.key === '') await this.#afterRename(from.bucket, to.bucket);
      return;
    }
    for (const { bucket } of job.items.filter(({ key }) => key === ''))
      await (job.kind === 'deletion' ? this.#afterDeletion(bucket) : this.#afterUndeletion(bucket));
  }

  async #afterDeletion(bucket: string): Promise<void> {
    const { createdFolders } = this.#app;
    if (createdFolders.all.includes(bucket)) {
      await createdFolders.forget(bucket);
      this.#deletedFolders.add(bucket);
    } else {
      // The marker keeps a new folder from reusing the bucket once its tombstones are gone. A very long name has none.
      await createdFolders.forget(bucket).catch(() => undefined);
    }
    await this.#app.refreshBuckets();
    this.#leave(bucket);
  }

  async #afterUndeletion(bucket: string): Promise<void> {
    if (this.#deletedFolders.delete(bucket)) await this.#app.createdFolders.create(bucket);
  }

  async #afterRename(from: string, to: string): Promise<void> {
    await this.#app.createdFolders.rename(from, to);
    this.#leave(from, to);
  }

  #leave(bucket: string, to?: string): void {
    const { router } = this.#app;
    const { route } = router;
    if (route.screen === 'keys' && route.bucket === bucket && route.key === undefined)
      router.replace(to === undefined ? { screen: 'keys' } : { screen: 'keys', bucket: to });
  }

  /** Saves first, or pending changes would be saved under the old title after the move. */
  async #saveBeforeMove(items: readonly Movable[]): Promise<void> {
    const unsaved = await this.#saveTextsWithin(items);
    if (unsaved !== undefined) throw new Error(t('moveUnsaved', { title: visibleTitle(unsaved.key) }));
  }

  /** Saves the texts within the items. Returns the first one that could not be saved. */
  async #saveTextsWithin(items: readonly Movable[]): Promise<OpenText | undefined> {
    let unsaved: OpenText | undefined;
    for (const text of this.#texts)
      if (items.some((item) => movableContains(item, text)) && !(await text.settle())) unsaved ??= text;
    return unsaved;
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
    const names = {
      person: by,
      from: visibleTitle(from.key),
      to: visibleTitle(to.key),
      folder: visibleFolder(to.bucket),
    };
    this.#announce('info', t(from.bucket === to.bucket ? 'renamedByOther' : 'movedByOther', names));
    return true;
  }

  get #open(): KeyName | null {
    const { route } = this.#app.router;
    if (route.screen !== 'keys' || route.bucket === undefined || route.key === undefined) return null;
    return { bucket: route.bucket, key: route.key };
  }

  #isOpen(name: KeyName): boolean {
    const open = this.#open;
    return open !== null && isSameKey(open, name);
  }
}

/** Names are normalized to NFC, as members store them. */
function itemOf({ bucket, key, isFolder }: Movable, to: KeyName): MoveItem {
  return {
    from: { bucket, key },
    to: { bucket: to.bucket.normalize('NFC'), key: to.key.normalize('NFC') },
    folder: isFolder,
  };
}

function sourcesOf(request: JobSubject): readonly Movable[] {
  if (request.kind !== 'move' && request.kind !== 'deletion') return [];
  return request.items.map((item) => {
    const { bucket, key } = 'from' in item ? item.from : item;
    return { bucket, key, isFolder: item.folder === true };
  });
}

function idOf({ bucket, key }: KeyName): string {
  return JSON.stringify([bucket, key]);
}
