<script lang="ts">
  import { ArrowLeft, History, PanelLeftClose, PanelLeftOpen, TableOfContents } from '@lucide/svelte';
  import CopiesBadge from './CopiesBadge.svelte';
  import Avatar from '../../ui/people/Avatar.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import { keyLocationText } from '../../client/key-place.ts';
  import { authorName, writerOfSibling, writerShort, writerText } from '../../client/writer.ts';
  import type { Deletion } from '../history/deletion/deletion.svelte.ts';
  import type { Entry } from './entry/entry.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { getPanes } from '../../context/panes.svelte.ts';
  import { specsOf } from '../../../main/shared/merge/json-merge.ts';
  import EditorMenu from './EditorMenu.svelte';
  import RecordTitle from './page/RecordTitle.svelte';
  import { titleFieldOf } from './page/title-field.ts';
  import { hasPathInTitle } from './title/row-title.ts';
  import TitleField from './title/TitleField.svelte';
  import { t as deletionText } from '../history/deletion/messages.ts';
  import { t } from './messages.ts';
  import { modifierKey } from '../../ui/keyboard/modifier-key.ts';

  interface Props {
    entry: Entry;
    deletion: Deletion;
    /** A note's title is not in the header: it scrolls with the text. */
    showsTitle: boolean;
    onHistory: () => void;
    onPanel: () => void;
    onPrint: () => void;
  }
  let { entry, deletion, showsTitle, onHistory, onPanel, onPrint }: Props = $props();
  const app = getApp();
  const panes = getPanes();
  const title = $derived(entry.declared && titleFieldOf(specsOf(entry.declared), entry.text));
  const version = $derived(entry.current ?? entry.tombstone);
  const writer = $derived(version === null ? null : writerOfSibling(version));
</script>

<header>
  <div class="page-bar">
    <span class="fold">
      <IconButton
        label={t(panes.wide.isOn ? 'showListAndMenu' : 'hideListAndMenu')}
        title={t(panes.wide.isOn ? 'showListAndMenuHint' : 'hideListAndMenuHint', { mod: modifierKey() })}
        data-testid="toggle-wide"
        onclick={() => panes.wide.toggle()}
      >
        {#if panes.wide.isOn}<PanelLeftOpen />{:else}<PanelLeftClose />{/if}
      </IconButton>
    </span>
    <a class="back" href={hrefOf({ screen: 'keys', bucket: entry.bucket })} aria-label={t('backToList')}>
      <ArrowLeft size={16} />
    </a>
    {#if entry.key.includes('/') && !hasPathInTitle(entry)}
      <p class="place truncate small-print" data-testid="editor-place">
        {keyLocationText(entry)}
      </p>
    {/if}
    <p class="by inline-s small-print" data-testid="last-editor">
      {#if version !== null && writer !== null}
        {const name = $derived(authorName(version, entry.read?.siblings))}
        {#if entry.current !== null}<Avatar name={writerShort(writer)} size="small" />{/if}
        <span class="truncate" title={writerText(writer)}>
          {version.expired === true
            ? deletionText('deletedByRule')
            : entry.current === null
              ? t('deletedBy', { writer: name })
              : name}
          · <RelativeTime at={version.writtenAt} />
        </span>
      {:else if entry.read !== null && !app.isReader}
        <span class="truncate">{t('notSavedYet')}</span>
      {/if}
    </p>
    <div class="tools inline-s">
      {#if entry.read !== null && !app.isReader}<CopiesBadge {entry} />{/if}
      <IconButton
        label={t('sidePanel')}
        title={t('sidePanelHint', { mod: modifierKey() })}
        aria-pressed={panes.side.isOn}
        data-testid="toggle-side-panel"
        onclick={onPanel}
      >
        <TableOfContents />
      </IconButton>
      <IconButton
        label={t('history')}
        title={t('historyHint')}
        disabled={entry.isNew && entry.tombstone === null}
        data-testid="open-history"
        onclick={onHistory}
      >
        <History />
      </IconButton>
    </div>
    <EditorMenu {entry} {deletion} {onPrint} />
  </div>
  {#if showsTitle}
    <div class="item-heading inline-s">
      {#if title === undefined}<TitleField {entry} />{:else}<RecordTitle {entry} {...title} />{/if}
    </div>
  {/if}
</header>

<style>
  .back {
    display: none;
    flex: none;
    color: var(--text-muted);
  }
  .fold {
    display: grid;
  }
  .place {
    max-width: 30%;
  }
  .by {
    flex: 1 1 0;
    overflow: hidden;
    min-width: 0;
    min-height: 1.25rem;
  }
  @media (max-width: 64rem) {
    .back {
      display: grid;
    }
  }
  @media (max-width: 52rem) {
    .fold {
      display: none;
    }
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .back {
      place-items: center;
      width: var(--control-height);
      height: var(--control-height);
    }
    /* Only the avatar fits. Screen readers still get the text. */
    .place,
    .by .truncate:not(:first-child) {
      position: absolute;
      width: 1px;
      clip-path: inset(50%);
    }
    .tools {
      gap: 0;
    }
    :global([data-keyboard]) :is(.place, .by, .tools) {
      display: none;
    }
    :global([data-keyboard]) header {
      --lines: 1;
      display: flex;
    }
  }
  /* A low window needs its height for the text. */
  @media (max-height: 30rem) {
    header {
      --lines: 1;
    }
  }
</style>
