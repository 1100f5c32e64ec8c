/** The history of one key: what is there now, what was there before, and bringing that back. */
import type {
  Api,
  ApiEvent,
  BucketInfo,
  HistoryResult,
  KeyName,
  Params,
  ReadResult,
  Sibling,
  WriteResult,
} from '../../../main/contract/index.ts';
import { compare } from './compare.ts';
import { recordSaves } from './record-saves.ts';
import { momentWithin } from '../../client/timestamps.ts';
import { restore, takeAllBack, takeBack, type RestoreApi } from './restoring.ts';
import { undoOf, type Undo } from '../conflicts/model/saving.ts';
import { isChange, isCode, messageOf } from '../../client/client.ts';
import { bringFilesBack } from './linked-files.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { NOTHING_READ, readHistory } from '../../client/reading.ts';
import { newest } from '../../client/sibling.ts';
import { visible } from '../../../main/shared/visible.ts';

export interface HistoryPorts {
  readonly api: RestoreApi & Pick<Api, 'history' | 'getBucket'>;
  /** The key as well as it can be read now. */
  readonly read: (name: KeyName) => Promise<ReadResult>;
  /** Writes with a quorum, or here alone where there is none. */
  readonly put: (params: Params<'put'>) => Promise<WriteResult>;
  readonly onEvent: (handler: (event: ApiEvent) => void) => () => void;
  readonly onReconnect: (handler: () => void) => () => void;
  /** Something was written: by a restore, or by taking one back. */
  readonly onWritten: () => void;
  readonly announce: (kind: 'success' | 'error', words: string, undo?: () => void) => void;
}

interface Loaded {
  readonly history: HistoryResult;
  readonly current: ReadResult;
  /** History settings of the bucket; `null` while they are not known. */
  readonly kept: BucketInfo | null;
}

/** What broke off while versions were being brought back, by window and key: it can go on once the history is opened again. */
const brokenOff = new WeakMap<RestoreApi, Map<string, Undo>>();

export class KeyHistory {
  readonly name: KeyName;
  readonly #ports: HistoryPorts;
  readonly #closers: readonly (() => void)[];
  /** `null` before the first answer. */
  loaded = $state.raw<Loaded | null>(null);
  loading = $state(true);
  /** Why the last answer did not come; what was known stays. */
  error = $state<string | null>(null);
  restoring = $state(false);
  /** What is left to write of a merge that was being taken apart, or of a conflict that came back, when this broke off. */
  unfinished = $state.raw<Undo | null>(null);
  /** Versions are shown as the pages that they were; else by the lines and fields of their source. */
  isPage = $state(true);
  #chosen = $state.raw<Sibling | null>(null);

  /** Newest first. The one that is looked at stays, though newer ones may have taken its place in the store. */
  readonly versions: readonly Sibling[] = $derived.by(() => {
    const versions = this.loaded?.history.versions ?? [];
    const chosen = this.#chosen;
    if (chosen === null || versions.some(({ dot }) => dot === chosen.dot)) return versions;
    const older = versions.findIndex(({ writtenAt }) => writtenAt < chosen.writtenAt);
    return versions.toSpliced(older < 0 ? versions.length : older, 0, chosen);
  });
  /** The version to compare with; of several, the newest by its writer's clock. */
  readonly current = $derived.by(() => {
    const siblings = this.loaded?.current.siblings ?? [];
    return newest(siblings.filter(({ deleted }) => !deleted)) ?? newest(siblings);
  });
  readonly currentCount = $derived(this.loaded?.current.siblings.length ?? 0);
  readonly isDeleted = $derived(this.current?.deleted === true);
  readonly index = $derived(
    Math.max(
      0,
      this.versions.findIndex(({ dot }) => dot === this.#chosen?.dot),
    ),
  );
  readonly chosen = $derived(this.versions[this.index] ?? null);
  readonly comparison = $derived(this.chosen === null ? null : compare(this.chosen, this.current));
  /** What each save changed in the fields of a record; of anything else nothing. */
  readonly saves = $derived(
    recordSaves(
      [...(this.current === null ? [] : [this.current]), ...this.versions],
      this.loaded?.kept?.historyVersions ?? 0,
    ),
  );
  readonly canRestore = $derived(
    this.chosen !== null &&
      !this.chosen.deleted &&
      !this.restoring &&
      (this.comparison?.difference.kind !== 'same' ||
        this.comparison.type !== null ||
        this.currentCount > 1 ||
        this.isDeleted),
  );

  readonly refresh = oneAtATime(async () => {
    this.loading = true;
    const { api, read } = this.#ports;
    try {
      const [history, found, kept] = await Promise.all([
        readHistory(api, this.name),
        // Where the disk has damaged the latest, and nobody else has it, an earlier one can be brought back.
        read(this.name).catch((error: unknown) => (isCode(error, 'QUORUM_UNREACHABLE') ? null : Promise.reject(error))),
        api.getBucket({ bucket: this.name.bucket }).catch(() => null),
      ]);
      this.loaded = { history, current: found ?? NOTHING_READ, kept };
      // Somebody has merged them since.
      if (found !== null && found.siblings.length < 2 && !this.restoring) this.#keep(null);
      this.#chosen ??= history.versions[0] ?? null;
      this.error = null;
    } catch (error) {
      this.error = messageOf(error);
    } finally {
      this.loading = false;
    }
  });

  constructor(ports: HistoryPorts, name: KeyName) {
    this.#ports = ports;
    this.name = name;
    this.unfinished = this.#brokenOff.get(JSON.stringify(name)) ?? null;
    this.#closers = [
      ports.onEvent((event) => {
        if (!isChange(event)) return;
        if (event.bucket === name.bucket && event.key === name.key) void this.refresh();
      }),
      ports.onReconnect(() => void this.refresh()),
    ];
    void this.refresh();
  }

