<script lang="ts">
  /** Merge progress, shortcut hints and the Save button. */
  import { ArrowDown, Check, Sparkles, Undo2 } from '@lucide/svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { getMerge } from './merge.svelte.ts';
  import MergePreview from './MergePreview.svelte';
  import { columnByDot, type Column } from './model/siblings.ts';
  import { bothOf } from './model/keep-both.ts';
  import { isEditable } from './model/resolution.ts';
  import { t } from './messages.ts';
  import { modifierKey } from '../../ui/keyboard/modifier-key.ts';

  interface Props {
    onLeave: () => void;
    /** Focuses the next open decision. */
    onQuestion: () => void;
  }
  let { onLeave, onQuestion }: Props = $props();
  const merge = getMerge();

  const decisions = $derived(merge.model?.decisions ?? []);
  const safe = $derived(decisions.filter(({ verdict }) => verdict.state === 'auto'));
  const overruled = $derived(safe.some((decision) => merge.choiceOf(decision) !== undefined));
  const focused = $derived(decisions.find(({ id }) => id === merge.focused));
  const offersBoth = $derived(focused !== undefined && (focused.kind === 'whole' || bothOf(focused) !== undefined));
  const done = $derived(decisions.length - merge.openCount);
  const words = $derived(
    decisions.length === 0
      ? t('allAlike')
      : merge.openCount === 0
        ? t('allDecided')
        : t('openOfTotal', { count: merge.openCount, total: decisions.length }),
  );
  const plan = $derived(merge.outcome?.ready === true ? merge.outcome.plan : null);
  const hasPreview = $derived(
    merge.model?.kind !== 'binary' && merge.onlyEdit === undefined && (plan === null || plan.do === 'put'),
  );

  function keepsTitle([first]: readonly Column[]): string {
    const column = columnByDot(merge.model?.columns ?? [], first?.authors[0].dot ?? '');
    return t('versionKeepsTitle', { name: merge.names[column + 1] ?? '' });
  }
</script>

{#if plan?.do === 'delete'}
  <p class="small-print" role="status">{t('previewDelete')}</p>
{:else if plan?.do === 'split'}
  <p class="small-print" role="status">
    {keepsTitle(plan.columns)}
    {t('othersGetTitles', { count: plan.columns.length - 1 })}
  </p>
{/if}
<footer class="inline">
  <Progress label={t('decided')} done={decisions.length === 0 ? 1 : done} of={decisions.length} />
  <span class="words" role="status" data-testid="merge-progress">
    {words}{#if safe.length > 0}<span class="settled">
        , {t('autoMergedCount', { count: safe.length })}
      </span>{/if}
  </span>
  <span class="keys fine-print" aria-hidden="true">
    <span>
      <Kbd keys={['1']} />–<Kbd keys={[String(Math.max(2, merge.model?.columns.length ?? 2))]} />
      {t('keyTake')}
    </span>
    {#if merge.onlyEdit === undefined}
      {#if merge.model?.base !== undefined}<span><Kbd keys={['0']} /> {t('keyBefore')}</span>{/if}
      {#if offersBoth}<span><Kbd keys={['b']} /> {t('keyBoth')}</span>{/if}
      {#if focused !== undefined && isEditable(focused)}<span><Kbd keys={['e']} /> {t('keyEdit')}</span>{/if}{/if}
  </span>
  <span class="space"></span>
  {#if hasPreview}<MergePreview />{/if}
  {#if overruled}
    <Button variant="ghost" data-testid="merge-apply-safe" onclick={() => merge.resetToAutomatic()}>
      <Sparkles aria-hidden="true" /><span class="label">{t('resetAllToAuto')}</span>
    </Button>
  {/if}
  <Button
    variant="ghost"
    data-testid="merge-undo"
    title={t('undoTitle')}
    disabled={merge.resolution.past.length === 0}
    onclick={() => merge.undoChoice()}
  >
    <Undo2 aria-hidden="true" /><span class="label">{t('undo')}</span>
  </Button>
  {#if merge.openCount > 0}
    <Button
      variant="ghost"
      data-testid="merge-question"
      title={t('nextQuestionTitle')}
      disabled={merge.phase !== 'merging'}
      onclick={onQuestion}
    >
      <ArrowDown aria-hidden="true" /><span class="label">{t('nextQuestion')}</span>
    </Button>
  {/if}
  <Button variant="ghost" data-testid="merge-leave" title={t('laterTitle')} onclick={onLeave}>
    {t('later')}
  </Button>
  <Button
    variant="primary"
    data-testid="merge-save"
    title={t('saveTitle', { mod: modifierKey() })}
    disabled={!merge.canSave}
    busy={merge.phase === 'saving'}
    onclick={() => merge.save()}
  >
    <Check aria-hidden="true" />{t('save')}
  </Button>
</footer>

<style>
  p {
    padding: var(--space-2) var(--space-5);
    background: var(--bg-sunken);
  }
  footer {
    gap: var(--space-2) var(--space-3);
    padding: var(--space-2) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  footer > :global(progress) {
    flex: none;
    width: 5rem;
    height: 0.375rem;
  }
  .words {
    font-size: var(--size-s);
  }
  /* Limited to one line: hints that do not fit wrap out of view instead of being cut off. */
  .keys {
    display: flex;
    flex: 1000 1 0;
    flex-wrap: wrap;
    gap: var(--space-3);
    height: 1.25rem;
    min-width: 0;
    overflow: hidden;
    white-space: nowrap;
  }
  /* The first item of a line never wraps, so an empty item precedes the hints. */
  .keys::before {
    content: '';
    height: 100%;
    margin-right: calc(-1 * var(--space-3));
  }
  .space {
    flex: 1;
  }
  @media (max-width: 76rem) {
    .keys {
      display: none;
    }
  }
  /* Narrow windows keep the number of open decisions; buttons with an icon hide their label. */
  @media (max-width: 52rem) {
    footer {
      padding: var(--space-2) var(--space-4);
    }
    .settled,
    .label {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  /* On phones the status goes above the buttons. */
  @media (max-width: 38rem) {
    footer {
      flex-wrap: wrap;
      justify-content: flex-end;
      column-gap: var(--space-1);
    }
    .words {
      flex: 1 1 calc(100% - 7rem);
      padding-left: var(--space-2);
    }
  }
</style>
