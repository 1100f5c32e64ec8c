<script lang="ts">
  /** A comment's text as text nodes. Mentions show each person's current name. */
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { splitMentions } from '../../../main/shared/people/mentions.ts';

  let { text, mentions }: { text: string; mentions: readonly string[] } = $props();
  const app = getApp();
</script>

{#each splitMentions(text, mentions) as part, at (at)}
  {#if part.name === undefined}{visibleText(part.text)}{:else}<b>@{visible(app.people.resolve(part.name))}</b>{/if}
{/each}

<style>
  b {
    color: var(--accent);
    font-weight: var(--weight-medium);
  }
</style>
