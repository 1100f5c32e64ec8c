/** State of the history drawer: the current and earlier versions of one key, and restoring one of them. */
import type {
  Api,
  BucketInfo,
  ColumnSpec,
  HistoryResult,
  KeyName,
  ReadResult,
  Sibling,
  UndeletedKey,
} from '../../../main/contract/index.ts';
import { LiveQuery, type QueryEvents } from '../../client/live-query.svelte.ts';
import { compareWithCurrent } from './compare.ts';
import { moveLabels } from './earlier-names.ts';
import { currentSaves, recordSaves } from './record-saves.ts';
import { sittingsOf, type Sitting } from './sittings.ts';
import { formatTimestampInline } from '../../client/timestamps.ts';
import { deleteAgain } from './undo.ts';
import { runUndo, undoOf, type Undo, type WriteApi } from '../conflicts/model/saving.ts';
import { isChange, isCode, displayMessageOf } from '../../client/client.ts';
import { newest } from '../../client/sibling.ts';
import { titleOfRow } from '../../../main/shared/meaning/rows.ts';
import { visible } from '../../../main/shared/visible.ts';
import { valuesIn } from '../../content/columns/row-values.ts';
import { t } from './messages.ts';
import { NOTHING_READ, readHistory, readKey } from '../../../main/shared/reads.ts';
import { keyId, isSameKey } from '../../../main/shared/same-key.ts';

export interface HistoryPorts extends QueryEvents {
  readonly api: WriteApi & Pick<Api, 'history' | 'getBucket' | 'restoreVersion' | 'undelete'>;
  /** The folder's declared columns. */
  readonly columns?: () => readonly ColumnSpec[];
  /** Called after a restore or its undo has written the key. */
  readonly onWritten: () => void;
  readonly announce: (kind: 'success' | 'error', words: string, undo?: () => Promise<void>) => void;
}

interface Loaded {
  readonly history: HistoryResult;
  readonly current: ReadResult;
  /** The bucket's retention settings, or `null` if they could not be fetched. */
  readonly kept: BucketInfo | null;
}

/** Interrupted undos by client and key. They outlive the drawer, so that reopening it can resume them. */
const brokenOff = new WeakMap<WriteApi, Map<string, Undo>>();

export class KeyHistory {
  readonly name: KeyName;
  readonly #ports: HistoryPorts;
  readonly #replaced: string | undefined;
  readonly query: LiveQuery<Loaded>;
  restoring = $state(false);
  /** An interrupted undo that recreates siblings. */
  unfinished = $state.raw<Undo | null>(null);
  /** True shows versions as rendered pages, false as source lines or fields. */
  isPage = $state(true);
  #chosen = $state.raw<Sibling | null>(null);
  /** The dots of the versions in expanded sittings. */
  #expanded = $state.raw<ReadonlySet<string>>(new Set());

