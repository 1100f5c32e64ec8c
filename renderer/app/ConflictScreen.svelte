<script lang="ts">
  /** The screen of a key with several versions. A reader compares them, and everybody else merges them. */
  import { getApp } from '../context/app.svelte.ts';
  import MergeView from '../workspace/conflicts/MergeView.svelte';
  import VersionsView from '../workspace/conflicts/VersionsView.svelte';
  import ThreadView from '../workspace/editor/comments/ThreadView.svelte';

  interface Props {
    bucket: string;
    key: string;
  }
  let { bucket, key }: Props = $props();

  const app = getApp();
  let thread = $state<ThreadView>();
</script>

{#snippet comments(onHidden?: () => void)}
  <ThreadView bind:this={thread} entry={{ bucket, key }} isDocked={false} {onHidden} />
{/snippet}

{#if app.isReader}
  <VersionsView {bucket} {key} {comments} />
{:else}
  <MergeView {bucket} {key} {comments} onAsk={(mentions) => void thread?.suggest(mentions)} />
{/if}
