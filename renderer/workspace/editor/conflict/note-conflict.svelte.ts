/**
 * The conflict of an open note or checklist, as a `Merge` of the versions that its editor has read.
 *
 * Choices and suggestions are only drawn. The editor's text stays one version, and typing is saved to it alone. The
 * merge is computed from saved versions, so a keystroke costs none.
 */
import { ABSENT, sameCell, type Decision } from '../../../../main/shared/merge/decision.ts';
import type { App } from '../../../context/app.svelte.ts';
import { windowStorage } from '../../../client/window-storage.ts';
import type { ChecklistItem } from '../../../content/forms/checklist.ts';
import { oneAtATime } from '../../../ui/one-at-a-time.ts';
import { itemIn } from '../../conflicts/checklists/items.ts';
import { Merge } from '../../conflicts/merge.svelte.ts';
import type { QuestionState } from '../../conflicts/model/questions.ts';
import { columnByDot } from '../../conflicts/model/siblings.ts';
import { textOf } from '../entry/editable-siblings.ts';
import type { Entry } from '../entry/entry.svelte.ts';
import { itemAnchors, markedText, type Mark, type MarkedText, type MarkState } from './marks.ts';
import type { ConflictMarkup } from './markup.ts';

const MARK_STATES: Readonly<Record<QuestionState, MarkState>> = {
  open: 'conflict',
  invalid: 'conflict',
  review: 'conflict',
  chosen: 'resolved',
  auto: 'suggestion',
  overruled: 'overruled',
};
const UNMARKED: MarkedText = { text: '', marks: [] };

export class NoteConflict {
  readonly merge: Merge;
  readonly #entry: Entry;
  /** The dot of the version on screen, and then that of its predecessor, which `merge` shows until it has followed. */
  #dots = $state.raw<readonly string[]>([]);

  /** The model, unless the versions can be compared only on the merge screen, as those of a CSV file. */
  readonly #model = $derived.by(() => {
    const { model, phase } = this.merge;
    const isOpen = this.#entry.inConflict && ['viewing', 'merging', 'saving'].includes(phase);
    // A reader's checklist already has the merged items, unless they are disputed.
    const showsOneVersion = this.#entry.disputed?.includes('items') ?? true;
    return isOpen && showsOneVersion && model?.kind !== 'binary' && model?.table === undefined ? model : null;
  });
  /** The dot that the version on screen has in `merge`. */
  readonly #ownDot = $derived.by(
    () => this.#dots.find((dot) => this.merge.read?.siblings.some((sibling) => sibling.dot === dot)) ?? '',
  );
  /** The index of the version on screen, or -1. */
  readonly #column = $derived(columnByDot(this.#model?.columns ?? [], this.#ownDot));
  readonly isShown = $derived(this.#column >= 0);
  /** By decision id, in the order of the text. */
  readonly marks: ReadonlyMap<string, Mark> = $derived(
    new Map(
      (this.isShown ? (this.#model?.decisions ?? []) : []).flatMap((decision) => {
        const mark = this.#markOf(decision);
        return mark === undefined ? [] : [[decision.id, mark]];
      }),
    ),
  );
  readonly suggestionCount = $derived([...this.marks.values()].filter(({ state }) => state === 'suggestion').length);
  readonly text = $derived(
    this.#model?.kind === 'text' && this.isShown ? markedText(this.#model, this.#column, this.marks) : UNMARKED,
  );
  readonly #itemAnchors = $derived(this.#model?.kind === 'json' ? itemAnchors(this.#model, this.marks.values()) : []);
  readonly deletes = $derived.by(() => {
    const existence = this.#model?.existence;
    return existence !== undefined && this.merge.cellOf(existence)?.is === 'deleted';
  });
  /** Whether `follow` should wait: for a write of the merge, or for a pause in typing. */
  readonly isBusy = $derived.by(() => {
    const { dirty, draftRestored, saveError } = this.#entry;
    return this.merge.isWriting || (this.isShown && dirty && !draftRestored && saveError === null);
  });

  constructor(app: App, entry: Entry) {
    this.#entry = entry;
    this.merge = new Merge(
      { bucket: entry.bucket, key: entry.key },
      {
        api: app.client,
        undo: { push: (step) => app.undo.announce(step) },
        storage: windowStorage,
        // The editor reads the key after each event.
        onEvent: () => () => undefined,
        team: app.status?.team?.teamId ?? '',
        self: app.status?.memberId ?? '',
        isReader: app.isReader,
      },
    );
  }

  /** Shows the versions that the editor has last read. */
  readonly follow = oneAtATime(async () => {
    const { versions, current } = this.#entry;
    if (versions === null) return;
    this.#dots = [current?.dot ?? '', this.#ownDot];
    // An undo restores the versions in this order, and the editor continues in the last one.
    const siblings = versions.siblings.toSorted(
      (a, b) => Number(a.dot === current?.dot) - Number(b.dot === current?.dot),
    );
    if (siblings.length > 1 || this.merge.phase !== 'calm') await this.merge.follow({ ...versions, siblings });
  });

  marksBelow(items: readonly ChecklistItem[]): ReturnType<ConflictMarkup['marksBelow']> {
    const keys = new Set(items.map(({ key }) => key));
    const below = new Map<string | null, readonly string[]>();
    for (const [id, anchors] of this.#itemAnchors) {
      const key = anchors.find((anchor) => keys.has(anchor)) ?? null;
      below.set(key, [...(below.get(key) ?? []), id]);
    }
    return below;
  }

  /**
   * Merges the versions that are shown, with the typing that has been added to the one on screen.
   * @returns false if saving that typing has reopened a question or reset a choice, or if another version is new.
   */
  async save(): Promise<boolean> {
    const entry = this.#entry;
    // The marks can follow newer versions while the typing is being saved.
    const [others, choices] = [this.#otherDots(), this.#choiceCount()];
    if (!this.#hasTyping()) await this.#write();
    else if (await entry.settle()) {
      await entry.refresh();
      await this.follow();
      const isAsShown = this.#otherDots() === others && this.#choiceCount() === choices;
      if (this.#hasTyping() || !isAsShown || !this.merge.canSave) return false;
      await this.#write();
    }
    return true;
  }

  async #write(): Promise<void> {
    await this.merge.save();
    // The editor would ask about a deletion, as if a teammate had made it.
    if (this.merge.saved !== null) await this.#entry.showRestored();
  }

  /** Whether the text on screen differs from its version in the merge. */
  #hasTyping(): boolean {
    const own = this.merge.read?.siblings.find(({ dot }) => dot === this.#ownDot);
    return own === undefined || textOf(own) !== this.#entry.text;
  }

  #otherDots(): string {
    const dots = this.merge.read?.siblings.map(({ dot }) => dot) ?? [];
    return dots
      .filter((dot) => dot !== this.#ownDot)
      .sort()
      .join(' ');
  }

  #choiceCount(): number {
    return Object.keys(this.merge.resolution.choices).length;
  }

  #markOf(decision: Decision): Mark | undefined {
    const question = this.merge.questionOf(decision.id);
    if (question === undefined) return undefined;
    const state = MARK_STATES[this.merge.stateOf(question)];
    const own = decision.cells[this.#column] ?? ABSENT;
    const result = (state === 'conflict' ? undefined : this.merge.cellOf(decision)) ?? own;
    // Enter in a checklist leaves an empty item for the next entry.
    const addsEmptyItem = own.is === 'absent' && itemIn(result)?.['text'] === '';
    const isNoNews = sameCell(own, result) || addsEmptyItem;
    return state === 'suggestion' && isNoNews ? undefined : { decision, state, own, result };
  }
}
