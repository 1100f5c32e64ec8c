<script lang="ts">
  /** News that must not be missed: a newer version, a restored draft, a failure. */
  import Banner from '../../ui/Banner.svelte';
  import Button from '../../ui/Button.svelte';
  import { UsersRound } from '@lucide/svelte';
  import { writersWords } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { getMerge } from './conflicts.svelte.ts';
  import { getMergingNow } from './merging.svelte.ts';

  const app = getApp();
  const mergingNow = getMergingNow();
  const merge = getMerge();
  const others = $derived(mergingNow.by(merge.name));
  const resolved = $derived(merge.newer !== null && merge.newer.siblings.length < 2);
</script>

{#if merge.error !== null && merge.phase !== 'failed'}
  <Banner tone="danger" testid="merge-error">{merge.error} Nothing was lost; your choices are kept as a draft.</Banner>
{/if}
{#if others.length > 0 && merge.phase === 'merging'}
  <Banner tone="info" testid="merge-others">
    {#snippet icon()}<UsersRound />{/snippet}
    {writersWords(others.map((member) => app.writerOf(member)))}
    {others.length === 1 ? 'is' : 'are'} merging this too. If both of you save, and not alike, both results stay for somebody
    to merge.
  </Banner>
{/if}
{#if merge.newer !== null && merge.phase === 'merging' && !merge.newerKept}
  <Banner tone="conflict" testid="merge-newer">
    {#if resolved}
      Somebody else resolved this while you were merging. If you save anyway, theirs stays beside yours.
    {:else}
      Somebody else changed this while you were merging. If you save anyway, their version waits here to be merged.
    {/if}
    {#snippet actions()}
      <Button data-testid="merge-load-newer" onclick={() => merge.loadNewer()}>Load it</Button>
      <Button variant="ghost" data-testid="merge-keep-newer" onclick={() => (merge.newerKept = true)}>
        Go on, keep it
      </Button>
    {/snippet}
  </Banner>
{/if}
{#if merge.draftRestored && merge.phase === 'merging'}
  <Banner tone="info" testid="merge-draft">
    {#if merge.draftLost > 0}
      Your draft was kept. The versions changed since, so {merge.draftLost} of your answers {merge.draftLost === 1
        ? 'is'
        : 'are'} asked again.
    {:else}
      Your draft of this merge was kept; it goes on where you stopped.
    {/if}
    {#snippet actions()}
      {#if merge.touched}<Button data-testid="merge-start-over" onclick={() => merge.startOver()}>
          Start over
        </Button>{/if}
      <Button variant="ghost" onclick={() => (merge.draftRestored = false)}>Fine</Button>
    {/snippet}
  </Banner>
{/if}
