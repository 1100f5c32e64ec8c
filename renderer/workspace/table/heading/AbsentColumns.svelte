<script lang="ts">
  /** Lists the hidden and deleted columns, each with a button that shows it again. */
  import { tick } from 'svelte';
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { getColumnCommands } from './column-commands.svelte.ts';
  import KindIcon from './KindIcon.svelte';
  import { t } from './messages.ts';

  interface Props {
    onRestored: () => void;
  }
  let { onRestored }: Props = $props();

  const commands = getColumnCommands();
  let list = $state<HTMLElement>();

  async function restore(spec: ColumnSpec): Promise<void> {
    void commands.restore(spec);
    onRestored();
    await tick();
    // The focused button has left with its column.
    list?.querySelector('button')?.focus();
  }
</script>

<ul bind:this={list}>
  {#each commands.absent as spec (spec.field)}
    {const column = $derived(visible(spec.label))}
    <li class="inline-s">
      <KindIcon kind={spec.kind} size={14} />
      <span class="label">{column}</span>
      <span class="state small-print">{t(spec.deleted === true ? 'isDeleted' : 'isHidden')}</span>
      <Button aria-label={t('showColumn', { column })} data-testid="restore-column" onclick={() => void restore(spec)}>
        {t('show')}
      </Button>
    </li>
  {/each}
</ul>

<style>
  li {
    padding: var(--space-1) 0;
  }
  li > :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  .label {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .state {
    margin-right: auto;
  }
</style>
