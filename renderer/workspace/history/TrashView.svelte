<script lang="ts">
  /** The Trash screen. It lists deleted records, and undeletes them or deletes them for good. */
  import { ArrowLeft, Trash2, TriangleAlert } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import type { TrashScope } from '../../../main/contract/index.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import type { Route } from '../../context/screens.ts';
  import { isForScreen } from '../../context/shortcuts.ts';
  import AbsentDevices from '../../status/space/AbsentDevices.svelte';
  import EmptyingBanner from '../../status/space/EmptyingBanner.svelte';
  import EmptyTrashDialog from '../../status/space/EmptyTrashDialog.svelte';
  import { t as tSpace } from '../../status/space/messages.ts';
  import { TeamTrash, type DeletedRow } from './team-trash.svelte.ts';
  import { historyPorts } from './ports.ts';
  import HistoryDrawer from './HistoryDrawer.svelte';
  import TrashRows from './TrashRows.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';
  import { visibleFolder } from '../../client/folder-names.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';

  interface Props {
    /** `undefined` for all folders. */
    bucket: string | undefined;
  }
  let { bucket }: Props = $props();

  const app = getApp();
  const trash = untrack(() => new TeamTrash(historyPorts(app), bucket === undefined ? app.allBuckets : [bucket]));
  onDestroy(() => trash.close());
  // A folder's Trash includes those of the folders that moved into it. The team's includes folders on offline devices.
  liveQuery(app, async () => (await app.client.trashBuckets(bucket === undefined ? {} : { bucket })).buckets, {
    when: ({ type }) => type === 'members',
    onValue: (buckets) => trash.include(buckets),
  });
  /** The row whose history drawer is open. */
  let looking = $state.raw<DeletedRow | null>(null);
  /** The part of the Trash that the confirmation dialog is about. */
  let emptying = $state.raw<TrashScope | null>(null);
  const emptyRow = ({ version, ...row }: DeletedRow): void =>
    void (emptying = { bucket: row.bucket, key: row.key, ...(version !== undefined && { version }) });
  const emptyShown = (): void => void (emptying = bucket === undefined ? {} : { bucket });
  const back = $derived<Route>(bucket === undefined ? { screen: 'keys' } : { screen: 'keys', bucket });

  function onkeydown(event: KeyboardEvent): void {
    if (!isForScreen(app, event)) return;
    if (act(event)) event.preventDefault();
  }

  /** Returns true if the key press was handled. */
  function act(event: KeyboardEvent): boolean {
    const elsewhere = event.target instanceof Element && event.target.closest('button, a') !== null;
    const row = trash.rows[trash.selected];
    const key = shortcutKey(event);
    if (key === 'j' || key === 'ArrowDown') trash.select(trash.selected + 1);
    else if (key === 'k' || key === 'ArrowUp') trash.select(trash.selected - 1);
    else if (key === 'r' && !app.isReader && row !== undefined) void trash.undelete(row);
    else if (key === 'Enter' && row !== undefined && !elsewhere) looking = row;
    else if (key === 'd' || key === 'Escape') app.router.go(back);
    else return false;
    return true;
  }

  const chosen = $derived(trash.rows[trash.selected]);
  $effect(() =>
    app.actions.offer([
      {
        id: 'restore-deleted',
        needs: 'editor',
        label: t('undeleteSelected'),
        detail: t('trash'),
        can: () => chosen !== undefined,
        run: () => void (chosen !== undefined && trash.undelete(chosen)),
      },
      {
        id: 'deleted-history',
        label: t('historyOfSelected'),
        detail: t('trash'),
        can: () => chosen !== undefined,
        run: () => (looking = chosen ?? null),
      },
      {
        id: 'delete-for-good',
        needs: 'editor',
        label: tSpace('deleteSelected'),
        detail: t('trash'),
        can: () => chosen !== undefined,
        run: () => chosen !== undefined && emptyRow(chosen),
      },
      {
        id: 'empty-trash',
        needs: 'editor',
        label: tSpace('emptyTrash'),
        detail: t('trash'),
        can: () => canEmpty,
        run: emptyShown,
      },
    ]),
  );

  const folders = $derived([...new Set([...app.allBuckets, ...(bucket === undefined ? [] : [bucket])])]);
  const count = $derived(trash.rows.length);
  const canEmpty = $derived(count > 0 || trash.hasMore);
</script>

