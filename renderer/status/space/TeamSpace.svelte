<script lang="ts">
  /** The team's files by folder, and the largest ones. */
  import type { SpaceReport } from '../../../main/contract/index.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { keyId } from '../../../main/shared/same-key.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    report: SpaceReport;
    onEmpty: () => void;
  }
  let { report, onEmpty }: Props = $props();

  const app = getApp();

  const id = $props.id();
  const items = $derived(report.folders.reduce((sum, { trashItems }) => sum + trashItems, 0));
  const bytes = $derived(report.folders.reduce((sum, { trash }) => sum + trash, 0));
</script>

<section class="stack one-column" aria-labelledby="{id}-folders" data-testid="team-space">
  <h2 id="{id}-folders">{t('teamFiles')}</h2>
  <p class="hint">{t('teamFilesHint')}</p>
  {#if report.maybeStale}<p class="stale">{t('maybeStale')}</p>{/if}
  {#if report.folders.length === 0}
    <p>{t('noFiles')}</p>
  {:else}
    <table aria-labelledby="{id}-folders">
      <thead>
        <tr>
          <th scope="col">{t('folder')}</th>
          <th scope="col">{t('current')}</th>
          <th scope="col">{t('earlier')}</th>
          <th scope="col">{t('inTrash')}</th>
        </tr>
      </thead>
      <tbody>
        {#each report.folders as { bucket, current, earlier, trash, trashItems } (bucket)}
          <tr data-testid="space-folder">
            <th scope="row"><a href={hrefOf({ screen: 'keys', bucket })}>{visibleFolder(bucket)}</a></th>
            <td>{formatSize(current)}</td>
            <td>{formatSize(earlier)}</td>
            <td>
              {#if trashItems === 0}
                {formatSize(trash)}
              {:else}
                <a href={hrefOf({ screen: 'trash', bucket })}>
                  {formatSize(trash)}
                </a>
              {/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  <div class="trash inline">
    <p data-testid="space-trash">{t('trashTotal', { count: items, size: formatSize(bytes) })}</p>
    {#if !app.isReader}
      <Button disabled={items === 0} data-testid="empty-trash" onclick={onEmpty}>{t('emptyTrash')}</Button>
    {/if}
  </div>
</section>

{#if report.largest.length > 0}
  <section class="stack one-column" aria-labelledby="{id}-largest">
    <h2 id="{id}-largest">{t('largest')}</h2>
    <table aria-labelledby="{id}-largest">
      <thead>
        <tr>
          <th scope="col">{t('file')}</th>
          <th scope="col">{t('size')}</th>
        </tr>
      </thead>
      <tbody>
        {#each report.largest as { bucket, key, bytes: size } (keyId({ bucket, key }))}
          <tr data-testid="space-file">
            <th scope="row">
              <a href={hrefOf({ screen: 'keys', bucket, key })}>{visibleTitle(key)}</a>
              <span class="hint">{visibleFolder(bucket)}</span>
            </th>
            <td>{formatSize(size)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
{/if}

<style>
  .hint,
  thead {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .stale {
    color: var(--warn);
    font-size: var(--size-s);
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: var(--space-2) 0 var(--space-2) var(--space-3);
    border-bottom: 1px solid var(--line);
    font-weight: 400;
    text-align: end;
  }
  th:first-child {
    padding-inline-start: 0;
    overflow-wrap: anywhere;
    text-align: start;
  }
  th .hint {
    display: block;
  }
  td {
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .trash {
    flex-wrap: wrap;
    justify-content: space-between;
  }
</style>
