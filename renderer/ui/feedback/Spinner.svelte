<script lang="ts">
  /** A spinner that shows the elapsed time after one second. */
  import { onDestroy } from 'svelte';
  import { t } from '../messages.ts';
  import { pausableInterval } from '../pause.ts';

  interface Props {
    /** The accessible name. Without it the spinner is hidden from screen readers. */
    label?: string;
  }
  let { label }: Props = $props();

  const SECOND_MS = 1_000;
  let seconds = $state(0);
  onDestroy(pausableInterval(() => (seconds += 1), SECOND_MS));
</script>

<span
  class="spinner"
  role={label === undefined ? undefined : 'status'}
  aria-label={label}
  aria-hidden={label === undefined}
></span>
{#if seconds > 0}
  <span class="seconds" aria-hidden="true" data-testid="seconds">
    {t('seconds', { count: seconds })}
  </span>
{/if}

<style>
  .spinner {
    display: inline-block;
    flex: none;
    width: 0.875rem;
    height: 0.875rem;
    border: 2px solid color-mix(in oklab, currentcolor 25%, transparent);
    border-top-color: currentcolor;
    border-radius: 50%;
    animation: turn 0.8s linear infinite;
  }
  .seconds {
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  @keyframes turn {
    to {
      rotate: 1turn;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .spinner {
      animation-duration: 3s;
    }
  }
</style>
