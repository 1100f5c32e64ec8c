/**
 * Combines the versions of a document: the user edits one in its app, and copies the others' changes into it.
 *
 * Invariant: a save or an upload replaces only the opened version, and Done only the versions whose changes are listed.
 */
import { createContext, untrack } from 'svelte';
import type { KeyName, ReadResult, Sibling } from '../../../../main/contract/index.ts';
import { failureText } from '../../../client/error-text.ts';
import { hasCode } from '../../../../main/shared/reads.ts';
import { isSameKey } from '../../../../main/shared/same-key.ts';
import { action } from '../../../client/action.svelte.ts';
import { displayMessageOf } from '../../../client/client.ts';
import { windowStorage } from '../../../client/window-storage.ts';
import { writerShort } from '../../../client/writer.ts';
import { downloadVersion } from '../../../content/files/editing/open-version.ts';
import { openWorkingCopy } from '../../../content/files/editing/working-copies.svelte.ts';
import { siblingContentType } from '../../../content/files/pictures.ts';
import { sendFile } from '../../../content/files/send-file.ts';
import type { App } from '../../../context/app.svelte.ts';
import type { Merge } from '../merge.svelte.ts';
import { t as mergeText } from '../messages.ts';
import type { Column } from '../model/siblings.ts';
import { changeId, type Change } from './changes.ts';
import { CombineDrafts, type CombineDraft } from './combine-draft.ts';
import { compareVersions, lackingIn, type Comparison, type Lacking } from './comparison.ts';
import { documentVersions, dotOf, extensionOf, officeKindOf, type DocumentVersion } from './versions.ts';
import { t } from './messages.ts';

const [getCombine, setCombine] = createContext<Combine>();
export { getCombine };

/** Call it while a component initializes. */
export function provideCombine(app: App, merge: Merge): Combine {
  const combine = setCombine(new Combine(app, merge));
  const siblings = $derived(merge.read?.siblings);
  $effect(() => {
    if (siblings !== undefined) untrack(() => void combine.resume());
  });
  return combine;
}

export interface Checklist extends Comparison {
  readonly opened: DocumentVersion;
  /** The versions that were compared. */
  readonly shown: readonly Sibling[];
}

interface Located {
  /** The file's key, which a rename may have changed. */
  readonly name: KeyName;
  readonly read: ReadResult;
  /** The opened version or its latest save; `undefined` if a teammate has replaced it. */
  readonly own: Sibling | undefined;
  /** Why the latest save is not stored yet. */
  readonly unstored: string | undefined;
}

class Combine {
  readonly #app: App;
  readonly #merge: Merge;
  readonly #drafts: CombineDrafts;
  #draft = $state.raw<CombineDraft | null>(null);
  #own = $state.raw<Sibling>();

