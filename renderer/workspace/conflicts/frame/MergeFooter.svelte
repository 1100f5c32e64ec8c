<script lang="ts">
  /** The progress of a merge, and its Save button. */
  import { ArrowDown, Undo2 } from '@lucide/svelte';
  import { on } from 'svelte/events';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { modifierKey } from '../../../ui/keyboard/modifier-key.ts';
  import { getCombine } from '../documents/combine.svelte.ts';
  import CombineActions from '../documents/CombineActions.svelte';
  import CombineButton from '../documents/CombineButton.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import { t } from '../messages.ts';
  import { columnByDot, type Column } from '../model/siblings.ts';
  import MergePreview from './MergePreview.svelte';

  interface Props {
    onLeave: () => void;
    /** Focuses the next open question. */
    onQuestion: () => void;
  }
  let { onLeave, onQuestion }: Props = $props();
  const merge = getMerge();
  const combine = getCombine();

  const { questions, resolved, automatic } = $derived(merge.counts);
  /** Automatic fields have a line of their own, but automatic passages are spread over the text. */
  const showsAutomatic = $derived(
    automatic > 0 && merge.automatic.some(({ decisions }) => decisions[0].kind === 'text'),
  );
  const plan = $derived(merge.outcome?.ready === true && !merge.isCombining ? merge.outcome.plan : null);
  const hasPreview = $derived(
    merge.model?.kind !== 'binary' && merge.onlyEdit === undefined && (plan === null || plan.do === 'put'),
  );

  function keepsTitle([first]: readonly Column[]): string {
    const column = columnByDot(merge.model?.columns ?? [], first?.authors[0].dot ?? '');
    return t('versionKeepsTitle', { name: merge.names[column + 1] ?? '' });
  }

  /** A text field shrinks when it loses the focus, which would move a button away between the press and the click. */
  function focusOnClick(footer: HTMLElement): () => void {
    const buttonOf = ({ target }: Event): HTMLElement | null =>
      target instanceof Element ? target.closest('button') : null;
    const stops = [
      on(footer, 'mousedown', (event) => buttonOf(event) && event.preventDefault()),
      on(footer, 'click', (event) => buttonOf(event)?.focus(), { capture: true }),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }
</script>

{#if plan?.do === 'delete'}
  <p class="small-print" role="status">{t('previewDelete', { subject: merge.subject })}</p>
{:else if plan?.do === 'split'}
  <p class="small-print" role="status">
    {keepsTitle(plan.columns)}
    {t('othersGetTitles', { count: plan.columns.length - 1 })}
  </p>
{/if}
<footer {@attach focusOnClick}>
  <div class="progress">
    <span role="status" data-testid="merge-progress">
      {plan === null
        ? (combine.progress ?? t('resolvedOfTotal', { count: resolved, total: questions }))
        : t('allDecided')}{#if showsAutomatic}
        <span class="small-print">, {t('autoMergedCount', { count: automatic })}</span>
      {/if}
    </span>
    {#if plan === null && questions > 1}
      <IconButton label={t('nextQuestionTitle')} data-testid="merge-question" onclick={onQuestion}>
        <ArrowDown aria-hidden="true" />
      </IconButton>
    {/if}
  </div>
  <div>
    {#if merge.isCombining}
      <CombineActions />
    {:else}
      <IconButton
        label={t('undoTitle')}
        data-testid="merge-undo"
        disabled={merge.resolution.past.length === 0}
        onclick={() => merge.undoChoice()}
      >
        <Undo2 aria-hidden="true" />
      </IconButton>
      {#if hasPreview}<MergePreview />{/if}
      <Button variant="ghost" data-testid="merge-leave" title={t('laterTitle')} onclick={onLeave}>{t('later')}</Button>
      {#if combine.starts[0] !== undefined}<CombineButton version={combine.starts[0]} />{/if}
      {#if combine.starts.length === 0 || merge.touched}
        <Button
          variant="primary"
          data-testid="merge-save"
          title={t('saveTitle', { mod: modifierKey() })}
          disabled={!merge.canSave}
          busy={merge.phase === 'saving'}
          onclick={() => merge.save()}
        >
          {t('save')}
        </Button>
      {/if}
    {/if}
  </div>
</footer>

<style>
  p {
    padding: var(--space-2) var(--gutter);
  }
  footer,
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: 0 var(--space-1);
  }
  footer {
    padding: var(--space-2) var(--gutter);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  .progress {
    flex: 1 1 4rem;
    flex-wrap: nowrap;
    justify-content: flex-start;
    font-size: var(--size-s);
  }
  @media (width > 52rem) {
    footer {
      margin: 0 var(--gutter) var(--space-4);
      padding-inline: var(--space-4) var(--space-2);
      border: 1px solid var(--line);
      border-radius: var(--radius-l);
      box-shadow: var(--shadow-s);
    }
  }
  /* On a phone, the status and the buttons share one line. */
  @media (max-width: 37.4375rem) {
    footer,
    div {
      column-gap: 0;
    }
    .progress {
      font-size: var(--size-xs);
    }
    .progress > :global(button),
    .progress .small-print {
      display: none;
    }
  }
</style>
