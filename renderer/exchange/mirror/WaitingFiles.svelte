<script lang="ts">
  /** The files that a mirror updates once their app closes them. A crashed app never does, so each can be released. */
  import type { MirrorProblem } from '../../../main/contract/index.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';

  let { bucket, files }: { bucket: string; files: readonly MirrorProblem[] } = $props();
  const app = getApp();
  const release = action((path: string) => app.client.releaseMirrorFile({ bucket, path }));
</script>

<ul aria-label={t('waitingFiles')}>
  {#each files as { name }, index (index)}
    <li>
      <div>
        <strong>{visible(name)}</strong>
        <p class="small-print">{t('waitingFile')}</p>
      </div>
      <Button
        aria-label={t('releaseFile', { name: visible(name) })}
        busy={release.running?.[0] === name}
        onclick={() => void release.run(name)}
      >
        {t('release')}
      </Button>
    </li>
  {/each}
</ul>
<p class="small-print">{t('releaseHint')}</p>
<ErrorText error={release.error} />

<style>
  ul,
  li {
    display: grid;
    gap: var(--space-3);
  }
  li {
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    font-size: var(--size-s);
  }
</style>
