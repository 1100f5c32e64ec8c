<script lang="ts">
  /** The actions for the chosen entries of a list. */
  import { CheckCheck, CopyPlus, FolderInput, Trash2, X } from '@lucide/svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import type { ListCommands } from './list-commands.svelte.ts';
  import type { ListSelection } from './list-selection.svelte.ts';
  import { t as menuText } from '../menus/messages.ts';
  import { t } from './messages.ts';

  interface Props {
    selection: ListSelection;
    commands: ListCommands;
  }
  let { selection, commands }: Props = $props();

  const app = getApp();
  const count = $derived(selection.entries.length);
</script>

<div role="group" aria-label={t('selection')} data-testid="selection-bar">
  <p role="status">{t('chosenCount', { count })}</p>
  <IconButton label={t('chooseAll')} data-testid="chosen-all" onclick={() => void selection.chooseAll()}>
    <CheckCheck />
  </IconButton>
  {#if !app.isReader}
    <IconButton
      label={menuText('menuMoveMany')}
      disabled={count === 0}
      data-testid="chosen-move"
      onclick={() => commands.move()}
    >
      <FolderInput />
    </IconButton>
    <IconButton
      label={menuText('menuDuplicate')}
      disabled={!commands.areOnlyNotes}
      data-testid="chosen-duplicate"
      onclick={() => void commands.duplicate()}
    >
      <CopyPlus />
    </IconButton>
    <IconButton
      label={t('menuDelete')}
      disabled={count === 0}
      data-testid="chosen-delete"
      onclick={() => commands.delete()}
    >
      <Trash2 />
    </IconButton>
  {/if}
  <IconButton label={t('chooseNone')} data-testid="chosen-clear" onclick={() => selection.clear()}><X /></IconButton>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
    padding: var(--space-2) var(--space-3) var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  p {
    flex: 1;
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
</style>