  /** Newest first. The selected version stays in the list even after the store has dropped it. */
  readonly versions: readonly Sibling[] = $derived.by(() => {
    const versions = this.loaded?.history.versions ?? [];
    const chosen = this.#chosen;
    if (chosen === null || versions.some(({ dot }) => dot === chosen.dot)) return versions;
    const older = versions.findIndex(({ writtenAt }) => writtenAt < chosen.writtenAt);
    return versions.toSpliced(older < 0 ? versions.length : older, 0, chosen);
  });
  /** The version to compare with. Among siblings, the one with the latest timestamp. */
  readonly current = $derived.by(() => {
    const siblings = this.loaded?.current.siblings ?? [];
    return newest(siblings.filter(({ deleted }) => !deleted)) ?? newest(siblings);
  });
  /** The title of the latest version that has a value, safe to display. */
  readonly title = $derived.by(() =>
    this.#titleOf([this.current, ...this.versions].find((one) => one?.deleted === false && one.otherRecord !== true)),
  );
  readonly currentCount = $derived(this.loaded?.current.siblings.length ?? 0);
  readonly isDeleted = $derived(this.current?.deleted === true);
  readonly index = $derived(
    Math.max(
      0,
      this.versions.findIndex(({ dot }) => dot === this.#chosen?.dot),
    ),
  );
  readonly chosen = $derived(this.versions[this.index] ?? null);
  readonly comparison = $derived(this.chosen === null ? null : compareWithCurrent(this.chosen, this.current));
  /** The fields changed by each save. Empty unless the key holds a record. */
  readonly saves = $derived(
    recordSaves([...(this.loaded?.history.current ?? []), ...(this.loaded?.history.versions ?? [])]),
  );
  readonly currentSaves = $derived(
    currentSaves(this.loaded?.current.siblings ?? [], this.loaded?.history.current ?? [], this.saves),
  );
  readonly moves = $derived.by(() =>
    moveLabels(
      this.name,
      [...(this.current === null ? [] : [this.current]), ...this.versions],
      this.loaded?.history.moves ?? [],
    ),
  );
  readonly sittings = $derived(sittingsOf(this.versions, this.moves));
  /** The versions that have a row. A collapsed sitting stands for its newest version. */
  readonly shown: readonly Sibling[] = $derived(
    this.sittings.flatMap((sitting) => (this.isExpanded(sitting) ? sitting : sitting[0])),
  );
  readonly canRestore = $derived(
    // A write to a key that its note has left would create a second note.
    this.loaded?.current.movedTo === undefined &&
      this.chosen !== null &&
      !this.chosen.deleted &&
      !this.restoring &&
      (this.comparison?.difference.kind !== 'same' ||
        this.comparison.type !== null ||
        this.currentCount > 1 ||
        this.isDeleted),
  );

  /**
   * @param replaced The `version` of a deleted record whose key another record has taken.
   * @param wanted The dot of the version to select at first.
   */
  constructor(ports: HistoryPorts, name: KeyName, replaced?: string, wanted?: string) {
    this.#replaced = replaced;
    this.#ports = ports;
    this.name = name;
    this.unfinished = this.#brokenOff.get(keyId(name)) ?? null;
    this.query = new LiveQuery(ports, () => this.#load(), {
      when: (event) => isChange(event) && isSameKey(event, name),
      onValue: ({ history }) =>
        (this.#chosen ??= history.versions.find(({ dot }) => dot === wanted) ?? history.versions[0] ?? null),
    });
  }

  /** `null` until the first load finishes. */
  get loaded(): Loaded | null {
    return this.query.value;
  }

  async #load(): Promise<Loaded> {
    const { api } = this.#ports;
    if (this.#replaced !== undefined)
      return {
        history: await api.history({ ...this.name, version: this.#replaced, parents: true }),
        current: NOTHING_READ,
        kept: null,
      };
    const [history, found, kept] = await Promise.all([
      readHistory(api, this.name, { parents: true }),
      // If the only copy of the current version is damaged, an earlier version can still be restored.
      readKey(api, this.name).catch((error: unknown) =>
        isCode(error, 'QUORUM_UNREACHABLE') ? null : Promise.reject(error),
      ),
      api.getBucket({ bucket: this.name.bucket }).catch(() => null),
    ]);
    // The siblings were merged in the meantime, so the interrupted undo is obsolete.
    if (found !== null && found.siblings.length < 2 && !this.restoring) this.#keep(null);
    return { history, current: found ?? NOTHING_READ, kept };
  }

  get #brokenOff(): Map<string, Undo> {
    const known = brokenOff.get(this.#ports.api) ?? new Map<string, Undo>();
    brokenOff.set(this.#ports.api, known);
    return known;
  }

  #keep(left: Undo | null): void {
    this.unfinished = left;
    if (left === null) this.#brokenOff.delete(keyId(this.name));
    else this.#brokenOff.set(keyId(this.name), left);
  }

  close(): void {
    this.query.close();
  }

  /** Selects one of `versions`. Expanded sittings stay expanded. */
  choose(index: number): void {
    this.#expand(this.sittings.filter((sitting) => this.isExpanded(sitting)));
    const bounded = Math.max(0, Math.min(index, this.versions.length - 1));
    this.#chosen = this.versions[bounded] ?? null;
  }

  /** Moves the selection by this many rows. */
  step(by: number): void {
    const at = this.shown.findIndex(({ dot }) => dot === this.chosen?.dot) + by;
    const version = this.shown[Math.max(0, Math.min(at, this.shown.length - 1))];
    if (version !== undefined) this.choose(this.versions.indexOf(version));
  }

  /** The selected version is never hidden. */
  isExpanded([, ...earlier]: Sitting): boolean {
    return earlier.some(({ dot }) => dot === this.chosen?.dot || this.#expanded.has(dot));
  }

  /** Expands or collapses the sitting of the selected version. Collapsing selects its newest version. */
  setExpanded(isExpanded: boolean): void {
    const own = this.sittings.find((sitting) => sitting.some(({ dot }) => dot === this.chosen?.dot));
    if (own === undefined) return;
    this.#expand(this.sittings.filter((sitting) => (sitting === own ? isExpanded : this.isExpanded(sitting))));
    if (!isExpanded) this.#chosen = own[0];
  }

  #expand(sittings: readonly Sitting[]): void {
    this.#expanded = new Set(sittings.flat().map(({ dot }) => dot));
  }

  /** Undoes an automatic merge. The restored siblings must then be merged by hand. */
  async undoMerge(): Promise<void> {
    const { loaded, current } = this;
    const merge = loaded?.history.merge;
    if (loaded === null || merge === undefined || current === null) return;
    const value = { ...current, value: current.value ?? '' };
    await this.#runUndo(
      undoOf(this.name, { ...merge, siblings: merge.versions }, { context: loaded.current.context, value }),
    );
  }

  /** Resumes an interrupted undo. */
  async resume(): Promise<void> {
    if (this.unfinished !== null) await this.#runUndo(this.unfinished);
  }

  async #runUndo(undo: Undo): Promise<void> {
    try {
      await this.#write(undo);
    } catch (error) {
      this.#ports.announce(
        'error',
        t(this.unfinished === null ? 'nothingBack' : 'partlyBack', { reason: displayMessageOf(error) }),
      );
    }
  }

