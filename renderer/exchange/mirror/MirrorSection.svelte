<script lang="ts">
  /** A folder's mirror in its settings. */
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { t } from './messages.ts';
  import MirrorLine from './MirrorLine.svelte';
  import { liveMirrors } from './mirrors.ts';

  let { bucket }: { bucket: string } = $props();
  const app = getApp();
  const mirrors = liveMirrors(app);
  const mirror = $derived(mirrors.value?.find((one) => one.bucket === bucket));
</script>

<section class="stack one-column" aria-labelledby="settings-mirror" data-testid="settings-mirror">
  <h2 id="settings-mirror">{t('heading')}</h2>
  {#if mirror === undefined}<p>{t(app.isReader ? 'introReader' : 'intro')}</p>{:else}<MirrorLine {mirror} />{/if}
  <Button onclick={() => app.overlays.showMirror(bucket)}>{t(mirror === undefined ? 'open' : 'manage')}</Button>
</section>

<style>
  section {
    justify-items: start;
  }
</style>