<svelte:window {onkeydown} />

<div class="trash" data-testid="trash">
  <header>
    {#if bucket !== undefined}
      <a
        href={hrefOf(back)}
        aria-label={t('backToFolder', { folder: visibleFolder(bucket) })}
        title={t('backShortcut')}
        data-testid="trash-back"
      >
        <ArrowLeft size={16} aria-hidden="true" />
      </a>
    {/if}
    <div class="words">
      <h1 class="screen-title truncate">{t('trash')}</h1>
      <p>{t('trashIntro')}</p>
    </div>
    {#if app.allBuckets.length > 1 || bucket !== undefined}
      <label>
        <span class="visually-hidden">{t('folder')}</span>
        <select
          value={bucket ?? ''}
          onchange={({ currentTarget: { value } }) =>
            app.router.go(value === '' ? { screen: 'trash' } : { screen: 'trash', bucket: value })
          }
          data-testid="trash-folder"
        >
          <option value="">{t('allFolders')}</option>
          {#each folders as folder (folder)}<option value={folder}>{visibleFolder(folder)}</option>{/each}
        </select>
      </label>
    {/if}
    {#if count > 0 && !app.isReader}
      <p class="keys">
        <Message parts={t.rich('trashKeys')}>
          {#snippet move()}<Kbd keys={['j']} /> <Kbd keys={['k']} />{/snippet}
          {#snippet undelete()}<Kbd keys={['r']} />{/snippet}
          {#snippet open()}<Kbd keys={['Enter']} />{/snippet}
        </Message>
      </p>
    {/if}
    {#if !app.isReader}
      <Button disabled={!canEmpty} data-testid="empty-trash" onclick={emptyShown}>{tSpace('emptyTrash')}</Button>
    {/if}
  </header>
  <AbsentDevices />
  <EmptyingBanner />
  {#if count > 0}
    <TrashRows {trash} showsFolder={bucket === undefined} onLook={(row) => (looking = row)} onEmpty={emptyRow} />
  {:else if trash.loading || trash.error !== null}
    <Unanswered
      waiting={trash.seen === 0 ? t('loadingTrash') : t('scanning', { count: trash.seen })}
      title={t('trashUnreadable')}
      trouble={trash.error}
      onRetry={() => void trash.reload()}
      busy={trash.loading}
    />
  {:else if trash.hasMore}
    <EmptyState title={t('nothingDeletedYet')} text={t('scannedWithMore', { count: trash.seen })}>
      {#snippet icon()}<Trash2 />{/snippet}
      {#snippet action()}
        <Button data-testid="trash-more" onclick={() => void trash.loadMore()}>
          {t('lookFurther')}
        </Button>
      {/snippet}
    </EmptyState>
  {:else}
    <EmptyState title={t('trashEmpty')} text={t('trashEmptyDetail')}>
      {#snippet icon()}<Trash2 />{/snippet}
    </EmptyState>
  {/if}
  {#if trash.isPartial}
    <p class="partial" role="status" data-testid="trash-partial">
      <TriangleAlert size={14} aria-hidden="true" />
      {t('trashPartial')}
    </p>
  {/if}
</div>

{#if emptying !== null && !app.isReader}<EmptyTrashDialog scope={emptying} onClose={() => (emptying = null)} />{/if}
{#if looking !== null}
  <HistoryDrawer
    bucket={looking.bucket}
    entryKey={looking.key}
    replaced={looking.replaced && looking.version}
    onClose={() => (looking = null)}
  />
{/if}

<style>
  .trash {
    display: flex;
    flex-direction: column;
    height: 100%;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-4);
    padding: var(--space-5) var(--space-5) var(--space-4);
  }
  header a {
    display: grid;
    flex: none;
    place-items: center;
    width: var(--control-height);
    height: var(--control-height);
    border-radius: var(--radius-m);
    color: var(--text-muted);
  }
  header a:hover {
    background: var(--surface-hover);
    color: var(--text);
  }
  .words {
    display: grid;
    flex: 1 1 12rem;
    gap: var(--space-1);
    min-width: 0;
  }
  .words p,
  .keys {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .partial {
    display: flex;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--warn-soft);
    color: var(--warn);
    font-size: var(--size-xs);
  }
  select {
    max-width: 12rem;
    border: 1px solid var(--line);
  }
  @media (max-width: 64rem) {
    .keys {
      display: none;
    }
  }
</style>
