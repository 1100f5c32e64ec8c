<script lang="ts">
  /** The unfinished uploads, below the screen's content. The status reports the finished ones. */
  import { Pause, Play, X } from '@lucide/svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import type { Upload, UploadStage } from './uploads.svelte.ts';
  import { getUploads } from './uploads.svelte.ts';
  import { t } from './messages.ts';

  const uploads = getUploads();
  const unfinished = $derived(uploads.all.filter(({ stage }) => stage !== 'done'));
  const countOf = (...stages: readonly UploadStage[]): number =>
    unfinished.filter(({ stage }) => stages.includes(stage)).length;
  const heading = $derived.by(() => {
    const [running, failed] = [countOf('waiting', 'sending'), countOf('failed', 'lost')];
    if (running > 0) return t('uploadsRunning', { count: running });
    return failed > 0 ? t('uploadsLost', { count: failed }) : t('uploadsPaused', { count: unfinished.length });
  });

  /** How long the status reports finished uploads. */
  const DONE_SHOWN_MS = 20_000;
  $effect(() => {
    if (uploads.isBusy || uploads.added === 0) return undefined;
    const timer = setTimeout(() => uploads.dismissDone(), DONE_SHOWN_MS);
    return () => clearTimeout(timer);
  });

  function words({ stage, sent, size, error: trouble }: Upload): string {
    if (stage === 'waiting') return t('uploadWaiting');
    if (stage === 'failed' || stage === 'lost') return trouble;
    return t(stage === 'stopped' ? 'uploadStopped' : 'progress', { done: formatSize(sent), total: formatSize(size) });
  }
</script>

{#if unfinished.length > 0}
  <section aria-label={t('uploads')} data-testid="uploads">
    <p role="status">{heading}</p>
    <ul>
      {#each unfinished as upload (upload.id)}
        {const title = $derived(visible(upload.title))}
        <li class={upload.stage} data-testid="upload">
          <span class="title truncate">{title}</span>
          <span class="words small-print">{words(upload)}</span>
          {#if upload.stage === 'lost'}
            <IconButton label={t('uploadDismiss', { title })} onclick={() => uploads.dismiss(upload.id)}>
              <X />
            </IconButton>
          {:else}
            <progress
              max={Math.max(1, upload.size)}
              value={upload.sent}
              aria-label={t('uploadProgress', { title })}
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
  p,
  li {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding: 0 var(--space-4);
  }
  p {
    padding-top: var(--space-2);
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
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
    p,
    li {
      gap: var(--space-2);
      padding: 0 var(--space-3);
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
</style>
