<script lang="ts">
  /** Replaces the footer after saving: the outcome, Undo, and a link to the merged record. */
  import { ArrowUpRight, CircleCheck, Undo2 } from '@lucide/svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import Kbd from '../../../ui/keyboard/Kbd.svelte';
  import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { hrefOf } from '../../../context/router.svelte.ts';
  import { t } from '../messages.ts';
  import { isTourMerge } from '../tour.ts';

  interface Props {
    /** The number of other conflicts. */
    waiting: number;
    onNext: () => void;
    onLeave: () => void;
  }
  let { waiting, onNext, onLeave }: Props = $props();
  const merge = getMerge();
  const saved = $derived(merge.saved);
  let bar = $state<HTMLElement>();

  /** The focused control was removed by the save. Focus the primary button, so that Enter continues. */
  $effect(() => bar?.querySelector<HTMLElement>('button.primary')?.focus({ preventScroll: true }));
</script>

<div class="saved inline" role="status" bind:this={bar} data-testid="merge-saved">
  <CircleCheck aria-hidden="true" />
  <p>
    <strong>{t(saved?.hereOnly === true ? 'savedLocally' : 'saved')}</strong>
    {#if saved?.hereOnly === true}{t('othersGetItLater')}{/if}
    {#if saved !== null && saved.others > 0}{t('newVersionWaits')}{/if}
    {#if saved !== null && saved.newKeys.length > 0}
      {t('keptAsWell', { names: saved.newKeys.map(({ key }) => visibleTitle(key)).join(', ') })}
    {/if}
  </p>
  <Button data-testid="merge-undo-save" busy={merge.phase === 'undoing'} onclick={() => merge.undoSave()}>
    <Undo2 aria-hidden="true" />{t('undo')}
    <Kbd keys={['u']} />
  </Button>
  {#if saved !== null && saved.value !== null}
    <a href={hrefOf({ screen: 'keys', ...merge.name })} data-testid="merge-open">
      <ArrowUpRight size={16} aria-hidden="true" />{t('openMerged')}
    </a>
  {/if}
  {#if saved !== null && saved.others > 0}
    <Button variant="primary" data-testid="merge-again" onclick={() => void merge.load()}>{t('mergeAgain')}</Button>
  {:else if isTourMerge(merge.name)}
    <Button variant="primary" onclick={onNext}>{t('backToTour')} <Kbd keys={['n']} /></Button>
  {:else if waiting > 0}
    <Button variant="primary" data-testid="merge-go-next" onclick={onNext}>{t('next')} <Kbd keys={['n']} /></Button>
  {:else}
    <Button variant="primary" data-testid="merge-go-inbox" onclick={onLeave}>{t('backToList')}</Button>
  {/if}
</div>

<style>
  .saved {
    flex-wrap: wrap;
    padding: var(--space-3) var(--gutter);
    background: var(--ok-soft);
  }
  .saved > :global(svg) {
    flex: none;
    color: var(--ok);
  }
  p {
    flex: 1 1 6rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  a {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    min-height: var(--control-height);
    font-weight: var(--weight-medium);
  }
  @media (width > 52rem) {
    .saved {
      margin: 0 var(--gutter) var(--space-4);
      padding: var(--space-2) var(--space-2) var(--space-2) var(--space-4);
      border-radius: var(--radius-l);
    }
  }
</style>
