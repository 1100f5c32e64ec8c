<script lang="ts">
  /** Shown instead of the editor for a file: a preview, and buttons to save or open the file. */
  import { Download, ExternalLink, File, X } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import type { KeyName, ReadResult, Sibling } from '../../../main/contract/index.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { saveFile, type SaveOptions } from '../../ui/platform/save-file.ts';
  import { formatSize } from '../../ui/format/size.ts';
  import OpenVersion from './editing/OpenVersion.svelte';
  import { fileAddress } from './file-ranges.ts';
  import { fileKindLabel } from './kinds.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { FileView } from './file-view.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import EditStatus from './editing/EditStatus.svelte';
  import FileVersions from './editing/FileVersions.svelte';
  import { openWorkingCopy } from './editing/working-copies.svelte.ts';
  import LocalLine from '../../status/local/LocalLine.svelte';
  import PdfPreview from './PdfPreview.svelte';
  import CsvSwitch from '../sheets/CsvSwitch.svelte';
  import SheetPreview from '../sheets/SheetPreview.svelte';
  import { t } from './messages.ts';
  import { pausableInterval } from '../../ui/pause.ts';

  interface Props {
    name: KeyName;
    version: Sibling;
    /** The read that `version` is a sibling of. */
    read: ReadResult;
  }
  let { name, version, read }: Props = $props();

  const RETRY_MS = 10_000;
  const app = getApp();
  const ports = untrack(() => ({
    client: app.client,
    resolveStreamUrl: (of: KeyName, one: Sibling) => fileAddress(app.client, of, one),
    save: saveFile,
    open: app.desktop.isAvailable
      ? (of: KeyName, options: SaveOptions) => openWorkingCopy(app.client, of, options)
      : null,
    showsPdf: navigator.pdfViewerEnabled && !app.desktop.isAvailable,
    notify,
  }));
  const file = untrack(() => new FileView(ports, name, version));
  onDestroy(() => file.close());
  /** The label and progress of the running transfer, if any. */
  const transfer = $derived.by(() => {
    if (file.transfer !== null)
      return {
        words: file.transfer.as === 'save' ? t('saving') : t('opening'),
        bytes: Math.max(file.transfer.bytes, file.isFetching ? file.fetched : 0),
      };
    return file.isFetching ? { words: t('reading'), bytes: file.fetched } : null;
  });
  const isInConflict = $derived(read.siblings.length > 1);
  const canOpen = $derived(file.canOpen && !isInConflict);
  const kind = $derived(fileKindLabel(file.contentType) ?? visible(file.contentType));

  function onMediaError({ currentTarget: film }: Event): void {
    if (film instanceof HTMLMediaElement)
      void file.onPreviewError(film.currentTime, film.currentTime / film.duration || 0);
  }

  function resumePlayback({ currentTarget: film }: Event): void {
    if (film instanceof HTMLMediaElement && file.resumeAtSeconds > 0) film.currentTime = file.resumeAtSeconds;
  }

  $effect(() => {
    if (!file.isMissing) return;
    return pausableInterval(() => void file.retry(), RETRY_MS);
  });

  $effect(() =>
    app.actions.offer([
      { id: 'save-file', label: t('commandSave'), detail: t('kindFile'), run: () => void file.save() },
      {
        id: 'open-file',
        needs: 'editor',
        label: t('commandOpen'),
        detail: t('kindFile'),
        can: () => canOpen,
        run: () => void file.open(),
      },
    ]),
  );
</script>

