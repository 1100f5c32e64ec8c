<script lang="ts">
  /** The screen of a key with several versions. A reader compares them, and everybody else merges them. */
  import { getApp } from '../../context/app.svelte.ts';
  import MergeView from './MergeView.svelte';
  import VersionsView from './VersionsView.svelte';

  interface Props {
    bucket: string;
    key: string;
  }
  let { bucket, key }: Props = $props();

  const app = getApp();
</script>

{#if app.isReader}<VersionsView {bucket} {key} />{:else}<MergeView {bucket} {key} />{/if}
