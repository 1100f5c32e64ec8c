/** The upload queue. Files are sent one at a time, and each can be paused and resumed. */
import type { UploadState } from '../../../main/contract/device/desktop.ts';
import type { KeyName } from '../../../main/contract/index.ts';
import type { DroppedFile } from './dropped-files.ts';
import { contentTypeOf } from './file-type.ts';
import { freeKey } from '../../client/free-key.ts';
import {
  HEARTBEAT_TIMEOUT_MS,
  type UnfinishedUpload,
  type UnfinishedUploads,
  HEARTBEAT_EVERY_MS,
} from './unfinished-uploads.ts';
import { retryUntilReachable } from './retry-until-reachable.ts';
import { sendFile } from './send-file.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import { displayMessageOf, type Client } from '../../client/client.ts';
import { FIRST_FOLDER } from '../../client/key-name.ts';
import { createContext } from 'svelte';
import { t } from './messages.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import type { App } from '../../context/app.svelte.ts';
import { t as undoText } from '../../context/undo/messages.ts';
import { discardUnchanged, type Written } from '../../context/undo/own-writes.ts';
import { visibleFolder } from '../../client/folder-names.ts';

/** `stopped`: paused by the user. `lost`: left by a closed window, so the user has to pick the file again. */
export type UploadStage = 'waiting' | 'sending' | 'stopped' | 'failed' | 'lost' | 'done';

export interface Upload {
  readonly id: number;
  readonly title: string;
  readonly size: number;
  readonly sent: number;
  readonly stage: UploadStage;
  /** The destination key; `null` until the upload starts. */
  readonly name: KeyName | null;
  readonly error: string;
}

/** The destination of dropped or pasted files. */
export interface Place {
  readonly bucket: string;
  /** Ends with a slash, or is empty. */
  readonly folder: string;
  /** `bucket` is the title of a folder that the upload creates. */
  readonly isNew?: true;
}

/** The time of a heartbeat that has expired. */
const EXPIRED_MS = 0;
const FIRST_PLACE: Place = { bucket: FIRST_FOLDER, folder: '', isNew: true };

interface Job extends Place {
  readonly id: number;
  readonly dropped: DroppedFile;
  /** Shared by all attempts, so that a lost response does not create a second version. */
  readonly writeId: string;
  readonly stop: AbortController;
  readonly batch: Batch;
  readonly replaces?: Replacement;
}

interface Replacement {
  /** The context of the version that is replaced. */
  readonly context: string;
  /** Receives the context of the new version. */
  readonly onWritten: (context: string) => void;
}

/** The files that were added together, and are undone together. */
interface Batch {
  /** The path of each file, by the id of its upload. */
  readonly paths: Map<number, string>;
  readonly written: Map<number, Written>;
  /** Settles when the latest attempt to send one of the files has ended. */
  sending?: Promise<void>;
}

export interface UploadsInit {
  readonly client: Client;
  readonly beginBucket: (bucket: string) => Promise<void>;
  /** True if the team has no folders yet. */
  readonly isWithoutFolders: () => boolean;
  /** Persists unfinished uploads across windows. */
  readonly left?: UnfinishedUploads;
  /** Receives an undo step for each call of `add`. */
  readonly app?: Pick<App, 'client' | 'moves' | 'undo'>;
}

