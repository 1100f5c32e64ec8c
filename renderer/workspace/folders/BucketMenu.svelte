<script lang="ts">
  /** Actions for a whole table or folder. */
  import { DropdownMenu } from 'bits-ui';
  import { getApp } from '../../context/app.svelte.ts';
  import { getFavourites } from '../menus/favourites.svelte.ts';
  import { folderActions } from '../menus/folder-actions.ts';
  import MenuItems from '../menus/MenuItems.svelte';
  import { loadLocal } from '../../status/local/lazy.svelte.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import MenuContent from '../../ui/MenuContent.svelte';
  import MenuTrigger from '../../ui/MenuTrigger.svelte';

  interface Props {
    bucket: string;
    isTable?: boolean;
  }
  let { bucket, isTable = false }: Props = $props();
  const app = getApp();
  const favourites = getFavourites();
  const kind = $derived(isTable ? 'table' : 'folder');
  const items = $derived(folderActions(app, favourites, bucket, isTable));

  $effect(() => {
    // The palette has the other items already. Its labels name the table, because an open row has the same actions.
    const labels: Readonly<Record<string, string>> = {
      'rename-folder': t('commandRenameFolder', { kind }),
      'duplicate-table': t('commandDuplicateTable'),
      'favourite-table': t(favourites.has({ bucket, key: '' }) ? 'commandUnstarTable' : 'commandStarTable'),
      'copy-table-link': t('commandCopyTableLink'),
      'delete-folder': t('commandDeleteFolder', { kind }),
    };
    return app.actions.offerGroup(visibleFolder(bucket), [
      { id: 'open-mirror', label: t('mirrorFolder'), run: () => app.overlays.showMirror(bucket) },
      ...items.map((item) => ({ ...item, label: labels[item.id] ?? '' })).filter(({ label }) => label !== ''),
    ]);
  });

  /** Prints when the table offers it, which is after its open row has closed. */
  $effect(() => {
    const { overlays, router, actions } = app;
    if (overlays.tableToPrint !== bucket || 'key' in router.route) return;
    const print = actions.available.find(({ id }) => id === 'print');
    if (print === undefined) return;
    overlays.tableToPrint = null;
    print.run();
  });
</script>

{#if !app.isPhone}
  <DropdownMenu.Root onOpenChange={() => loadLocal(app)}>
    <MenuTrigger label={t('folderMenu', { kind })} data-testid="bucket-menu" />
    <MenuContent data-testid="bucket-menu-items">
      <MenuItems {items} testidOf={(id) => (id === 'keep-local' ? 'keep-bucket' : id)} />
    </MenuContent>
  </DropdownMenu.Root>
{/if}
