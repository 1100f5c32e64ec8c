<script lang="ts">
  /** Links to the changes that are only on this computer. */
  import type { UnsyncedChange } from '../../../main/contract/device/closing.ts';
  import { keyId } from '../../../main/shared/same-key.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import { itemPlace } from '../../client/key-place.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { getFolderTables } from '../folder-tables.svelte.ts';
  import { fetchRowTitles, withKeyTitles } from '../row-titles.svelte.ts';
  import { t } from './messages.ts';

  const { close }: { close: () => void } = $props();
  const app = getApp();
  const tables = getFolderTables();
  const query = liveQuery(app, async () => {
    const { changes, count } = await app.client.unsyncedChanges({});
    const titleOf = withKeyTitles(tables, await fetchRowTitles(app.client, tables, changes));
    const links = changes.map((change) => [change.kind + keyId(change), linkOf(change, titleOf(change))] as const);
    return { links: new Map(links), more: count - changes.length };
  });
  // The figure above the list comes with the status.
  $effect(() => void (app.status && query.refresh()));

  function linkOf({ kind, bucket, key }: UnsyncedChange, rowTitle: string | undefined) {
    if (kind === 'folder') {
      const place = t('changePlace', { kind: tables.isTable(bucket) ? 'table' : kind, folder: '' });
      return { title: visibleFolder(bucket), place, href: hrefOf({ screen: 'keys', bucket }) };
    }
    const { title, folder } = itemPlace({ bucket, key }, rowTitle);
    const href = hrefOf(kind === 'deletion' ? { screen: 'trash', bucket } : { screen: 'keys', bucket, key });
    return { title, place: t('changePlace', { kind, folder }), href };
  }
</script>

<ErrorText error={query.error} />
{#if query.value !== null && query.value.links.size > 0}
  <ul data-testid="unsynced-changes">
    {#each query.value.links as [id, { title, place, href }] (id)}
      <li>
        <a class="inset-focus" {href} onclick={close}>
          <bdi class="truncate" {title}>{title}</bdi>
          <span class="fine-print truncate">{place}</span>
        </a>
      </li>
    {/each}
  </ul>
  {#if query.value.more > 0}<p class="fine-print">{t('moreChanges', { count: query.value.more })}</p>{/if}
{/if}

<style>
  ul {
    max-height: 18.75rem;
    margin: var(--space-2) calc(-1 * var(--space-2)) 0;
    overflow-y: auto;
  }
  a {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
    min-height: 1.5rem;
    padding-inline: var(--space-2);
    border-radius: var(--radius-m);
    font-weight: var(--weight-medium);
    text-decoration: none;
  }
  a:hover {
    background: var(--surface-hover);
  }
  span {
    flex: none;
    max-width: 50%;
    font-weight: normal;
  }
</style>
