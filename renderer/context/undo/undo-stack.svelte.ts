/**
 * The undo history of this window. The keyboard, the Edit menu, toasts, the palette and the status indicator
 * all undo through it, so each step is undone once.
 */
import { SvelteMap } from 'svelte/reactivity';
import { displayMessageOf } from '../../client/client.ts';
import type { Notice, notify } from '../../ui/feedback/notices.ts';
import type { Direction } from '../../ui/keyboard/undo-command.ts';
import type { FinalKind } from './final-calls.ts';
import { t } from './messages.ts';

export interface UndoStep {
  /** Describes the action, such as "Deleted Bell". */
  readonly label: string;
  /**
   * Reverts the step. If it throws, the error is shown with a button that tries again.
   * @returns A notice that is no `success` replaces the default one, for a step that was not reverted completely.
   */
  undo(): Promise<Notice | null | void>;
  /** Repeats a step that was passed to `offerRedo`. The step's editor must push it again. */
  redo?(): Promise<Notice | null>;
  /** False while there is nothing to revert, for example after another window has undone the job. */
  isLive?(): boolean;
  /** The change has no undo, and `undo` only says so. */
  readonly isFinal?: true;
  /** The id of the member's job that made the change. */
  readonly job?: string | undefined;
  /** The editor that the step keeps in memory. */
  readonly editor?: object;
  /** The undo joins its records' queues at once, so such steps of one editor do not wait for each other. */
  readonly isQueued?: boolean;
}

/** Reverts a change. Resolves to false if the change stays. */
export type Revert = () => Promise<boolean>;

/** Receives the result of an undo instead of a toast. */
type Report = (notice: Notice | null) => void;

/** A toast of a successful undo or redo replaces the previous one. */
const TOPIC = 'undo';
const UNDO_STEPS_MAX = 500;
/** A table's editor holds all its rows. */
const EDITORS_MAX = 8;

export class UndoStack {
  readonly #notify: typeof notify;
  readonly #running = new SvelteMap<UndoStep, Promise<void>>();
  readonly #expected = new Set<Promise<unknown>>();
  /** Oldest first. */
  #steps = $state.raw<readonly UndoStep[]>([]);
  /** The steps that can be redone, in the order of their undos. */
  #undone = $state.raw<readonly UndoStep[]>([]);
  /** The running redos. Pushing one of these steps keeps `#undone`. */
  readonly #redoing = new SvelteMap<UndoStep, Promise<void>>();

  constructor(show: typeof notify) {
    this.#notify = show;
  }

  /** The step that `undoLast` would revert. */
  get last(): UndoStep | undefined {
    return this.#steps.findLast(isLive);
  }

  hasStepOf(editor: object): boolean {
    return [...this.#steps, ...this.#undone, ...this.#running.keys(), ...this.#redoing.keys()].some(
      (step) => step.editor === editor,
    );
  }

  stepOfJob(id: string): UndoStep | undefined {
    return this.#steps.findLast((step) => step.job === id && isLive(step));
  }

