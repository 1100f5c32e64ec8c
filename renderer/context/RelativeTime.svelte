<script lang="ts">
  import { getApp } from './app.svelte.ts';
  import { exactTime, relativeTime } from '../ui/time.ts';

  interface Props {
    /** ISO 8601. */
    at: string;
  }
  let { at }: Props = $props();
  const app = getApp();
  /** Its words take longer to make than all else in a row, and are read by whoever points at it. */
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
