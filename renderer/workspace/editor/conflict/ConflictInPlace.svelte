<script lang="ts">
  /** Shows the conflict of a note or a checklist in its text, and merges it there. */
  import { getAllContexts, mount, onDestroy, unmount, untrack, type Snippet } from 'svelte';
  import { provideFieldLabels } from '../../../content/columns/field-labels.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { focusFirstOf } from '../../../ui/keyboard/focus.ts';
  import MergeNotices from '../../conflicts/frame/MergeNotices.svelte';
  import { getMergePresence } from '../../conflicts/merge-presence.svelte.ts';
  import { setMerge } from '../../conflicts/merge.svelte.ts';
  import { t as mergeText } from '../../conflicts/messages.ts';
  import { setNoteName } from '../../conflicts/passages/note-context.ts';
  import type { Entry } from '../entry/entry.svelte.ts';
  import ConflictMark from './ConflictMark.svelte';
  import type { ConflictMarkup, MarkParts } from './markup.ts';
  import { NoteConflict } from './note-conflict.svelte.ts';
  import QuestionPopover from './QuestionPopover.svelte';
  import { TextMarks } from './text-marks.ts';
  import { t } from './messages.ts';

  interface Props {
    entry: Entry;
    /** The conflict's banner, which takes a summary and a button. */
    banner: Snippet<[progress?: Snippet | undefined, button?: Snippet | undefined]>;
  }
  let { entry, banner }: Props = $props();

  const app = getApp();
  const mergingNow = getMergePresence();
  const conflict = untrack(() => new NoteConflict(app, entry));
  const { merge } = conflict;
  setMerge(merge);
  setNoteName(merge.name);
  provideFieldLabels(app);
  const context = getAllContexts();

  let opened = $state.raw<{ readonly id: string; readonly takesFocus: boolean } | null>(null);
  /** The element that had the focus before the question. */
  let opener: Element | null = null;
  let bannerButton = $state<HTMLElement>();
  let isClosed = false;
  let isSaving = false;
  const isOpen = $derived(opened !== null && conflict.marks.has(opened.id));
  /** The text does not show a chosen deletion, so only its question saves it. */
  const isMergeable = $derived(merge.phase !== 'viewing' && merge.openCount === 0 && !conflict.deletes);

  const text = new TextMarks({
    draw,
    open,
    close() {
      const wasOpen = isOpen;
      opened = null;
      return wasOpen;
    },
  });
  const markup: ConflictMarkup = {
    extension: text.extension,
    marksBelow: (items) => conflict.marksBelow(items),
    draw: (parts) => (target) => draw(target, parts),
  };

  $effect(() => {
    entry.conflictMarkup = markup;
  });
  $effect(() => {
    if (entry.versions !== null && !conflict.isBusy) untrack(() => void conflict.follow());
  });
  $effect(() => text.show(conflict.text));
  $effect(() => {
    if (!isOpen) opened = null;
  });
  $effect(() => (isOpen && !app.isReader ? mergingNow.announce(merge.name) : undefined));
  onDestroy(() => {
    isClosed = true;
    merge.close();
    text.show({ text: '', marks: [] });
  });

  /** Each choice is a step of the window, so that Ctrl+Z in the text reverts choices and typing in their order. */
  let choiceCount = 0;
  $effect(() => {
    const count = merge.resolution.past.length;
    if (count > choiceCount && untrack(() => isOpen))
      untrack(() =>
        app.undo.push({
          label: t('choice', { title: entry.title }),
          isLive: () => !isClosed && merge.phase === 'merging' && merge.resolution.past.length >= count,
          undo: () => Promise.resolve(merge.undoChoice()),
        }),
      );
    choiceCount = count;
  });

  function draw(target: Element, parts: MarkParts): () => void {
    const props = { ...parts, conflict, onOpen: () => open(parts.id, true) };
    const mark = untrack(() => mount(ConflictMark, { target, context, props }));
    return () => void unmount(mark);
  }

  function open(id: string, takesFocus: boolean): void {
    // The cards show saved versions.
    entry.autosaveNow();
    if (document.activeElement?.closest('[role="dialog"]') === null) opener = document.activeElement;
    opened = { id, takesFocus };
  }

  function go(id: string): void {
    if (id !== opened?.id) {
      text.reveal(id);
      buttonOf(id)?.closest('li')?.scrollIntoView({ block: 'nearest' });
    }
    open(id, true);
  }

  /** Opens the first open question, or else the first mark. */
  function review(): void {
    const id = merge.questions.find((question) => merge.isOpen(question))?.id ?? conflict.marks.keys().next().value;
    if (id !== undefined) go(id);
  }

  function close(returnsFocus: boolean): void {
    opened = null;
    if (!returnsFocus) return;
    if (opener instanceof HTMLElement && opener.isConnected && opener.closest('.cm-content') === null) opener.focus();
    else focusText();
  }

  function focusText(): void {
    if (!text.focus()) focusFirstOf('[data-open-page]');
  }

  async function save(): Promise<void> {
    if (!merge.canSave || isSaving) return;
    isSaving = true;
    if (!(await conflict.save().finally(() => (isSaving = false)))) {
      notify('info', t('changedMeanwhile'));
      review();
    } else if (merge.saved !== null && !isClosed) focusText();
  }

  function buttonOf(id: string): HTMLElement | null {
    return document.querySelector(`[data-mark-button="${CSS.escape(id)}"]`);
  }

  /** A mark's table row, or the line of its button. A question that has no place in the text stands below the banner. */
  function anchorOf(id: string): DOMRect {
    const row = [...document.querySelectorAll(`[data-mark-row="${CSS.escape(id)}"]`)].at(-1);
    const button = buttonOf(id);
    const [inner, outer] =
      (row ?? button) === null
        ? [bannerButton?.closest('[role="status"]'), bannerButton]
        : [row ?? button, row ?? button?.closest('.cm-line, div.cm-conflict-part, li')];
    const { y = 0, height } = inner?.getBoundingClientRect() ?? {};
    const { x, width } = outer?.getBoundingClientRect() ?? {};
    return new DOMRect(x, Math.min(Math.max(0, y), innerHeight), width, height);
  }

  function summary(): string {
    if (conflict.deletes) return mergeText('previewDelete', { subject: merge.subject });
    const [{ openCount }, { suggestionCount }] = [merge, conflict];
    return [
      app.isReader ? openCount > 0 && t('conflicts', { count: openCount }) : t('conflictsLeft', { count: openCount }),
      suggestionCount > 0 && t('suggestions', { count: suggestionCount }),
    ]
      .filter(Boolean)
      .join(' · ');
  }
</script>

{#snippet progress()}
  <!-- A teammate's typing can change the counts every few seconds. -->
  <span aria-live="off" data-testid="conflict-progress">{summary()}</span>
{/snippet}

{#snippet button()}
  <button
    bind:this={bannerButton}
    type="button"
    aria-haspopup={isMergeable ? undefined : 'dialog'}
    data-mark-button=""
    data-testid="review-conflict"
    onclick={() => (isMergeable ? void save() : review())}
  >
    {t(isMergeable ? 'merge' : 'review')}
  </button>
{/snippet}

{@render banner(
  conflict.isShown ? progress : undefined,
  conflict.isShown && (isMergeable || conflict.marks.size > 0) ? button : undefined,
)}
{#if opened !== null && isOpen}
  <QuestionPopover {conflict} {opened} {anchorOf} onGo={go} onSave={() => void save()} onClose={close} />
{/if}
<MergeNotices />

<style>
  span {
    display: inline-block;
  }
</style>
