<script lang="ts">
  /** The section of Settings for daily backups. */
  import { onDestroy } from 'svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { errorText } from '../../client/error-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import { relativeTime } from '../../ui/format/time.ts';
  import BackupForm from './BackupForm.svelte';
  import { BackupSettings } from './backup-settings.svelte.ts';
  import { backupLabel } from './backup-text.ts';
  import { t } from './messages.ts';
  import { pausableInterval } from '../../ui/pause.ts';

  const REFRESH_MS = 1_500;

  const app = getApp();
  const settings = new BackupSettings(app.client, () => void app.refreshTeam());
  void settings.refresh();
  onDestroy(pausableInterval(() => void settings.refresh(), REFRESH_MS));

  let isEditing = $state(false);
  const current = $derived(settings.state);
  const isOn = $derived(typeof current?.dir === 'string');
  const isRunning = $derived(settings.request.isBusy || current?.running !== undefined);
  const error = $derived((isEditing ? null : settings.request.error) ?? (current?.error && errorText(current.error)));
  const headline = $derived.by(() => {
    if (!isOn) return t('off');
    if (!current?.last) return t('none');
    return t('last', { time: relativeTime(Date.parse(current.last.at), app.clock.nowMs) });
  });
  const detail = $derived.by(() => {
    if (!isOn) return t('offHint');
    if (current?.running !== undefined) return t('runningCount', { count: current.running.keys });
    if (!current?.last) return '';
    const { complete, withoutContents, signedOff } = current.last;
    if (withoutContents !== undefined) return t('withoutContents', { count: withoutContents });
    if (complete && signedOff !== undefined) return t('checkedUntilSignOff', { count: signedOff.length });
    return t(complete ? 'checked' : 'lastIncomplete');
  });

  function closeForm(): void {
    isEditing = false;
    settings.request.clearError();
  }

  async function switchOff(): Promise<void> {
    if (await settings.switchOff()) notify('info', t('switchedOff'));
    document.querySelector<HTMLElement>('[data-testid="backup-change"]')?.focus();
  }
</script>

{#if current !== null}
  <section aria-labelledby="settings-backups" data-testid="settings-backups">
    <h2 class="card-title" id="settings-backups">{t('backups')}</h2>
    <div class="card outlined stack">
      <div>
        <p class="headline" role="status" data-testid="backup-state">{headline}</p>
        <p>{detail}</p>
        {#if current.dir !== null}
          <p>{t(current.encrypted ? 'whereEncrypted' : 'where', { dir: visible(current.dir) })}</p>
        {/if}
      </div>
      <ErrorText error={error && visible(error)} small testid="backup-error" />
      <div class="button-row">
        {#if isOn}
          <!-- A disabled button would lose the focus. -->
          <Button
            variant="primary"
            aria-disabled={isRunning}
            data-testid="backup-now"
            onclick={() => void (isRunning || settings.run())}
          >
            {t(isRunning ? 'running' : 'runNow')}
          </Button>
        {/if}
        <Button variant={isOn ? 'secondary' : 'primary'} data-testid="backup-change" onclick={() => (isEditing = true)}>
          {t(isOn ? 'change' : 'setUp')}
        </Button>
        {#if !app.isReader}
          <Button data-testid="backup-restore" onclick={() => app.overlays.show('restore-backup')}>
            {t('restore')}
          </Button>
        {/if}
        {#if isOn}
          <Button variant="ghost" data-testid="backup-off" onclick={() => void switchOff()}>{t('switchOff')}</Button>
        {/if}
      </div>
      {#if settings.listed.length > 0}
        <details data-testid="backup-list">
          <summary>{t('listed', { count: settings.listed.length })}</summary>
          <ul>
            {#each settings.listed as backup (backup.file)}<li>{backupLabel(backup, settings.listed)}</li>{/each}
          </ul>
        </details>
      {/if}
    </div>
  </section>
  {#if isEditing}<BackupForm {settings} present={current} onClose={closeForm} />{/if}
{/if}

<style>
  .card {
    padding: var(--space-4);
  }
  p,
  details {
    color: var(--text-muted);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  .headline {
    color: var(--text);
    font-size: inherit;
    font-weight: var(--weight-medium);
  }
  summary {
    cursor: pointer;
  }
  ul {
    padding: var(--space-2) 0 0 var(--space-4);
    font-variant-numeric: tabular-nums;
  }
</style>
