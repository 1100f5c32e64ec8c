<script lang="ts">
  /** Shows the choices or the person of a value. A choice takes its colour from its place in the column's list. */
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import Avatar from '../../../ui/Avatar.svelte';
  import { entriesOf } from './options.ts';

  interface Props {
    spec: ColumnSpec;
    value: unknown;
  }
  let { spec, value }: Props = $props();

  const COLOURS = 8;
  const texts = $derived(entriesOf(value).map((entry) => (typeof entry === 'string' ? entry : JSON.stringify(entry))));

  function tintOf(choice: string): string | undefined {
    const place = spec.choices?.indexOf(choice) ?? -1;
    return place < 0 ? undefined : `var(--member-${(place % COLOURS) + 1})`;
  }
</script>

<span class="chips">
  {#each texts as text, index (index)}
    {#if spec.kind === 'person'}
      <span class="person">
        <Avatar name={text} size="small" /><span class="truncate" data-testid="chip">{visible(text)}</span>
      </span>
    {:else}
      {@const tint = tintOf(text)}
      <span class={['chip truncate', { unlisted: tint === undefined }]} style:--tint={tint} data-testid="chip">
        {visible(text)}
      </span>
    {/if}
  {/each}
</span>

<style>
  .chips {
    display: inline-flex;
    flex-wrap: var(--chips-wrap, nowrap);
    gap: var(--space-1);
    min-width: 0;
    max-width: 100%;
    vertical-align: middle;
  }
  /* The text keeps the page's colour, so its contrast does not depend on the tint. */
  .chip {
    padding: 0 var(--space-2);
    border: 1px solid transparent;
    border-radius: var(--radius-round);
    background: color-mix(in oklab, var(--tint) 20%, var(--surface));
    color: var(--text);
    font-size: var(--size-s);
  }
  .unlisted {
    border: 1px dashed var(--line-strong);
    background: none;
  }
  .person {
    display: inline-flex;
    align-items: center;
    gap: 0.375rem;
    min-width: 0;
  }
</style>
