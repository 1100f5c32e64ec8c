<script lang="ts">
  /** The tables that this device last wrote in, and the pages that it last opened. */
  import { Table2 } from '@lucide/svelte';
  import type { ActivityEntry } from '../../../main/contract/index.ts';
  import { recordKindOf } from '../../../main/shared/content-type.ts';
  import { isSameKey, keyId } from '../../../main/shared/same-key.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { isChange } from '../../client/client.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import { keyLocationText } from '../../client/key-place.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { movableTitleOf } from '../../context/movable.ts';
  import { existingPages } from '../../context/recent-pages.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import KindIcon from '../../workspace/folders/KindIcon.svelte';
  import { fetchRecordKinds } from '../../workspace/folders/record-kinds.ts';
  import { getFolderTables } from '../folder-tables.svelte.ts';
  import { t } from '../messages.ts';
  import { liveRowTitles } from '../row-titles.svelte.ts';

  let { entries }: { entries: readonly ActivityEntry[] } = $props();

  const CARDS_MAX = 8;
  const TABLES_MAX = 3;

  const app = getApp();
  const folderTables = getFolderTables();
  const visited = app.recent.of(app.status?.team?.teamId ?? '').slice(0, 2 * CARDS_MAX);
  let watched = visited;
  const pages = liveQuery(
    app,
    async () => {
      const existing = await existingPages(app.client, visited);
      watched = [...visited, ...existing];
      const kinds = await fetchRecordKinds(app.client, existing);
      return existing.map((page, index) => ({ ...page, kind: kinds[index] ?? recordKindOf(page.contentType) }));
    },
    { when: (event) => isChange(event) && watched.some((page) => isSameKey(page, event)), throttleMs: 1_000 },
  );
  const rowTitles = liveRowTitles(app, folderTables, () => pages.value ?? visited);
  const tables = $derived(
    [...new Set(entries.flatMap(ownBucketOf))]
      .filter((bucket) => app.buckets?.includes(bucket) === true && folderTables.isTable(bucket))
      .slice(0, TABLES_MAX),
  );

  function ownBucketOf(entry: ActivityEntry): readonly string[] {
    const self = app.status?.memberId;
    if (entry.kind === 'columns') return entry.member === self ? [entry.folder] : [];
    return 'by' in entry && entry.by === self && entry.byItself !== true && entry.expired !== true
      ? [entry.bucket]
      : [];
  }
</script>

{#if (pages.value?.length ?? 0) + tables.length > 0}
  <section class="stack one-column" aria-labelledby="recent-work">
    <h2 id="recent-work">{t('recentWork')}</h2>
    <ul>
      {#each pages.value?.slice(0, CARDS_MAX - tables.length) ?? [] as { bucket, key, kind } (keyId({ bucket, key }))}
        <li>
          <a class="outlined" href={hrefOf({ screen: 'keys', bucket, key })} data-testid="recent">
            <KindIcon thing={kind} />
            <strong class="truncate">
              {rowTitles({ bucket, key }) ?? visibleTitle(movableTitleOf({ bucket, key }))}
            </strong>
            <span class="fine-print truncate">{keyLocationText({ bucket, key })}</span>
          </a>
        </li>
      {/each}
      {#each tables as bucket (bucket)}
        <li>
          <a class="outlined" href={hrefOf({ screen: 'keys', bucket })} data-testid="recent">
            <Table2 size={16} aria-hidden="true" />
            <strong class="truncate">{visibleFolder(bucket)}</strong>
            <span class="fine-print truncate">{t('tableGroup')}</span>
          </a>
        </li>
      {/each}
    </ul>
  </section>
{:else if app.isPhone && pages.value !== null}
  <!-- A phone's Home has no other section. -->
  <p class="small-print">{t('noRecentWorkHint')}</p>
{/if}

<style>
  h2 {
    font-size: var(--size-l);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(max(10rem, 22%), 1fr));
    gap: var(--space-2);
  }
  a {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 0 var(--space-2);
    padding: var(--space-3);
    color: var(--text-muted);
    text-decoration: none;
  }
  a:hover {
    background: var(--surface-hover);
  }
  strong {
    color: var(--text);
    font-weight: var(--weight-medium);
  }
  span {
    grid-column: 2;
  }
</style>
