<script lang="ts">
  /** Shows the tree in the sidebar, or in a drawer if the sidebar is compact. Offers the favourites to the palette. */
  import type { KeyName } from '../../../main/contract/index.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { movableTitleOf } from '../../context/movable.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { SCREENS } from '../../context/screens.ts';
  import Drawer from '../../ui/dialogs/Drawer.svelte';
  import { getFavourites } from '../../workspace/menus/favourites.svelte.ts';
  import { getFolderTables } from '../folder-tables.svelte.ts';
  import { liveRowTitles } from '../row-titles.svelte.ts';
  import { t } from './messages.ts';
  import { FolderTreeState } from './tree.svelte.ts';
  import TreeView from './TreeView.svelte';

  interface Props {
    isCompact: boolean;
    isDrawerOpen: boolean;
    onClose: () => void;
  }
  let { isCompact, isDrawerOpen, onClose }: Props = $props();

  const app = getApp();
  const favourites = getFavourites();
  const tables = getFolderTables();
  tables.watch();
  const rowTitles = liveRowTitles(app, tables, () => favourites.all);
  const favouriteTitle = (name: KeyName): string => rowTitles(name) ?? visibleTitle(movableTitleOf(name));
  const tree = new FolderTreeState(app, tables, favourites, favouriteTitle);

  // This component loads late, so the drawer may be open before the effect first runs.
  let isMounted = false;
  /** The drawer gives way to the screen or dialog that a row's menu opens. */
  $effect(() => {
    void [isCompact, app.router.route, app.overlays.open, app.overlays.restore, app.moves.dialog];
    if (isMounted) onClose();
    isMounted = true;
  });
  $effect(() =>
    app.actions.offer(
      favourites.all.map((name) => ({
        id: `favourite:${hrefOf({ screen: 'keys', ...name })}`,
        label: favouriteTitle(name),
        detail: t('favourites'),
        run: () => app.router.go({ screen: 'keys', ...name }),
      })),
    ),
  );
</script>

{#if !isCompact}
  <div class="pane-column docked"><TreeView {tree} /></div>
{:else if isDrawerOpen}
  <Drawer title={SCREENS.keys.label()} description={t('tree')} width="sidebar" testid="tree-drawer" {onClose}>
    <div class="pane-column padded"><TreeView {tree} onOpened={onClose} /></div>
  </Drawer>
{/if}

<style>
  .docked {
    flex: 1;
    min-height: 4rem;
  }
  .padded {
    padding: var(--space-2);
  }
</style>
