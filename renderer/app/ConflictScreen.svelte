<script lang="ts">
  /** The screen of a key with several versions. A reader compares them, and everybody else merges them. */
  import { keyId } from '../../main/shared/same-key.ts';
  import { getApp } from '../context/app.svelte.ts';
  import MergeView from '../workspace/conflicts/MergeView.svelte';
  import VersionsView from '../workspace/conflicts/VersionsView.svelte';
  import ThreadView from '../workspace/editor/comments/ThreadView.svelte';
  import { provideConflictQueue } from './conflict-queue.svelte.ts';

  interface Props {
    bucket: string;
    key: string;
  }
  let { bucket, key }: Props = $props();

  const app = getApp();
  provideConflictQueue(app);
  let thread = $state<ThreadView>();
</script>

{#snippet comments(onHidden?: () => void)}
  <ThreadView bind:this={thread} entry={{ bucket, key }} isDocked={false} {onHidden} />
{/snippet}

<!-- The queue outlives each view, so that Previous and Next keep their order. -->
{#key keyId({ bucket, key })}
  {#if app.isReader}
    <VersionsView {bucket} {key} {comments} />
  {:else}
    <MergeView {bucket} {key} {comments} onAsk={(mentions) => void thread?.suggest(mentions)} />
  {/if}
{/key}
