<script lang="ts">
  /** Lists the fields that one save changed, with their old and new values. */
  import type { Json } from '../../../main/shared/merge/json-value.ts';
  import { getFieldLabels } from '../../content/columns/field-labels.ts';
  import { formatValue } from './describe-change.ts';
  import type { RecordSave } from './record-saves.ts';
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';

  interface Props {
    save: RecordSave;
  }
  let { save }: Props = $props();

  const SHOWN_MAX = 6;
  const more = $derived(save.fields.length + save.cut - SHOWN_MAX);
  const labels = getFieldLabels();
  const textOf = (value: Json | undefined): string =>
    visibleText(formatValue(typeof value === 'string' ? labels.value(value) : value));
</script>

<ul data-testid="history-save">
  {#if save.isOfMany}<li class="more">{t('upToThen')}</li>{/if}
  {#each save.fields.slice(0, SHOWN_MAX) as { path, before, after }, index (index)}
    <li>
      <span class="name">{path === '' ? t('allOfIt') : visible(labels.path(path))}</span>
      {#if after === undefined}
        <span>
          <Message parts={t.rich('fieldRemoved')}>
            {#snippet value()}<del>{textOf(before)}</del>{/snippet}
          </Message>
        </span>
      {:else if before === undefined}
        <span>
          <Message parts={t.rich('fieldAdded')}>
            {#snippet value()}<ins>{textOf(after)}</ins>{/snippet}
          </Message>
        </span>
      {:else}
        <span><del>{textOf(before)}</del> → <ins>{textOf(after)}</ins></span>
      {/if}
    </li>
  {/each}
  {#if more > 0}<li class="more">{t('andMore', { count: more })}</li>{/if}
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
