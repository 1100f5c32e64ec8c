<script lang="ts">
  import { getApp } from './app.svelte.ts';
  import { exactTime, relativeTime } from '../ui/format/time.ts';

  interface Props {
    /** An ISO 8601 timestamp. */
    at: string;
  }
  let { at }: Props = $props();
  const app = getApp();
  /** The tooltip is slower to format than the rest of a row, so it is created on hover. */
  let isPointedAt = $state(false);
</script>

<time datetime={at} title={isPointedAt ? exactTime(at) : undefined} onpointerover={() => (isPointedAt = true)}>
  {relativeTime(Date.parse(at), app.clock.nowMs)}
</time>

<style>
  time {
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
</style>