  /** @param files Attachments that the restore undeleted. */
  async #write(undo: Undo, files: readonly UndeletedKey[] = []): Promise<void> {
    const { api, onWritten } = this.#ports;
    this.restoring = true;
    try {
      await runUndo(api, undo).catch(async (error: unknown) => {
        this.#keep((await this.#isPartlyDone(undo, error)) ? undo : null);
        throw error;
      });
      this.#keep(null);
      onWritten();
      // A file that cannot be deleted again simply stays in its folder.
      await deleteAgain(api, files).catch(() => undefined);
    } finally {
      this.restoring = false;
    }
  }

  /** If the key cannot be read either, the next load decides. */
  async #isPartlyDone({ former }: Undo, error: unknown): Promise<boolean> {
    if (former.siblings.length < 2 || isCode(error, 'CHANGED_MEANWHILE')) return false;
    const read = await readKey(this.#ports.api, this.name).catch(() => null);
    return read?.siblings.some(({ origin }) => origin === 'apart') ?? true;
  }

  #titleOf(version: Sibling | null | undefined, { key }: KeyName = this.name): string {
    return visible(titleOfRow(key, this.#ports.columns?.() ?? [], valuesIn(version?.value ?? undefined)));
  }

  /** A deleted record returns beside the one that has its title now. */
  async #undelete(version: Sibling): Promise<boolean> {
    const { dot, at = this.name } = version;
    const { api, announce, onWritten } = this.#ports;
    const { undeleted } = await api.undelete({ ...at, version: dot });
    const name = this.#titleOf(version, undeleted[0]);
    if (undeleted.length === 0) announce('success', t('alreadyBack', { name }));
    else announce('success', t('undeleted', { name }), () => deleteAgain(api, undeleted));
    onWritten();
    return undeleted.length > 0;
  }

  /** Writes the selected version over the versions shown as current. Returns false if nothing was written. */
  async restore(): Promise<boolean> {
    const { chosen, loaded } = this;
    if (chosen === null || loaded === null || !this.canRestore) return false;
    const { api, announce, onWritten } = this.#ports;
    const { context } = loaded.current;
    const content = { value: chosen.value ?? '', encoding: chosen.encoding, contentType: chosen.contentType };
    const name = this.#titleOf(chosen);
    this.restoring = true;
    try {
      if (chosen.otherRecord === true || this.#replaced !== undefined) return await this.#undelete(chosen);
      const { write, undeleted } = await api.restoreVersion({
        ...this.name,
        ...content,
        ...(context !== '' && { context }),
        ...(chosen.text && { text: chosen.text.value }),
        fallback: true,
      });
      const undo = undoOf(this.name, loaded.current, { context: write.context, value: content });
      announce(
        'success',
        write.siblings > 1
          ? t('restoredBeside', { name })
          : t('restored', { name, time: formatTimestampInline(chosen.writtenAt, Date.now()) }),
        () => this.#write(undo, undeleted),
      );
      onWritten();
      return true;
    } catch (error) {
      announce('error', t('notRestored', { reason: displayMessageOf(error) }));
      return false;
    } finally {
      this.restoring = false;
    }
  }
}
