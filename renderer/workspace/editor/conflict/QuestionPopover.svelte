<script lang="ts">
  /** The question of one mark, with the cards and the keys of the merge screen. */
  import { ChevronDown, ChevronUp, X } from '@lucide/svelte';
  import { Popover } from 'bits-ui';
  import { tick, untrack } from 'svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { undoCommandOf } from '../../../ui/keyboard/undo-command.ts';
  import { focusPlace, isSaveShortcut, mergeKeys, nextOpen, type MergeNavigation } from '../../conflicts/merge-keys.ts';
  import { getMerge } from '../../conflicts/merge.svelte.ts';
  import { t as mergeText } from '../../conflicts/messages.ts';
  import CauseQuestion from '../../conflicts/passages/CauseQuestion.svelte';
  import PassageQuestion from '../../conflicts/passages/PassageQuestion.svelte';
  import KeepOrDelete from '../../conflicts/questions/KeepOrDelete.svelte';
  import FieldQuestion from '../../conflicts/rows/FieldQuestion.svelte';
  import type { NoteConflict } from './note-conflict.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    conflict: NoteConflict;
    /** A new object for each request to show a mark. */
    opened: { readonly id: string; readonly takesFocus: boolean };
    /** The rectangle to stand beside. */
    anchorOf: (id: string) => DOMRect;
    onGo: (id: string) => void;
    onSave: () => void;
    onClose: (returnsFocus: boolean) => void;
  }
  let { conflict, opened, anchorOf, onGo, onSave, onClose }: Props = $props();
  const merge = getMerge();

  let root = $state<HTMLElement | null>(null);
  const question = $derived(merge.questionOf(opened.id));
  const ids = $derived([...conflict.marks.keys()]);
  const title = $derived(t(question?.isAutomatic === true ? 'suggestion' : 'conflict'));
  const hasOtherOpen = $derived(merge.questions.some((one) => one !== question && merge.isOpen(one)));
  // Positioning measures once more after the popover has closed.
  let anchorId = '';
  const anchor = { getBoundingClientRect: () => anchorOf(anchorId) };

  $effect.pre(() => {
    anchorId = opened.id;
  });
  $effect(() => {
    const [{ takesFocus }, element] = [opened, root];
    const id = untrack(() => question?.id);
    merge.focused = id ?? null;
    if (takesFocus && element !== null && id !== undefined) void tick().then(() => focusPlace(element, id));
  });

  function step(by: 1 | -1): void {
    const id = ids.at((ids.indexOf(opened.id) + by) % ids.length);
    if (id !== undefined) onGo(id);
  }

  const moves: MergeNavigation = {
    root: () => root ?? undefined,
    leave: () => onClose(true),
    next: step,
    focus: (id) => onGo(id),
    focusSave: () => void tick().then(() => root?.querySelector<HTMLElement>('[data-testid="merge-save"]')?.focus()),
    isCovered: () => false,
  };
  const onMergeKey = mergeKeys(merge, moves);

  function onkeydown(event: KeyboardEvent): void {
    if (event.defaultPrevented) return;
    if (isSaveShortcut(event)) onSave();
    else if (undoCommandOf(event) === 'undo') merge.undoChoice();
    else if (event.key === 'Escape') onClose(true);
    else return onMergeKey(event);
    event.preventDefault();
  }

  /** A press on another mark opens that one. */
  function onInteractOutside(event: Event): void {
    if (event.target instanceof Element && event.target.closest('[data-mark], [data-mark-button]') !== null)
      event.preventDefault();
  }
</script>

<Popover.Root bind:open={() => true, (next) => !next && onClose(false)}>
  <Popover.Content
    bind:ref={root}
    class="popover question-popover"
    role="dialog"
    aria-label={title}
    customAnchor={anchor}
    align="start"
    sideOffset={6}
    collisionPadding={8}
    strategy="fixed"
    updatePositionStrategy="always"
    trapFocus={false}
    onOpenAutoFocus={(event) => event.preventDefault()}
    onCloseAutoFocus={(event) => event.preventDefault()}
    {onInteractOutside}
    {onkeydown}
    data-testid="conflict-popover"
  >
    <div class="head">
      <strong>{title}</strong>
      {#if ids.length > 1}
        <span class="small-print">{t('position', { number: ids.indexOf(opened.id) + 1, count: ids.length })}</span>
        <IconButton label={t('previous')} onclick={() => step(-1)}><ChevronUp aria-hidden="true" /></IconButton>
        <IconButton label={t('next')} onclick={() => step(1)}><ChevronDown aria-hidden="true" /></IconButton>
      {/if}
      <IconButton label={t('close')} onclick={() => onClose(true)}><X aria-hidden="true" /></IconButton>
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a reader's cards take no focus, and must scroll by keyboard) -->
    <div
      class="question one-column"
      role="group"
      aria-label={title}
      tabindex={merge.phase === 'viewing' ? 0 : undefined}
    >
      {#if question !== undefined && merge.model !== null}
        {const { kind, cause } = $derived(question.decisions[0])}
        {#key question.id}
          {#if kind === 'existence'}
            <KeepOrDelete model={merge.model} {question} />
          {:else if kind !== 'text'}
            <FieldQuestion {question} />
          {:else if cause === undefined}
            <PassageQuestion {question} />
          {:else}
            <CauseQuestion {question} />
          {/if}
        {/key}
      {/if}
    </div>
    {#if merge.phase !== 'viewing'}
      <div class="foot">
        <span class="small-print" role="status">
          {#if conflict.deletes}
            {mergeText('previewDelete', { subject: merge.subject })}
          {:else if conflict.marks.get(opened.id)?.state === 'suggestion'}
            {t('suggestionHint')}
          {:else}
            {t('conflictsLeft', { count: merge.openCount })}
          {/if}
        </span>
        {#if hasOtherOpen && !conflict.deletes}
          <Button onclick={() => nextOpen(merge, moves)}>{t('nextConflict')}</Button>
        {:else}
          <Button
            variant="primary"
            data-testid="merge-save"
            disabled={!merge.canSave}
            busy={merge.phase === 'saving'}
            onclick={onSave}
          >
            {conflict.deletes ? mergeText('save') : t('merge')}
          </Button>
        {/if}
      </div>
    {/if}
  </Popover.Content>
</Popover.Root>

<style>
  :global(.popover.question-popover) {
    display: flex;
    flex-direction: column;
    width: min(38rem, calc(100vw - 1rem));
    max-height: clamp(14rem, var(--bits-popover-content-available-height, 100vh), 36rem);
    padding: 0;
  }
  .head,
  .foot {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-1);
    padding: var(--space-2) var(--space-2) 0 var(--space-4);
  }
  .head strong,
  .foot span {
    flex: 1;
  }
  .question {
    position: relative;
    container: merge / inline-size;
    gap: var(--space-3);
    padding: var(--space-1) var(--space-4) var(--space-2);
    overflow: auto;
  }
  .foot {
    gap: var(--space-3);
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
  }
</style>
