<script lang="ts">
  /** A comment's text as text nodes. Mentions show each person's current name. */
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import LinkedText from '../../ui/LinkedText.svelte';
  import { splitMentions } from '../../../main/shared/people/mentions.ts';

  interface Props {
    text: string;
    mentions: readonly string[];
    /** Web addresses become links. An excerpt inside a link or a button must have none. */
    hasLinks?: boolean;
  }
  let { text, mentions, hasLinks = false }: Props = $props();
  const app = getApp();
</script>

{#each splitMentions(text, mentions) as part, at (at)}
  {#if part.name === undefined}
    {#if hasLinks}<LinkedText text={part.text} />{:else}{visibleText(part.text)}{/if}
  {:else}
    <b>@{visible(app.people.resolve(part.name))}</b>
  {/if}
{/each}

<style>
  b {
    color: var(--accent);
    font-weight: var(--weight-medium);
  }
</style>