  /** `null` unless the user is combining. */
  checklist = $state.raw<Checklist | null>(null);
  /** The result of Done's check. It is set while the confirmation dialog is open. */
  lacking = $state.raw<Lacking | null>(null);
  /** Why the last action did not complete. */
  warning = $state<string | null>(null);
  readonly ticks: ReadonlySet<string> = $derived(new Set(this.#draft?.ticks));
  /** The time of the latest save or upload, if there has been one. */
  readonly savedAt = $derived.by(() => {
    const at = this.#own?.writtenAt ?? '';
    return at === '' || this.#draft?.writtenAt.includes(at) === true ? undefined : at;
  });

  constructor(app: App, merge: Merge) {
    this.#app = app;
    this.#merge = merge;
    this.#drafts = new CombineDrafts(windowStorage, app.status?.team?.teamId ?? '');
  }

  get versions(): readonly DocumentVersion[] {
    const { model, names } = this.#merge;
    return model === null ? [] : documentVersions(model, names.slice(1));
  }

  /** The versions from which the user can start. Empty unless the file can be combined. */
  get starts(): readonly DocumentVersion[] {
    const current = this.versions.filter(({ number }) => number > 0);
    return current.length > 1 && officeKindOf(this.#merge.name.key, current) !== undefined ? current : [];
  }

  /** Such as "2 of 5 done"; `undefined` unless the user is combining. */
  get progress(): string | undefined {
    if (this.checklist === null) return undefined;
    const { changes, opened, totals } = this.checklist;
    const count = changes.filter((change) => this.ticks.has(changeId(change, opened))).length;
    return t('ticked', { count, total: totals.changes });
  }

  readonly start = this.#action(async (version: DocumentVersion) => {
    const { name } = this.#merge;
    const checklist = await this.#compare(version);
    const own = (await this.#read(name)).siblings.find(({ dot }) => dot === dotOf(version));
    if (own?.context === undefined) return this.#reload();
    const path = await this.#open(name, own);
    const opened = path === undefined ? { context: own.context } : { path };
    this.#keep({ version: 2, opened, writtenAt: this.#writeTimes(), ticks: [], asked: askedIn(checklist.changes) });
    this.#show(checklist, own);
  });

  /** Continues a stored draft with the versions on screen. Changes that the saved file already has are not listed. */
  async resume(): Promise<void> {
    const { name, read } = this.#merge;
    const draft = this.#drafts.read(name);
    this.#show(null);
    if (draft === null || read === null) return;
    if (read.siblings.length < 2 || !this.#writeTimes().some((at) => draft.writtenAt.includes(at)))
      return this.#drafts.drop(name);
    this.#draft = draft;
    await this.#reporting(async () => {
      const { own } = await this.#locate();
      const version = this.versions.find(({ column }) => column.authors.some(({ dot }) => dot === own?.dot));
      const checklist = version && (await this.#compare(version));
      if (checklist === undefined || checklist.shown !== this.#merge.read?.siblings) return;
      const isUnsaved = draft.writtenAt.includes(own?.writtenAt ?? '');
      if (isUnsaved) this.#keep({ ...draft, version: 2, asked: askedIn(checklist.changes) });
      this.#show(withoutCopiedNumbers(checklist, this.#asked()), own);
    });
  }

  /** Notices a save. A failure is ignored, because Done looks again. */
  async refresh(): Promise<void> {
    if (this.#merge.phase !== 'merging') return;
    this.#own = (await this.#locate().catch(() => undefined))?.own ?? this.#own;
  }

  tick(id: string, isDone: boolean): void {
    if (this.#draft === null) return;
    const others = this.#draft.ticks.filter((other) => other !== id);
    this.#keep({ ...this.#draft, ticks: isDone ? [...others, id] : others });
  }

  readonly reopen = this.#action(async () => {
    const { name, own } = await this.#locate();
    if (own === undefined) return this.#reload();
    const path = await this.#open(name, own);
    if (path !== undefined && this.#draft !== null) this.#keep({ ...this.#draft, opened: { path } });
  });

  readonly upload = this.#action(async (file: File) => {
    const { name } = this.#merge;
    const draft = this.#draft;
    if (draft === null || this.#own === undefined || !('context' in draft.opened)) return;
    const extension = extensionOf(name.key);
    if (!file.name.toLowerCase().endsWith(extension)) throw new Error(t('wrongType', { extension }));
    const sending = { name, file, contentType: siblingContentType(this.#own), context: draft.opened.context };
    const { context } = await this.#app.pendingUploads.track(sendFile(this.#app.client, sending));
    this.#keep({ ...draft, ticks: [...this.ticks], opened: { context } });
    await this.refresh();
  });

  /** Its argument is what the user has agreed to lose. A later save is checked again. */
  readonly finish = this.#action(async (accepted?: Lacking) => {
    const { checklist } = this;
    this.lacking = null;
    const { name, read, own, unstored } = await this.#locate();
    if (checklist === null) return;
    if (unstored !== undefined) throw new Error(unstored);
    if (!isSameKey(name, this.#merge.name)) return this.#follow(name);
    const isKnown = (one: Sibling): boolean =>
      (one === own && one.writtenBy === this.#app.status?.memberId) ||
      checklist.shown.some(({ value }) => value === one.value);
    if (own === undefined || read.siblings.length < 2 || !read.siblings.every(isKnown)) return this.#reload();
    this.#own = own;
    if (this.savedAt === undefined && checklist.changes.some(({ question }) => question === undefined))
      throw new Error(t(this.#app.desktop.isAvailable ? 'saveFirst' : 'uploadFirst'));
    // An unsaved version lacks at least the changes that are not compared, such as formatting.
    const lacking =
      this.savedAt === undefined || accepted?.dot === own.dot ? undefined : await this.#check(checklist, read, own);
    if (lacking !== undefined && (lacking.count > 0 || lacking.error !== undefined)) {
      this.lacking = lacking;
      return;
    }
    await this.#merge.saveSibling(read, own, lacking?.isComplete === true);
    if (this.#merge.phase === 'saved') this.#drafts.drop(name);
  });

  /** Returns to the choice of versions. What was saved stays in the opened version. */
  async leave(): Promise<void> {
    this.warning = null;
    this.#drafts.drop(this.#merge.name);
    await this.#merge.load();
  }

  /** A conflict or a question counts as decided once it is ticked off. */
  #check({ changes, opened }: Checklist, read: ReadResult, own: Sibling): Promise<Lacking> {
    const asked = this.#asked();
    const decided = changes.filter((change) => asked.has(change.id) && this.ticks.has(changeId(change, opened)));
    const labelOf = ({ authors: [author] }: Column): string =>
      author.dot === own.dot ? t('savedFile') : writerShort(author);
    return lackingIn(this.#app.client, this.#merge.name, { read, own, labelOf }, new Set(decided.map(({ id }) => id)));
  }

  #asked(): ReadonlySet<string> {
    return new Set(this.#draft?.version === 2 ? this.#draft.asked : []);
  }

  #writeTimes(): string[] {
    return this.versions.flatMap(({ column }) => column.authors.map(({ at }) => at));
  }

  async #compare(opened: DocumentVersion): Promise<Checklist> {
    const { name, read } = this.#merge;
    const comparison = await compareVersions(this.#app.client, name, this.versions, opened);
    return { ...comparison, opened, shown: read?.siblings ?? [] };
  }

  /** Returns the path of the working copy. A browser downloads the version instead. */
  async #open(name: KeyName, version: Sibling): Promise<string | undefined> {
    const { client, desktop } = this.#app;
    if (desktop.isAvailable) return openWorkingCopy(client, { ...name, dot: version.dot });
    await downloadVersion(client, name, version);
    return undefined;
  }

  async #locate(): Promise<Located> {
    const opened = this.#draft?.opened;
    if (opened === undefined || 'context' in opened) {
      const { name } = this.#merge;
      const read = await this.#read(name, opened?.context);
      return { name, read, own: read.siblings.find((one) => one.continues && !one.deleted), unstored: undefined };
    }
    const { copy, dot } = await this.#app.client.flushEdit(opened);
    const { bucket, key } = copy ?? this.#merge.name;
    const read = await this.#read({ bucket, key });
    const failure = copy?.error && failureText(copy.error.phrase ?? copy.error.message);
    const unstored = copy?.state === 'saving' ? t('stillSaving') : failure;
    return { name: { bucket, key }, read, own: read.siblings.find((one) => one.dot === dot), unstored };
  }

  async #read(name: KeyName, ownContext?: string): Promise<ReadResult> {
    const params = { ...name, contexts: true, ...(ownContext !== undefined && { ownContext }) };
    try {
      return await this.#app.client.get(params);
    } catch (error) {
      if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
      return this.#app.client.get({ ...params, r: 'one' });
    }
  }

  async #reload(): Promise<void> {
    await this.#merge.load();
    if (this.#merge.phase === 'merging') throw new Error(t('changedMeanwhile'));
  }

  #follow(renamed: KeyName): void {
    if (this.#draft !== null) this.#drafts.keep(renamed, this.#draft);
    this.#drafts.drop(this.#merge.name);
    this.#app.router.go({ screen: 'merge', ...renamed });
  }

  #show(checklist: Checklist | null, own?: Sibling): void {
    this.checklist = checklist;
    this.#own = own;
    this.#merge.isCombining = checklist !== null;
  }

  #keep(draft: CombineDraft): void {
    this.#draft = draft;
    try {
      this.#drafts.keep(this.#merge.name, draft);
    } catch {
      this.warning = mergeText('draftStorageFull');
    }
  }

  #action<Args extends readonly unknown[]>(work: (...args: Args) => Promise<void>): ReturnType<typeof action<Args>> {
    return action((...args: Args) => {
      this.warning = null;
      return this.#reporting(() => work(...args));
    });
  }

  async #reporting(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.warning = displayMessageOf(error);
    }
  }
}

function askedIn(changes: readonly Change[]): string[] {
  return changes.filter(({ isDisputed, question }) => isDisputed || question !== undefined).map(({ id }) => id);
}

/** A number that the user has copied is the same in both versions, but is no question. */
function withoutCopiedNumbers(checklist: Checklist, asked: ReadonlySet<string>): Checklist {
  const changes = checklist.changes.filter(({ id, question }) => question !== 'same-number' || asked.has(id));
  const total = checklist.totals.changes - checklist.changes.length + changes.length;
  return { ...checklist, changes, totals: { ...checklist.totals, changes: total } };
}
