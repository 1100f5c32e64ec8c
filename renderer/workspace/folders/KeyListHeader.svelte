<script lang="ts">
  import { ChevronLeft, Plus } from '@lucide/svelte';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import SearchField from '../../ui/controls/SearchField.svelte';
  import { titleForAddedFile } from '../../content/files/file-title.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { recoverFocus, LIST } from '../../ui/keyboard/focus.ts';
  import type { BucketBrowser } from './bucket-browser.svelte.ts';
  import type { ViewChoice } from './view-choice.ts';
  import PhotoButton from '../../content/files/PhotoButton.svelte';
  import BucketMenu from './BucketMenu.svelte';
  import FolderChoice from './FolderChoice.svelte';
  import { dropInto } from './dragging.ts';
  import ListOptions from './ListOptions.svelte';
  import type { ListOrder } from './list-order.ts';
  import type { ListSelection } from './list-selection.svelte.ts';
  import { parentOf } from '../../../main/shared/links/resolve.ts';
  import ViewSwitch from './ViewSwitch.svelte';
  import { getUploads } from '../../content/files/uploads.svelte.ts';
  import { focusAfterScan, handleScan } from '../../content/labels/scan.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    browser: BucketBrowser;
    selection: ListSelection;
    folder: ViewChoice;
    onSort: (order: ListOrder) => void;
    searchField: HTMLInputElement | undefined;
  }
  let { browser, selection, folder, onSort, searchField = $bindable() }: Props = $props();
  const app = getApp();
  const uploads = getUploads();

  function onkeydown(event: KeyboardEvent): void {
    if (handleScan(app, event, () => browser.setSearch(''))) return;
    if (event.key === 'Escape') browser.setSearch('');
    if (event.key === 'ArrowDown') browser.select(0);
    if (event.key === 'Escape' || event.key === 'ArrowDown' || event.key === 'Enter') {
      searchField?.blur();
      recoverFocus(LIST);
      event.preventDefault();
    }
  }
</script>

<header class="stack one-column">
  <div class="top">
    {#if browser.folder !== ''}
      <IconButton
        label={t('parentFolder')}
        data-testid="folder-up"
        onclick={() => browser.leave()}
        {@attach dropInto(app.moves, { bucket: browser.bucket, key: parentOf(browser.folder) })}
      >
        <ChevronLeft />
      </IconButton>
    {/if}
    <FolderChoice bucket={browser.bucket} path={browser.folder} />
    <h2 class="truncate">
      {visibleFolder(browser.bucket)}{#if browser.folder !== ''}
        <span class="folder" data-testid="folder">/{visibleTitle(browser.folder)}</span>
      {/if}
    </h2>
    {#if app.isPhone && !app.isReader}
      <PhotoButton
        onPhoto={(photos) =>
          uploads.add(
            { bucket: browser.bucket, folder: browser.folder },
            photos.map((file) => ({ file, path: titleForAddedFile(file) })),
          )
        }
      />
    {/if}
    {#if !app.isReader}
      <IconButton
        label={t('newPage')}
        data-testid="new-key"
        onclick={() => app.overlays.showNew(browser.bucket, browser.folder)}
      >
        <Plus />
      </IconButton>
    {/if}
    <ViewSwitch {folder} />
    <BucketMenu bucket={browser.bucket} />
  </div>
  <div class="search">
    <SearchField
      label={t('search')}
      bind:field={searchField}
      bind:value={() => browser.search, (text) => browser.setSearch(text)}
      {onkeydown}
      placeholder={t('search')}
      data-testid="key-search"
      {@attach focusAfterScan}
    >
      <Kbd keys={['/']} />
    </SearchField>
    <ListOptions current={browser.order} {onSort} onChoose={() => (selection.togglesOnClick = true)} />
  </div>
</header>

<style>
  header {
    padding: var(--space-3) var(--space-3) var(--space-3) var(--space-4);
    border-bottom: 1px solid var(--line);
  }
  .top {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    min-height: var(--control-height);
  }
  h2 {
    flex: 1;
    font-size: var(--size-l);
  }
  .search {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-1);
  }
  .folder {
    color: var(--text-muted);
    font-weight: 400;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    header {
      gap: var(--space-2);
      padding: var(--space-2) var(--space-2) var(--space-2) var(--space-3);
    }
  }
</style>
