<script lang="ts">
  /** Counts the rows for which a calendar's day has no room. */
  import { formatDay } from './days.ts';
  import { t } from './messages.ts';

  let { day, count, onMore }: { day: string; count: number; onMore: (day: string) => void } = $props();
</script>

{#if count > 0}
  <button
    class="quiet-button"
    type="button"
    aria-label={t('moreOn', { count, day: formatDay(day, { dateStyle: 'long' }) })}
    data-testid="calendar-more"
    onclick={() => onMore(day)}
  >
    <span class="long">{t('more', { count })}</span><span class="short">+{t('number', { count })}</span>
  </button>
{/if}

<style>
  button {
    position: absolute;
    bottom: 2px;
    left: 2px;
    width: calc(100% - 4px);
    height: 1.5rem;
    padding: 0 var(--space-1);
    font-size: var(--size-s);
    text-align: left;
    white-space: nowrap;
    container-type: inline-size;
  }
  @container (width < 5.5rem) {
    .long {
      display: none;
    }
  }
  @container (width >= 5.5rem) {
    .short {
      display: none;
    }
  }
</style>
