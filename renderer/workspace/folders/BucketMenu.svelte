<script lang="ts">
  /** Actions for a whole folder. */
  import { DropdownMenu } from 'bits-ui';
  import { getApp } from '../../context/app.svelte.ts';
  import { folderActions } from '../menus/folder-actions.ts';
  import MenuItems from '../menus/MenuItems.svelte';
  import { loadLocal } from '../../status/local/lazy.svelte.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import MenuContent from '../../ui/MenuContent.svelte';
  import MenuTrigger from '../../ui/MenuTrigger.svelte';

  interface Props {
    bucket: string;
  }
  let { bucket }: Props = $props();
  const app = getApp();

  $effect(() => {
    const whole = { bucket, key: '', isFolder: true };
    const detail = visibleFolder(bucket);
    const remove = (): void => app.moves.askFor('deletion', [whole]);
    return app.actions.offer([
      {
        id: 'rename-folder',
        needs: 'editor',
        label: t('commandRenameFolder'),
        detail,
        run: () => app.moves.openDialog(whole),
      },
      { id: 'open-mirror', label: t('mirrorFolder'), detail, run: () => app.overlays.showMirror(bucket) },
      { id: 'delete-folder', needs: 'editor', label: t('commandDeleteFolder'), detail, run: remove },
    ]);
  });
</script>

{#if !app.isPhone}
  <DropdownMenu.Root onOpenChange={() => loadLocal(app)}>
    <MenuTrigger label={t('folderMenu')} data-testid="bucket-menu" />
    <MenuContent data-testid="bucket-menu-items">
      <MenuItems items={folderActions(app, bucket)} testidOf={(id) => (id === 'keep-local' ? 'keep-bucket' : id)} />
    </MenuContent>
  </DropdownMenu.Root>
{/if}

<style>
  :global(.menu-trigger) {
    display: inline-grid;
    flex: none;
    place-items: center;
    width: var(--control-height);
    height: var(--control-height);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text-muted);
    cursor: pointer;
  }
  :global(.menu-trigger:hover),
  :global(.menu-trigger[data-state='open']) {
    background: var(--surface-hover);
    color: var(--text);
  }
  :global(.menu) {
    z-index: 30;
    min-width: 14rem;
    max-height: var(--bits-floating-available-height);
    overflow-y: auto;
    padding: var(--space-1);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface-raised);
    box-shadow: var(--shadow-l);
  }
  :global(.menu:focus-visible) {
    box-shadow: var(--shadow-l);
  }
  :global(.menu-item) {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    min-height: var(--control-height);
    padding: 0 var(--space-3);
    border-radius: var(--radius-m);
    outline: none;
    cursor: pointer;
  }
  :global(.menu-item[data-highlighted]) {
    background: var(--surface-selected);
    box-shadow: none;
  }
  :global(.menu-item svg) {
    color: var(--text-muted);
  }
  :global(.menu-line) {
    height: 1px;
    margin: var(--space-1) 0;
    background: var(--line);
  }
</style>