  get #brokenOff(): Map<string, Undo> {
    const known = brokenOff.get(this.#ports.api) ?? new Map<string, Undo>();
    brokenOff.set(this.#ports.api, known);
    return known;
  }

  #keep(left: Undo | null): void {
    this.unfinished = left;
    if (left === null) this.#brokenOff.delete(JSON.stringify(this.name));
    else this.#brokenOff.set(JSON.stringify(this.name), left);
  }

  close(): void {
    for (const close of this.#closers) close();
  }

  choose(index: number): void {
    const bounded = Math.max(0, Math.min(index, this.versions.length - 1));
    this.#chosen = this.versions[bounded] ?? null;
  }

  /** Gives the versions back that a member merged by itself; they wait for people from then on. */
  async takeApart(): Promise<void> {
    const { loaded, current } = this;
    const merge = loaded?.history.merge;
    if (loaded === null || merge === undefined || current === null) return;
    const value = { ...current, value: current.value ?? '' };
    await this.#bringBack(
      undoOf(
        this.name,
        { ...merge, siblings: merge.versions },
        { context: loaded.current.context, newKeys: [], value },
      ),
    );
  }

  /** Writes what is left of versions that were being brought back. */
  async goOn(): Promise<void> {
    if (this.unfinished !== null) await this.#bringBack(this.unfinished);
  }

  /** @param files That had come back with the version. */
  async #bringBack(undo: Undo, files: readonly Undo[] = []): Promise<void> {
    const { api, announce, onWritten } = this.#ports;
    this.restoring = true;
    try {
      await takeBack(api, undo, (left) => this.#keep(left));
      this.#keep(null);
      onWritten();
      // One that stays is listed in its folder.
      await takeAllBack(api, files).catch(() => undefined);
    } catch (error) {
      announce(
        'error',
        `${this.unfinished === null ? 'Nothing was brought back' : 'Not all versions are back'}: ${messageOf(error)}`,
      );
    } finally {
      this.restoring = false;
    }
  }

  /** Writes the chosen version with the context of what is shown as current. @returns whether it was written. */
  async restore(): Promise<boolean> {
    const { chosen, loaded } = this;
    if (chosen === null || loaded === null || !this.canRestore) return false;
    const { announce, onWritten, put } = this.#ports;
    const { key } = this.name;
    this.restoring = true;
    try {
      const { result, undo } = await restore(put, this.name, chosen, loaded.current);
      const files = await bringFilesBack(this.#ports, this.name, chosen);
      announce(
        'success',
        result.siblings > 1
          ? `Restored ${visible(key)} beside a newer version: both are kept to be merged`
          : `Restored ${visible(key)} as of ${momentWithin(chosen.writtenAt, Date.now())}`,
        () => {
          void this.#bringBack(undo, files);
        },
      );
      onWritten();
      return true;
    } catch (error) {
      announce('error', `Not restored: ${messageOf(error)}`);
      return false;
    } finally {
      this.restoring = false;
    }
  }
}