export class UploadQueue {
  readonly #init: UploadsInit;
  readonly #jobs = new Map<number, Job>();
  readonly #lost = new Map<number, UnfinishedUpload>();
  /** Files being attached to notes or records, which show their own progress. */
  readonly #attached = new Set<UnfinishedUpload>();
  #attaching = $state(0);
  #lastId = 0;
  #isSending = false;
  #heartbeat: ReturnType<typeof setInterval> | undefined;
  /** Opens the file picker. `FileDrop` sets it. */
  choose: () => void = () => undefined;
  all = $state.raw<readonly Upload[]>([]);
  #dropTarget = $state.raw<Place | null>(null);
  /** The open folder, or the default folder if the team has none. `null` if folders exist but none is open. */
  readonly place = $derived.by(() => this.#dropTarget ?? (this.#init.isWithoutFolders() ? FIRST_PLACE : null));

  readonly added = $derived(this.all.filter(({ stage }) => stage === 'done').length);
  readonly isBusy = $derived(
    this.all.some(({ stage }) => stage === 'waiting' || stage === 'sending') || this.#attaching > 0,
  );
  /** Lost uploads do not count, because this window does not have their files. */
  readonly state: UploadState = $derived.by(() => {
    if (this.isBusy) return 'running';
    if (this.all.some(({ stage }) => stage === 'failed')) return 'failed';
    return this.all.some(({ stage }) => stage === 'stopped') ? 'paused' : 'none';
  });

  constructor(init: UploadsInit) {
    this.#init = init;
    this.adoptUnfinished();
    // Check again later, because the heartbeat of a window that has just crashed has not expired yet.
    if (init.left !== undefined) setTimeout(() => this.adoptUnfinished(), HEARTBEAT_TIMEOUT_MS);
  }

  /** Makes `place` the destination of drops, until the returned function is called. */
  setDropTarget(place: Place): () => void {
    this.#dropTarget = place;
    return () => {
      if (this.#dropTarget === place) this.#dropTarget = null;
    };
  }

  add(place: Place, files: readonly DroppedFile[]): void {
    const batch: Batch = { paths: new Map(), written: new Map() };
    for (const dropped of files) {
      const again = [...this.#lost].find(([, { title, size }]) => title === dropped.path && size === dropped.file.size);
      if (again !== undefined) this.dismiss(again[0]);
      const id = ++this.#lastId;
      batch.paths.set(id, dropped.path);
      this.#jobs.set(id, { ...place, id, dropped, batch, writeId: newWriteId(), stop: new AbortController() });
      this.all = [
        ...this.all,
        { id, title: dropped.path, size: dropped.file.size, sent: 0, stage: 'waiting', name: null, error: '' },
      ];
    }
    if (files.length > 0) this.#pushStep(batch);
    this.#persist();
    void this.#drain();
  }

  /** Uploads the next version of an existing file. */
  replace(name: KeyName, file: File, replaces: Replacement): void {
    const id = ++this.#lastId;
    this.#jobs.set(id, {
      id,
      bucket: name.bucket,
      folder: '',
      dropped: { file, path: name.key },
      batch: { paths: new Map([[id, name.key]]), written: new Map() },
      replaces,
      writeId: newWriteId(),
      stop: new AbortController(),
    });
    this.all = [...this.all, { id, title: name.key, size: file.size, sent: 0, stage: 'waiting', name, error: '' }];
    this.#persist();
    void this.#drain();
  }

  #pushStep(batch: Batch): void {
    const { app } = this.#init;
    const { paths, written } = batch;
    const unfinished = () => this.all.filter(({ id, stage }) => paths.has(id) && stage !== 'done').map(({ id }) => id);
    app?.undo.push({
      get label() {
        const left = unfinished();
        // Cancelled files are left out.
        const [first = '', ...others] = [...paths].flatMap(([id, path]) =>
          written.has(id) || left.includes(id) ? [path] : [],
        );
        const values = { title: visibleTitle(first), others: others.length };
        return undoText(left.length > 0 ? 'uploading' : 'uploaded', values);
      },
      isLive: () => unfinished().length > 0 || written.size > 0,
      undo: async () => {
        for (const id of paths.keys()) this.dismiss(id);
        // A write that is under way cannot be aborted.
        await batch.sending;
        return discardUnchanged(app, [...written.values()]);
      },
    });
  }

  /**
   * Tracks an attachment until the returned function is called. If this window closes first, the next one lists the
   * file.
   */
  attaching(file: UnfinishedUpload): () => void {
    this.#attached.add(file);
    this.#attaching = this.#attached.size;
    this.#persist();
    return () => {
      this.#attached.delete(file);
      this.#attaching = this.#attached.size;
      this.#persist();
    };
  }

  /** Pauses an upload. The parts already sent are kept. */
  stop(id: number): void {
    this.#jobs.get(id)?.stop.abort();
    this.#change(id, { stage: 'stopped' });
  }

