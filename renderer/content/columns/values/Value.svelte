<script lang="ts">
  /**
   * Shows a column's value. It has no state and no controls, so a grid can reuse it for another row, and a button or a
   * link can contain it. It wraps if its parent does.
   */
  import { visibleText } from '../../../../main/shared/visible.ts';
  import ChoiceValue from './ChoiceValue.svelte';
  import FileValue from './FileValue.svelte';
  import LinkValue from './LinkValue.svelte';
  import MarkedValue from './MarkedValue.svelte';
  import PersonValue from './PersonValue.svelte';
  import TickValue from './TickValue.svelte';
  import type { ValueView } from './value-view.ts';

  let { view }: { view: ValueView } = $props();
</script>

{#if view.shape === 'text' || view.shape === 'count'}
  {visibleText(view.text)}
{:else if view.shape === 'chips'}
  {#each view.chips as chip, at (at)}<ChoiceValue {chip} />{/each}
{:else if view.shape === 'link'}
  <LinkValue title={view.text} />
{:else if view.shape === 'person'}
  <PersonValue name={view.text} />
{:else if view.shape === 'people'}
  {#each view.names as name, at (at)}
    <span class="person"><PersonValue {name} /></span>
  {/each}
{:else if view.shape === 'tick'}
  <TickValue isTicked={view.isTicked} /><span class="word">{view.text}</span>
{:else if view.shape === 'files'}
  {#each view.files as file, at (at)}<FileValue {file} />{/each}
{:else if view.shape === 'marked'}
  <MarkedValue text={view.text} reason={view.reason} />
{:else}
  <span class="loading">{view.text}</span>
{/if}

<style>
  .word {
    margin-left: var(--space-1);
  }
  .person {
    display: inline-block;
    max-width: 100%;
  }
  .person:not(:last-child) {
    margin-right: var(--space-2);
  }
  /* Paper has no avatars between the names. */
  @media print {
    .person:not(:last-child) {
      margin-right: 0.25em;
      &::after {
        content: ',';
      }
    }
  }
  .loading {
    color: var(--text-muted);
  }
</style>
