/**
 * The state of a manual merge: the versions shown, the user's choices, saving and undoing.
 *
 *   loading ─▶ merging ─▶ saving ─▶ saved ─▶ undoing ─▶ merging
 *                 │                             (or calm: nothing to merge)
 *                 └ a concurrent write is held in `newer` until the user loads it
 *
 * The merge screen calls `load`. An open note passes each of its own reads to `follow` instead. A reader stays in
 * `viewing`.
 *
 * Invariant: a save always passes the context of `read`, which holds the versions on screen.
 */
import { createContext } from 'svelte';
import type { Api, ApiEvent, KeyName, ReadResult, Sibling } from '../../../main/contract/index.ts';
import type { Cell, Decision } from '../../../main/shared/merge/decision.ts';
import { MergeDraft, restoreMergeDraft, type DraftStorage } from './model/draft.ts';
import { columnNames, isOwn } from './model/column-names.ts';
import {
  itemKindOf,
  mergeModel,
  onlyEditOf,
  withColumns,
  withoutImplied,
  withSchema,
  type MergeModel,
  type MergeRead,
} from './model/merge-model.ts';
import { Credits, readMergeHistory, type Credit, type TextPart } from './model/credits.ts';
import { bothOf } from './model/keep-both.ts';
import { computeMergeOutcome, type Plan } from './model/outcome.ts';
import { inDisplayOrder } from './model/display-order.ts';
import { chosenCell, reduce, UNTOUCHED, type Action, type Choice, type Choices } from './model/resolution.ts';
import { carryOver, snapshotOf } from './model/carry-over.ts';
import {
  answersFrom,
  countsOf,
  discardedBy,
  isSelected,
  optionsOf,
  questionsOf,
  stateOf,
  wholeVersion,
  type Discarded,
  type MergeCounts,
  type Option,
  type Question,
  type QuestionState,
} from './model/questions.ts';
import { runUndo, undoOf, type Saved, type Undo, type WriteApi } from './model/saving.ts';
import { savePlan } from './model/save-plan.ts';
import { isChange, displayMessageOf } from '../../client/client.ts';
import { commonAncestorOf } from '../../client/sibling.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { t } from './messages.ts';
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { t as undoText } from '../../context/undo/messages.ts';
import { changedNotice, stillHolds } from '../../context/undo/own-writes.ts';
import type { UndoStep } from '../../context/undo/undo-stack.svelte.ts';

export const [getMerge, setMerge] = createContext<Merge>();

export interface MergePorts {
  readonly api: WriteApi & Pick<Api, 'schema' | 'history'>;
  readonly storage: DraftStorage;
  readonly undo?: { push(step: UndoStep): unknown };
  readonly onEvent: (handler: (event: ApiEvent) => void) => () => void;
  /** The team id, which keeps the drafts of different teams separate. */
  readonly team: string;
  /** This device's member id. Its versions come first. */
  readonly self: string;
  readonly isReader?: boolean;
}

export type Phase = 'loading' | 'failed' | 'calm' | 'viewing' | 'merging' | 'saving' | 'saved' | 'undoing';

const NO_COUNTS: MergeCounts = { questions: 0, resolved: 0, automatic: 0, overruled: 0 };

export class Merge {
  readonly name: KeyName;
  readonly #ports: MergePorts;
  readonly #unsubscribe: () => void;
  readonly #draft: MergeDraft;
  /** The running lookups of picked links, by decision. */
  readonly #lookups = new Map<string, Promise<unknown>>();
  #undo: Undo | null = null;
  #isClosed = false;
  /** Member ids of the authors already on screen, in display order. */
  #shownAuthors: readonly string[] = [];