  /** Sends only the missing parts. */
  resume(id: number): void {
    const job = this.#jobs.get(id);
    if (job === undefined) return;
    this.#jobs.set(id, { ...job, stop: new AbortController() });
    this.#change(id, { stage: 'waiting', error: '' });
    void this.#drain();
  }

  /** Cancels an upload and removes it from the list. */
  dismiss(id: number): void {
    this.stop(id);
    this.#jobs.delete(id);
    this.#lost.delete(id);
    this.all = this.all.filter((upload) => upload.id !== id);
    this.#persist();
  }

  dismissDone(): void {
    for (const { id, stage } of this.all) if (stage === 'done') this.dismiss(id);
  }

  /** Lists the uploads that closed windows left unfinished. */
  adoptUnfinished(): void {
    for (const left of this.#init.left?.take(Date.now()) ?? []) {
      const { title, size, bucket } = left;
      const trouble = t('uploadLost', { folder: visibleFolder(bucket) });
      const id = ++this.#lastId;
      this.#lost.set(id, left);
      this.all = [...this.all, { id, title, size, sent: 0, stage: 'lost', name: null, error: trouble }];
    }
    this.#persist();
  }

  /** Call when the page unloads, so that the next window lists the unfinished uploads at once. */
  handOver(): void {
    this.#persist(EXPIRED_MS);
  }

  /** Stores the unfinished uploads for the next window, and keeps the heartbeat running while there are any. */
  #persist(heartbeatMs = Date.now()): void {
    const { left } = this.#init;
    if (left === undefined) return;
    const listed = this.all.flatMap(({ id, title, size, stage }) => {
      const bucket = (this.#jobs.get(id) ?? this.#lost.get(id))?.bucket;
      return stage === 'done' || bucket === undefined ? [] : [{ title, size, bucket }];
    });
    const files = [...listed, ...this.#attached];
    left.store(files, heartbeatMs);
    if (files.length > 0) this.#heartbeat ??= setInterval(() => this.#persist(), HEARTBEAT_EVERY_MS);
    else {
      clearInterval(this.#heartbeat);
      this.#heartbeat = undefined;
    }
  }

  async #drain(): Promise<void> {
    if (this.#isSending) return;
    this.#isSending = true;
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      next.batch.sending = this.#send(next);
      await next.batch.sending;
    }
    this.#isSending = false;
  }

  #next(): Job | undefined {
    const waiting = this.all.find(({ stage }) => stage === 'waiting');
    return waiting && this.#jobs.get(waiting.id);
  }

  async #send({ id, folder, dropped: { file, path }, writeId, stop, batch, replaces, ...place }: Job): Promise<void> {
    const { client, beginBucket } = this.#init;
    const change = (to: Partial<Upload>): void => {
      if (!stop.signal.aborted) this.#change(id, to);
    };
    change({ stage: 'sending' });
    try {
      const { bucket } =
        place.isNew === true
          ? await retryUntilReachable(() => client.claimFolder({ title: place.bucket }), stop.signal)
          : place;
      await retryUntilReachable(() => beginBucket(bucket), stop.signal).catch(() => undefined);
      const known = this.all.find((upload) => upload.id === id)?.name;
      const name = known ?? {
        bucket,
        key: await retryUntilReachable(() => freeKey(client, bucket, folder + path), stop.signal),
      };
      change({ name });
      const sending = { name, file, contentType: contentTypeOf(file), writeId, context: replaces?.context };
      const { context } = await retryUntilReachable(
        () => sendFile(client, sending, { signal: stop.signal, onProgress: (sent) => change({ sent }) }),
        stop.signal,
      );
      batch.written.set(id, { name, context });
      replaces?.onWritten(context);
      change({ stage: 'done', sent: file.size });
      this.#persist();
    } catch (error) {
      change({ stage: 'failed', error: displayMessageOf(error) });
    }
  }

  #change(id: number, to: Partial<Upload>): void {
    this.all = this.all.map((upload) => (upload.id === id && upload.stage !== 'done' ? { ...upload, ...to } : upload));
  }
}

export const [getUploads, setUploads] = createContext<UploadQueue>();
