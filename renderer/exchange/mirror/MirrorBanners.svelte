<script lang="ts">
  /** Warns on every screen of a mirror that has a question or has failed. */
  import { visibleFolder } from '../../client/folder-names.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import { t } from './messages.ts';
  import { mirrorErrorText, questionText } from './mirror-text.ts';
  import { liveMirrors } from './mirrors.ts';

  const app = getApp();
  const mirrors = liveMirrors(app);
</script>

{#each mirrors.value ?? [] as mirror (mirror.bucket)}
  {const { bucket, dir, question, error } = $derived(mirror)}
  {#if question !== undefined || error !== undefined}
    <Banner tone="warn" testid="mirror-banner">
      {#if question !== undefined}
        {const { title, hint } = $derived(questionText(mirror, question))}
        <strong>{title}</strong>
        {hint}
      {:else if error !== undefined}
        <strong>{t('failedBanner', { folder: visibleFolder(bucket), dir })}</strong>
        {mirrorErrorText(error)}
      {/if}
      {#snippet actions()}
        <Button onclick={() => app.overlays.showMirror(bucket)}>{t(question === undefined ? 'show' : 'decide')}</Button>
      {/snippet}
    </Banner>
  {/if}
{/each}
