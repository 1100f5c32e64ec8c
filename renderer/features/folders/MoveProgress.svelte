<script lang="ts">
  /** The progress of a large move. It sits below the screen's content, so the user can keep working. */
  import Button from '../../ui/Button.svelte';
  import Progress from '../../ui/Progress.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { t } from './messages.ts';

  const { moves } = getApp();
</script>

{#if moves.progress !== null && moves.progress.of > 1}
  {@const { done, of } = moves.progress}
  <section aria-label={t('moving')} data-testid="move-progress">
    <p role="status">
      {done < of ? t('moveProgress', { done, total: of }) : t('relinking')}
    </p>
    <div><Progress label={t('moved')} {done} {of} /></div>
    {#if done < of}<Button onclick={() => moves.stop()}>{t('stop')}</Button>{/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-3);
    min-height: calc(var(--control-height) + 2 * var(--space-2));
    padding: 0 var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  p {
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  div {
    flex: 1;
  }
</style>
