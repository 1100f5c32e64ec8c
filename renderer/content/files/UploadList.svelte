<script lang="ts">
  /** The upload list. It sits below the screen's content instead of covering it. */
  import { Check, Pause, Play, X } from '@lucide/svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import type { Upload } from './uploads.svelte.ts';
  import { getUploads } from './uploads.svelte.ts';
  import { t } from './messages.ts';

  const { desktop } = getApp();
  const uploads = getUploads();
  $effect(() => desktop.setUploading(uploads.isBusy));
  const left = $derived(uploads.all.filter(({ stage }) => stage !== 'done' && stage !== 'lost').length);
  const lost = $derived(uploads.all.filter(({ stage }) => stage === 'lost').length);

  /** Finished uploads are dismissed after this time; they remain visible in their folder. */
  const DONE_SHOWN_MS = 20_000;
  $effect(() => {
    if (left > 0 || uploads.all.length === lost) return undefined;
    const timer = setTimeout(() => uploads.dismissDone(), DONE_SHOWN_MS);
    return () => clearTimeout(timer);
  });

  function words({ stage, sent, size, error: trouble }: Upload): string {
    if (stage === 'waiting') return t('uploadWaiting');
    if (stage === 'done') return formatSize(size);
    if (stage === 'failed' || stage === 'lost') return trouble;
    return t(stage === 'stopped' ? 'uploadStopped' : 'progress', { done: formatSize(sent), total: formatSize(size) });
  }
</script>

{#if uploads.all.length > 0}
  <section aria-label={t('uploads')} data-testid="uploads">
    <header>
      <p role="status">
        {left > 0
          ? t('uploadsRunning', { count: left })
          : lost > 0
            ? t('uploadsLost', { count: lost })
            : t('uploadsDone')}
      </p>
      {#if left + lost < uploads.all.length}<button type="button" onclick={() => uploads.dismissDone()}>
          {t('uploadsClear')}
        </button>{/if}
    </header>
    <ul>
      {#each uploads.all as upload (upload.id)}
        {const title = $derived(visible(upload.title))}
        <li class={upload.stage} data-testid="upload">
          {#if upload.stage === 'done' && upload.name !== null}
            <a class="title truncate" href={hrefOf({ screen: 'keys', ...upload.name })}>{title}</a>
          {:else}
            <span class="title truncate">{title}</span>
          {/if}
          <span class="words small-print">{words(upload)}</span>
          {#if upload.stage === 'done'}
            <span class="end"><Check size={16} aria-hidden="true" /></span>
          {:else if upload.stage === 'lost'}
            <IconButton label={t('uploadDismiss', { title })} onclick={() => uploads.dismiss(upload.id)}>
              <X />
            </IconButton>
          {:else}
            <progress max={Math.max(1, upload.size)} value={upload.sent} aria-label={t('uploadProgress', { title })}
            ></progress>
            {#if upload.stage === 'stopped' || upload.stage === 'failed'}
              <IconButton
                label={t('uploadResume', { title })}
                data-testid="upload-resume"
                onclick={() => uploads.resume(upload.id)}
              >
                <Play />
              </IconButton>
            {:else}
              <IconButton
                label={t('uploadStop', { title })}
                data-testid="upload-stop"
                onclick={() => uploads.stop(upload.id)}
              >
                <Pause />
              </IconButton>
            {/if}
            <IconButton label={t('uploadCancel', { title })} onclick={() => uploads.dismiss(upload.id)}>
              <X />
            </IconButton>
          {/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section {
    flex: none;
    max-height: 12rem;
    overflow-y: auto;
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  header,
  li {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding: 0 var(--space-4);
  }
  header {
    justify-content: space-between;
    padding-top: var(--space-2);
  }
  p {
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  header button {
    border: 0;
    background: none;
    color: var(--text-muted);
    font-size: var(--size-s);
    cursor: pointer;
  }
  ul {
    padding: 0 0 var(--space-2);
  }
  li {
    min-height: var(--control-height);
  }
  .title {
    max-width: 20rem;
  }
  .words {
    flex: 1;
    font-variant-numeric: tabular-nums;
  }
  .failed .words {
    color: var(--danger);
  }
  progress {
    width: 8rem;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    header,
    li {
      gap: var(--space-2);
      padding: 0 var(--space-3);
    }
    header button {
      min-width: var(--control-height);
      min-height: var(--control-height);
    }
    .title {
      flex: 1;
      line-height: var(--control-height);
    }
    .words {
      flex: none;
    }
    .failed .words {
      flex: 1;
    }
    progress {
      width: 3rem;
    }
  }
  .end {
    display: grid;
    color: var(--accent);
  }
</style>
