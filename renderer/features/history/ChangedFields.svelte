<script lang="ts">
  /** Lists the fields that one save changed, with their old and new values. */
  import { valueWords } from './change-words.ts';
  import type { RecordSave } from './record-saves.ts';
  import { visible, visibleText } from '../../../main/shared/visible.ts';

  interface Props {
    save: RecordSave;
  }
  let { save }: Props = $props();

  const SHOWN_MAX = 6;
  const more = $derived(save.fields.length + save.cut - SHOWN_MAX);
</script>

<ul data-testid="history-save">
  {#if save.isOfMany}<li class="more">Up to then:</li>{/if}
  {#each save.fields.slice(0, SHOWN_MAX) as { path, before, after }, index (index)}
    <li>
      <span class="name">{path === '' ? 'All of it' : visible(path)}</span>
      {#if after === undefined}
        <span>removed, was <del>{visibleText(valueWords(before))}</del></span>
      {:else if before === undefined}
        <span>new: <ins>{visibleText(valueWords(after))}</ins></span>
      {:else}
        <span><del>{visibleText(valueWords(before))}</del> → <ins>{visibleText(valueWords(after))}</ins></span>
      {/if}
    </li>
  {/each}
  {#if more > 0}<li class="more">and {more.toLocaleString()} more</li>{/if}
</ul>

<style>
  ul {
    display: grid;
    grid-column: 2;
    gap: 2px;
    padding-top: var(--space-1);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  .name {
    margin-right: var(--space-1);
    font-weight: var(--weight-medium);
  }
  del,
  ins {
    text-decoration: none;
  }
  del,
  .more {
    color: var(--text-muted);
  }
</style>
