<script lang="ts">
  /** Counts the rows for which a calendar's day has no room. */
  import { formatDay } from './days.ts';
  import { t } from './messages.ts';

  let { day, count, onMore }: { day: string; count: number; onMore: (day: string) => void } = $props();
</script>

{#if count > 0}
  <button
    class="quiet-button truncate"
    type="button"
    aria-label={t('moreOn', { count, day: formatDay(day, { dateStyle: 'long' }) })}
    data-testid="calendar-more"
    onclick={() => onMore(day)}
  >
    {t('more', { count })}
  </button>
{/if}

<style>
  button {
    position: absolute;
    inset: auto 2px 2px;
    height: 1.5rem;
    padding: 0 var(--space-2);
    font-size: var(--size-s);
    text-align: left;
  }
</style>
