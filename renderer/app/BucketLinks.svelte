<script lang="ts">
  import { Folder } from '@lucide/svelte';
  import { getApp } from '../context/app.svelte.ts';
  import { dropInto } from '../workspace/folders/dragging.ts';
  import { folderActions } from '../workspace/folders/folder-actions.ts';
  import { hrefOf } from '../context/router.svelte.ts';
  import KeyMenu, { type MenuItem } from '../workspace/folders/KeyMenu.svelte';
  import NavLink from './NavLink.svelte';
  import { t } from './messages.ts';
  import { visibleFolder } from '../client/folder-names.ts';

  const app = getApp();
  let list = $state<HTMLElement>();
  const open = $derived.by(() => {
    const { route } = app.router;
    if (route.screen === 'trash') return route.bucket;
    return route.screen === 'keys' ? (route.bucket ?? app.buckets?.[0]) : undefined;
  });

  /** The folder whose context menu is open. */
  let picked = $state('');
  const menu = $derived.by((): readonly MenuItem[] => {
    const bucket = picked;
    const begin: MenuItem = {
      id: 'new-note',
      needs: 'editor',
      label: t('newNote'),
      key: 'n',
      run: () => app.overlays.showNewKey(bucket),
    };
    return app.isPhone ? [begin] : [begin, ...folderActions(app, bucket)];
  });

  function pick(target: Element): boolean {
    const index = [...(list?.children ?? [])].findIndex((item) => item.contains(target));
    picked = app.buckets?.[index] ?? '';
    return picked !== '';
  }
</script>

<KeyMenu items={menu} onPick={pick}>
  <ul bind:this={list} class="buckets" data-testid="buckets">
    {#each app.buckets ?? [] as bucket (bucket)}
      <NavLink
        href={hrefOf({ screen: 'keys', bucket })}
        label={visibleFolder(bucket)}
        current={bucket === open}
        quiet
        testid="bucket"
        data-drop-bucket={bucket}
        {@attach dropInto(app.moves, { bucket, key: '' })}
      >
        {#snippet icon()}<Folder />{/snippet}
      </NavLink>
    {:else}
      {#if app.buckets !== null}<li class="none">{t('noFolders')}</li>{/if}
    {/each}
  </ul>
</KeyMenu>

<style>
  .buckets {
    min-height: 0;
    margin: 0 calc(-1 * var(--space-1));
    padding: 0 var(--space-1);
    overflow-y: auto;
  }
  .none {
    padding: 0 var(--space-2);
    color: var(--text-faint);
    font-size: var(--size-s);
  }
</style>