  /** Adds a step without a toast. Returns a function that undoes this step. */
  push(step: UndoStep): () => Promise<void> {
    if (!this.#redoing.has(step)) this.#undone = [];
    const steps = [...this.#steps.filter((one) => !isSame(one, step)), step].slice(-UNDO_STEPS_MAX);
    const editors = new Set<object>();
    // All older steps are dropped too, because an undo must not skip a step.
    const cut = steps.findLastIndex(({ editor }) => editor !== undefined && editors.add(editor).size > EDITORS_MAX);
    this.#steps = steps.slice(cut + 1);
    return () => this.undo(step);
  }

  /** Runs a synchronous edit. The result undoes the step that the edit has pushed, with a toast only if that fails. */
  capture(edit: () => void): Revert {
    const before = this.#steps.at(-1);
    edit();
    const step = this.#steps.at(-1);
    return async () => {
      if (step === undefined || step === before || this.#undone.includes(step)) return true;
      let isUndone = false;
      await this.undo(step, (notice) => {
        if (notice === null || notice.tone === 'success') isUndone = true;
        else this.#notify(notice.tone, notice.text);
      });
      return isUndone;
    };
  }

  /** Adds a change that has no undo. Ctrl+Z reports that once, and only then reaches the step before. */
  pushFinal(kind: FinalKind): void {
    const label = t('finalChange', { kind });
    this.push({ label, isFinal: true, undo: () => Promise.resolve({ tone: 'info', text: t('final', { label }) }) });
  }

  /** Makes a step that can be redone. @param apply Returns a notice if it left everything as it was. */
  reversible(label: () => string, apply: (direction: Direction) => Promise<Notice | null>): UndoStep {
    const run = async (direction: Direction): Promise<Notice | null> => {
      const refusal = await apply(direction);
      if (refusal !== null) return refusal;
      if (direction === 'undo') this.offerRedo(step);
      else this.push(step);
      return null;
    };
    const step: UndoStep = {
      get label() {
        return label();
      },
      undo: () => run('undo'),
      redo: () => this.expect(run('redo')),
    };
    return step;
  }

  /** The next step, unless it has to wait for other work. */
  ready(direction: Direction): UndoStep | undefined {
    if (this.#pending.length > 0) return undefined;
    return direction === 'undo' ? this.last : this.#undone.at(-1);
  }

  /** Records that an editor has applied the `ready` step itself. A step that was applied in part stays the next one. */
  markApplied(step: UndoStep, direction: Direction, isPartial: boolean): void {
    const placed = (steps: readonly UndoStep[], isTarget: boolean): readonly UndoStep[] =>
      steps.filter((one) => one !== step).concat(isTarget || isPartial ? step : []);
    this.#steps = placed(this.#steps, direction === 'redo');
    this.#undone = placed(this.#undone, direction === 'undo');
  }

  get #pending(): readonly Promise<unknown>[] {
    return [...this.#expected, ...this.#running.values(), ...this.#redoing.values()];
  }

  /** Adds a step, and shows its label in a toast with an Undo button. */
  announce(step: UndoStep, tone: Notice['tone'] = 'success'): void {
    const undo = this.push(step);
    this.#notify(tone, step.label, { label: t('undo'), onClick: () => void undo() });
  }

  /** Makes `undoLast` wait for work that is about to push a step. It would otherwise revert the step before. */
  expect<T>(work: Promise<T>): Promise<T> {
    this.#expected.add(work);
    return work.finally(() => this.#expected.delete(work));
  }

  async undoLast(): Promise<void> {
    if (this.#expected.size > 0) await Promise.allSettled(this.#expected);
    const { last } = this;
    if (last === undefined) this.#notify('info', t('nothingToUndo'));
    else await this.undo(last);
  }

  /** Undoes a step at any position, unless it was undone already. */
  async undo(step: UndoStep, report?: Report): Promise<void> {
    if (!this.#steps.includes(step)) return;
    this.#steps = this.#steps.filter((one) => one !== step);
    await this.run(step, report);
  }

  /** Reverts a step that is not on the stack, after the undos that were requested earlier. */
  async run(step: UndoStep, report?: Report): Promise<void> {
    if (this.#running.has(step)) return;
    const earlier = [...this.#running, ...this.#redoing];
    const mustWait = earlier.some(([other]) => !other.isQueued || !step.isQueued || other.editor !== step.editor);
    const running = mustWait
      ? Promise.all(earlier.map(([, ended]) => ended)).then(() => this.#revert(step, report))
      : this.#revert(step, report);
    this.#running.set(step, running);
    await running;
    this.#running.delete(step);
  }

  /** Records that a step is undone, by this stack or by its editor. It can be redone until a new step is pushed. */
  offerRedo(step: UndoStep): void {
    this.#undone = [...this.#undone.filter((one) => one !== step), step];
  }

  redoLast(): Promise<void> {
    return this.#redo();
  }

  async #redo(chosen?: UndoStep): Promise<void> {
    // An undo that waits for its turn has not offered its redo yet.
    while (this.#pending.length > 0) await Promise.allSettled(this.#pending);
    const step = chosen ?? this.#undone.at(-1);
    if (step?.redo === undefined || !this.#undone.includes(step)) return this.#notify('info', t('nothingToRedo'));
    let onEnd = (): void => undefined;
    this.#redoing.set(step, new Promise((resolve) => (onEnd = resolve)));
    this.#undone = this.#undone.filter((one) => one !== step);
    try {
      const notice = await step.redo();
      if (notice && notice.tone !== 'success') this.#notify(notice.tone, notice.text);
      else this.#notify('success', t('redone', { label: step.label }), undefined, TOPIC);
    } catch (error) {
      this.#notify('error', t('redoFailed', { reason: displayMessageOf(error) }));
    } finally {
      this.#redoing.delete(step);
      onEnd();
    }
  }

  clear(): void {
    this.#undone = [];
    this.#steps = [];
  }

  async #revert(step: UndoStep, report?: Report): Promise<void> {
    if (!isLive(step)) return;
    const { label } = step;
    try {
      const notice = await step.undo();
      if (report !== undefined) return report(notice ?? null);
      const redo = this.#undone.includes(step) ? { label: t('redo'), onClick: () => void this.#redo(step) } : undefined;
      if (notice && notice.tone !== 'success') this.#notify(notice.tone, notice.text);
      else this.#notify('success', t('undone', { label }), redo, TOPIC);
    } catch (error) {
      // The step stays off the stack, where a lasting failure would block all earlier steps.
      const retry = { label: t('tryAgain'), onClick: () => void this.run(step) };
      this.#notify('error', t('undoFailed', { reason: displayMessageOf(error) }), isLive(step) ? retry : undefined);
    }
  }
}

/** A job that is continued replaces its earlier step. */
function isSame(one: UndoStep, other: UndoStep): boolean {
  return one === other || (one.job !== undefined && one.job === other.job);
}

function isLive(step: UndoStep): boolean {
  return step.isLive?.() ?? true;
}
