<script lang="ts">
  /** The items of one version of a checklist, read-only. */
  import { rowsById } from '../../../../main/shared/merge/array-rows.ts';
  import { isObject, member, type Json } from '../../../../main/shared/merge/json-value.ts';
  import ItemValue from './ItemValue.svelte';
  import { t } from './messages.ts';

  interface Props {
    checklist: Json | undefined;
    /** An earlier version. Words that differ from it are highlighted. */
    against: Json | undefined;
  }
  let { checklist, against }: Props = $props();

  const itemsOf = (value: Json | undefined) => rowsById((isObject(value) ? member(value, 'items') : value) ?? null);
  const before = $derived(itemsOf(against));
</script>

<ul class="one-column">
  {#each itemsOf(checklist) ?? [] as [id, item] (id)}
    <li><ItemValue {item} against={before?.get(id)} members={Object.keys(item)} /></li>
  {:else}
    <li class="small-print">{t('noItems')}</li>
  {/each}
</ul>

<style>
  ul {
    gap: var(--space-1);
  }
  ul:not(:last-child) {
    margin-bottom: var(--space-3);
  }
</style>