  phase = $state<Phase>('loading');
  read = $state.raw<MergeRead | null>(null);
  resolution = $state.raw(UNTOUCHED);
  /** A read with newer versions than those on screen. */
  newer = $state.raw<MergeRead | null>(null);
  /** The user dismissed the banner about `newer`. */
  isNewerDismissed = $state(false);
  /** The user is editing one version of a file, so its saves are no news and the choices do not apply. */
  isCombining = $state(false);
  focused = $state<string | null>(null);
  error = $state<string | null>(null);
  saved = $state.raw<Saved | null>(null);
  draftRestored = $state(false);
  /** The number of the draft's choices that were dropped because the versions changed. */
  draftLost = $state(0);

  /** The model in dot order. Results are built from it, so they are the same on every device. */
  readonly #dotOrdered: MergeModel | null = $derived(
    this.read === null ? null : withoutImplied(mergeModel(this.read, this.read.specs, this.read.periods)),
  );
  readonly #dotOrderedById: ReadonlyMap<string, Decision> = $derived(
    new Map(this.#dotOrdered?.decisions.map((decision) => [decision.id, decision])),
  );
  /** The model in display order. */
  readonly model: MergeModel | null = $derived.by(() =>
    this.#dotOrdered === null ? null : inDisplayOrder(this.#dotOrdered, this.#ports.self, this.#shownAuthors),
  );
  readonly #credits = $derived.by(
    () => this.model && this.read && new Credits(this.model, this.read, this.#ports.self),
  );
  readonly #allQuestions = $derived(this.model === null ? [] : questionsOf(this.model));
  readonly #questionByDecision: ReadonlyMap<string, Question> = $derived(
    new Map(this.#allQuestions.flatMap((question) => question.decisions.map(({ id }) => [id, question]))),
  );
  readonly questions = $derived(this.#allQuestions.filter(({ isAutomatic }) => !isAutomatic));
  readonly automatic = $derived(this.#allQuestions.filter(({ isAutomatic }) => isAutomatic));
  readonly counts = $derived(this.model === null ? NO_COUNTS : countsOf(this.model, this.resolution.choices));
  readonly unplaced = $derived(this.resolution.unplaced);
  readonly onlyEdit = $derived(this.model === null ? undefined : onlyEditOf(this.model));
  /** The phrase for the merged item, such as "this note". */
  readonly subject = $derived(t('subject', { kind: (this.model && itemKindOf(this.model)) ?? 'unknown' }));
  /** Display names: the base first, then each column. */
  readonly names: readonly string[] = $derived.by(() => [
    t('before'),
    ...columnNames(this.model?.columns ?? [], this.#ports.self),
  ]);
  /** Index of this device's column, or -1. */
  readonly ownColumn = $derived.by(
    () => this.model?.columns.findIndex((column) => isOwn(column, this.#ports.self)) ?? -1,
  );
  readonly outcome = $derived(
    this.#dotOrdered === null ? null : computeMergeOutcome(this.#dotOrdered, this.resolution.choices),
  );
  readonly openCount = $derived(this.counts.questions - this.counts.resolved);
  readonly canSave = $derived(this.phase === 'merging' && !this.isCombining && this.outcome?.ready === true);
  readonly isWriting = $derived(this.phase === 'saving' || this.phase === 'undoing');
  readonly touched = $derived(Object.keys(this.resolution.choices).length > 0);

  constructor(name: KeyName, ports: MergePorts) {
    this.name = name;
    this.#ports = ports;
    this.#draft = new MergeDraft(ports.storage, ports.team, name);
    this.#unsubscribe = ports.onEvent((event) => this.#onEvent(event));
  }

  close(): void {
    this.#isClosed = true;
    this.#unsubscribe();
  }

  async load(): Promise<void> {
    this.phase = 'loading';
    this.error = null;
    try {
      const read = await this.#fetch();
      if (this.#isClosed) return;
      this.#show(read);
      this.#restoreDraft(read);
      this.focused = this.#firstOpen();
    } catch (error) {
      this.phase = 'failed';
      this.error = displayMessageOf(error);
    }
  }

  /** Shows versions that the caller has read, and keeps the choices that still apply. After a failure, nothing changes. */
  async follow(versions: ReadResult): Promise<void> {
    const { read: shown, saved } = this;
    const isShown = shown !== null && dotsOf(shown) === dotsOf(versions) && baseDotOf(shown) === baseDotOf(versions);
    // Showing the result of the save would end its undo.
    if (isShown || (saved !== null && versions.siblings.length < 2)) return;
    const read = await this.#fetch(Promise.resolve(versions)).catch(() => null);
    if (read === null || this.#isClosed || this.isWriting || this.saved !== saved) return;
    if (this.phase === 'merging' && this.touched) return this.#keepChoices(() => this.#show(read));
    this.#show(read);
    if (this.phase !== 'viewing') this.#restoreDraft(read);
  }

  loadNewer(): void {
    const { newer } = this;
    if (newer === null || this.phase !== 'merging') return;
    this.#keepChoices(() => this.#show(newer));
    this.draftRestored = false;
    this.focused = this.#firstOpen();
  }

  /** Makes several choices as one undo step. */
  chooseAll(choices: Choices): void {
    this.#act({ type: 'choose-all', choices });
  }

  choose(id: string, choice: Choice): void {
    this.#act({ type: 'choose', id, choice });
  }

  /**
   * Chooses a value that is still being looked up, unless the user chooses again meanwhile. A save waits for it.
   * @returns a function that restores the previous choice, and returns false if it is too late for that.
   */
  async pickLater(id: string, finding: Promise<string | undefined>): Promise<(() => boolean) | undefined> {
    const before = this.resolution.choices[id];
    this.#lookups.set(id, finding);
    const json = await finding;
    if (this.#lookups.get(id) !== finding) return undefined;
    this.#lookups.delete(id);
    if (json === undefined || this.resolution.choices[id] !== before) return undefined;
    this.choose(id, { take: 'edit', text: '', json });
    const chosen = this.resolution.choices[id];
    return () => {
      if (this.resolution.choices[id] === chosen)
        this.#act(before === undefined ? { type: 'reset', ids: [id] } : { type: 'choose', id, choice: before });
      return this.phase === 'merging';
    };
  }

  /** Answers the unanswered questions from one version. Other choices and automatic changes stay. */
  answerFrom(column: number): void {
    if (this.model !== null) this.chooseAll(answersFrom(this.model, this.resolution.choices, column));
  }

  /** Makes one version the whole result. `discardedBy` lists the changes that this drops. */
  takeVersion(column: number): void {
    if (this.model !== null) this.chooseAll(wholeVersion(this.model, column));
  }

  /** Accepts a typed result that is marked for review. */
  confirm({ decisions }: Question): void {
    this.#act({ type: 'confirm', ids: decisions.map(({ id }) => id) });
  }

  /** Resets a question to its automatic result, or to unanswered. */
  reset({ decisions }: Question): void {
    this.#act({ type: 'reset', ids: decisions.map(({ id }) => id) });
  }

  dismissUnplaced(): void {
    this.resolution = { ...this.resolution, unplaced: [] };
    this.#storeDraft();
  }

  /** Clears all choices, as one undoable step. */
  startOver(): void {
    this.#act({ type: 'reset', ids: Object.keys(this.resolution.choices) });
    this.draftRestored = false;
  }

  undoChoice(): void {
    this.#act({ type: 'undo' });
  }

  cellOf(decision: Decision): Cell | undefined {
    const made = this.#dotOrderedById.get(decision.id);
    return this.#dotOrdered === null || made === undefined
      ? undefined
      : chosenCell(this.#dotOrdered, made, this.resolution.choices);
  }

  /** The result of "Keep both" as it would be saved, which is not in display order. */
  bothOf({ id }: Decision): Cell | undefined {
    const made = this.#dotOrderedById.get(id);
    return made && bothOf(made);
  }

  choiceOf(decision: Decision): Choice | undefined {
    return this.resolution.choices[decision.id];
  }

  questionOf(decisionId: string): Question | undefined {
    return this.#questionByDecision.get(decisionId);
  }

  optionsOf(question: Question): readonly Option[] {
    return this.model === null ? [] : optionsOf(this.model, question);
  }

  /** Names who changed these decisions in these versions. Without decisions, names the versions. */
  creditsOf(columns: readonly number[], decisions: readonly Decision[] = [], part?: TextPart): readonly Credit[] {
    return this.#credits?.of(columns, decisions, part) ?? [];
  }

  isSelected(question: Question, option: Option): boolean {
    return this.model !== null && isSelected(this.model, question, option, this.resolution.choices);
  }

  stateOf(question: Question): QuestionState {
    return this.model === null ? 'open' : stateOf(this.model, question, this.resolution.choices);
  }

  discardedBy(column: number): readonly Discarded[] {
    return this.model === null ? [] : discardedBy(this.model, column);
  }

  /** Whether the question still prevents saving. */
  isOpen(question: Question): boolean {
    return ['open', 'invalid', 'review'].includes(this.stateOf(question));
  }

  async save(): Promise<void> {
    if (this.#lookups.size > 0) await Promise.all(this.#lookups.values());
    const { outcome, read } = this;
    if (!this.canSave || read === null || outcome?.ready !== true) return;
    await this.#write(read, outcome.plan);
  }

  /** Resolves the conflict of a later read with one of its siblings. The user must have seen the others. */
  async saveSibling(
    read: ReadResult,
    { value, encoding, contentType }: Sibling,
    hasAllChanges: boolean,
  ): Promise<void> {
    if (this.phase === 'merging' && value !== null)
      await this.#write(read, { do: 'put', value, encoding, contentType, hasAllChanges });
  }

  async #write(read: ReadResult, plan: Plan): Promise<void> {
    this.phase = 'saving';
    this.error = null;
    try {
      const saved = await savePlan(this.#ports.api, this.name, read.context, plan);
      this.#undo = undoOf(this.name, read, saved);
      this.saved = saved;
      this.#pushStep(saved);
      this.#draft.drop();
      this.phase = 'saved';
    } catch (error) {
      this.error = displayMessageOf(error);
      this.phase = 'merging';
    }
  }

  /** Lets the window undo the save, also after this screen has closed. */
  #pushStep(saved: Saved): void {
    const { name } = this;
    const { api, undo: stack } = this.#ports;
    const title = visibleTitle(name.key);
    stack?.push({
      label: undoText('merged', { title }),
      isLive: () => this.saved === saved,
      undo: async () => {
        const written = { name, value: saved.value?.value ?? null, context: saved.context };
        // A failed undo may itself have replaced the result.
        if (this.error === null && !stillHolds(await readKey(api, name), written)) return changedNotice(title);
        await this.undoSave();
        if (this.saved === saved) throw new Error(this.error ?? '');
        return null;
      },
    });
  }

  /** Restores the replaced siblings. After a failure, calling again resumes at the failed step. */
  async undoSave(): Promise<void> {
    if (this.#undo === null || this.phase !== 'saved') return;
    this.phase = 'undoing';
    this.error = null;
    // The first write recreates the conflict. Store the draft first, so that it survives if this window closes.
    if (!this.#isClosed) this.#storeDraft();
    try {
      await runUndo(this.#ports.api, this.#undo);
      this.#undo = null;
      this.saved = null;
    } catch (error) {
      this.error = displayMessageOf(error);
      this.phase = 'saved';
      return;
    }
    await this.load();
  }

  #show(read: MergeRead): void {
    this.#shownAuthors = this.model?.columns.flatMap(({ authors }) => authors.map(({ memberId }) => memberId)) ?? [];
    this.read = read;
    this.newer = null;
    this.isNewerDismissed = false;
    this.saved = null;
    if (read.siblings.length < 2) this.phase = 'calm';
    else this.phase = this.#ports.isReader === true ? 'viewing' : 'merging';
  }

  /** Runs a function that changes the model, and carries the choices over. */
  #keepChoices(changeModel: () => void): void {
    if (this.#dotOrdered === null) return;
    const before = snapshotOf(this.#dotOrdered, this.resolution.choices);
    changeModel();
    this.resolution = carryOver(before, this.resolution, this.#conflict()).resolution;
    this.#storeDraft();
  }

  #conflict(): MergeModel | null {
    return this.phase === 'calm' ? null : this.#dotOrdered;
  }

  /** The question to focus: the first open one, or else the first, which the user may want to revise. */
  #firstOpen(): string | null {
    const open = this.questions.find((question) => this.stateOf(question) !== 'chosen');
    return (open ?? this.questions[0] ?? this.automatic[0])?.id ?? null;
  }

  #act(action: Action): void {
    if (this.phase !== 'merging') return;
    this.resolution = reduce(this.resolution, action);
    this.#storeDraft();
  }

  #fetch(versions = this.#fetchVersions()): Promise<MergeRead> {
    const { api } = this.#ports;
    const reading = versions.then(async (read) => ({ ...read, history: await readMergeHistory(api, this.name, read) }));
    return withColumns(api, this.name, reading);
  }

  async #fetchVersions(): Promise<ReadResult> {
    const { api } = this.#ports;
    try {
      return await api.get(this.name);
    } catch (error) {
      if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
      return api.get({ ...this.name, r: 'one' });
    }
  }

  /** Applies the folder's current columns, and drops the choices that they no longer offer. */
  readonly #refreshColumns = oneAtATime(async () => {
    const schema = await this.#ports.api.schema({ bucket: this.name.bucket }).catch(() => null);
    const { read } = this;
    if (this.#isClosed || schema === null || read === null) return;
    const next = withSchema(read, schema);
    if (JSON.stringify([next.specs, next.periods]) === JSON.stringify([read.specs, read.periods])) return;
    this.newer &&= withSchema(this.newer, schema);
    this.#keepChoices(() => (this.read = next));
  });

  #onEvent(event: ApiEvent): void {
    if (event.type === 'schema' && event.bucket === this.name.bucket) void this.#refreshColumns();
    if (!isChange(event) || this.isCombining) return;
    if (event.bucket !== this.name.bucket || event.key !== this.name.key) return;
    if (this.phase === 'merging' && event.context !== this.read?.context) void this.#checkForNewer();
    if (this.phase === 'calm') void this.load();
  }

  /** A failed read is ignored: the next event or the save will reveal a newer version. */
  async #checkForNewer(): Promise<void> {
    const shown = this.read;
    const read = await this.#fetch().catch(() => null);
    if (read === null || this.read?.siblings !== shown?.siblings || this.phase !== 'merging' || shown === null) return;
    if (dotsOf(read) === dotsOf(shown)) return;
    if (this.newer !== null && dotsOf(read) === dotsOf(this.newer)) return;
    this.newer = read;
    this.isNewerDismissed = false;
  }

  #restoreDraft(read: ReadResult): void {
    const draft = this.#draft.read();
    const restored = draft && restoreMergeDraft(draft, read.context, this.#conflict());
    this.resolution = restored?.resolution ?? UNTOUCHED;
    this.draftLost = restored?.lost ?? 0;
    this.draftRestored = this.touched || this.draftLost > 0;
  }

  #storeDraft(): void {
    const { read, resolution } = this;
    if (read === null || this.#dotOrdered === null || this.phase === 'saved') return;
    try {
      this.#draft.keep(read.context, this.#dotOrdered, resolution);
    } catch {
      this.error = t('draftStorageFull');
    }
  }
}

function baseDotOf(read: ReadResult): string | undefined {
  return commonAncestorOf(read)?.dot;
}

function dotsOf(read: ReadResult): string {
  return read.siblings
    .map(({ dot }) => dot)
    .sort()
    .join(' ');
}
