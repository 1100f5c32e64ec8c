<script lang="ts">
  /** Names the folders that an answer leaves out because their search is off. */
  import type { Unindexed } from '../../main/contract/index.ts';
  import { unindexedText } from '../client/folder-names.ts';
  import { getApp } from './app.svelte.ts';

  let { answer }: { answer: Unindexed | null } = $props();
  const app = getApp();
  const text = $derived(unindexedText(answer?.unindexed, app.buckets));
</script>

{#if text !== ''}<p class="small-print" role="status" data-testid="unindexed">{text}</p>{/if}