<div class="file pane-column" data-testid="file">
  <EditStatus {name} />
  {#if isInConflict}<FileVersions {name} {read} canResolve={!app.isReader} />{/if}
  <div class="bar inline-s">
    {#if transfer === null || file.size === 0}
      <p data-testid="file-kind">
        {kind} · {formatSize(file.size)}{file.guessedCharset === ''
          ? ''
          : ` · ${t('guessedCharset', { charset: file.guessedCharset })}`}
      </p>
    {:else}
      <p data-testid="file-under-way">
        {transfer.words} · {t('progress', { done: formatSize(transfer.bytes), total: formatSize(file.size) })}
      </p>
      <progress max={file.size} value={transfer.bytes} aria-label={transfer.words}></progress>
    {/if}
    {#if file.transfer !== null}
      <Button data-testid="stop-file" onclick={() => file.stop()}><X size={16} aria-hidden="true" />{t('stop')}</Button>
    {/if}
    {#if canOpen && app.isReader}
      <OpenVersion {name} {version} />
    {:else if canOpen}
      <Button data-testid="open-file" disabled={file.transfer !== null} onclick={() => void file.open()}>
        <ExternalLink size={16} aria-hidden="true" />{t('open')}
      </Button>
    {/if}
    <Button
      variant="primary"
      data-testid="save-file"
      disabled={file.transfer !== null}
      onclick={() => void file.save()}
    >
      <Download size={16} aria-hidden="true" />{t('saveAs')}
    </Button>
  </div>
  {#if !app.isPhone}<LocalLine {name} />{/if}
  {#if file.transferError !== ''}<p class="trouble" role="alert">{file.transferError}</p>{/if}
  {#if file.previewError !== ''}<p class="trouble" role="alert" data-testid="file-unseen">{file.previewError}</p>{/if}
  {#if file.status !== ''}<p class="said" role="status">{visible(file.status)}</p>{/if}
  <div class="preview" data-testid="file-preview">
    {#if file.showsGrid}
      <SheetPreview {name} dot={version.dot} />
    {:else if file.url !== '' && file.preview === 'picture'}
      <img src={file.url} alt={visible(file.title)} onerror={() => void file.onPreviewError()} />
    {:else if file.url !== '' && file.preview === 'pdf'}
      <iframe src={file.url} title={visible(file.title)}></iframe>
    {:else if file.url !== '' && file.preview === 'film'}
      <!-- svelte-ignore a11y_media_has_caption -->
      <video src={file.url} controls onerror={onMediaError} onloadedmetadata={resumePlayback}></video>
    {:else if file.url !== '' && file.preview === 'sound'}
      <audio src={file.url} controls onerror={onMediaError} onloadedmetadata={resumePlayback}></audio>
    {:else if file.pages !== null}
      <PdfPreview source={file.pages} title={visible(file.title)} />
    {:else if file.text !== null}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre class="source-text" tabindex="0" aria-label={t('textOf', { title: visible(file.title) })}
        >{file.text}{file.isCut ? '\n…' : ''}</pre>
    {:else if file.needsConfirmation}
      <span class="none stack">
        {t('needsDownload', { size: formatSize(file.size) })}<Button onclick={() => void file.show()}>
          {t('showPreview')}
        </Button>
      </span>
    {:else if file.preview === null}
      <span class="none stack"><File size={48} aria-hidden="true" />{t('noPreview')}</span>
    {/if}
  </div>
  {#if file.sheetKind === 'csv'}
    <CsvSwitch showsGrid={file.showsGrid} onChoose={(showsGrid) => (file.showsGrid = showsGrid)} />
  {/if}
</div>

<style>
  .file {
    flex: 1;
    min-width: 0;
    overflow-y: auto;
  }
  .bar {
    flex-wrap: wrap;
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
  }
  .bar p {
    flex: 1;
    color: var(--text-muted);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  progress {
    width: 8rem;
  }
  .trouble,
  .said {
    padding: var(--space-2) var(--space-4);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  .trouble {
    background: var(--danger-soft);
    color: var(--danger);
  }
  .said {
    color: var(--text-muted);
  }
  .preview {
    display: grid;
    flex: 1;
    place-items: center;
    min-height: 0;
    overflow: auto;
    background: var(--bg-sunken);
  }
  img,
  video {
    max-width: 100%;
    max-height: 100%;
    object-fit: contain;
  }
  iframe {
    width: 100%;
    height: 100%;
    border: 0;
  }
  pre {
    place-self: stretch;
    padding: var(--space-4);
    background: var(--bg);
  }
  .none {
    justify-items: center;
    color: var(--text-muted);
  }
</style>
