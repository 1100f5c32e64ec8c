<script lang="ts">
  /** The last backup and its problem, in the status panel. */
  import { visible } from '../../../main/shared/visible.ts';
  import { failureText } from '../../client/error-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { relativeTime } from '../../ui/format/time.ts';
  import { t } from './messages.ts';

  const { close }: { close: () => void } = $props();
  const app = getApp();
  const backup = $derived(app.status?.backup);
  const text = $derived.by(() => {
    if (backup === undefined) return t('noDailyBackup');
    if (backup.isRunning) return t('running');
    if (backup.at !== null) return t('last', { time: relativeTime(Date.parse(backup.at), app.clock.nowMs) });
    return t(backup.problem === 'failed' ? 'failed' : 'none');
  });
  const warning = $derived.by(() => {
    if (backup?.warning === undefined) return undefined;
    const phrase = app.status?.warningPhrases?.[app.status.warnings.indexOf(visible(backup.warning))];
    return failureText(phrase ?? backup.warning);
  });

  function showSettings(): void {
    close();
    app.router.go({ screen: 'settings' });
  }
</script>

<section>
  <h3>{t('statusHeading')}</h3>
  <div class="status-row">
    <p data-testid="backup-line">{text}</p>
    <Button variant="ghost" data-testid="show-backups" onclick={showSettings}>{t('openSettings')}</Button>
  </div>
  {#if warning !== undefined}<p class="warning" data-testid="backup-warning">{warning}</p>{/if}
</section>

<style>
  .warning {
    color: var(--warn);
  }
</style>
