<script lang="ts">
  /** Settings of the desktop app. */
  import Button from '../../ui/controls/Button.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import type { Switch } from '../../context/desktop.svelte.ts';
  import { t } from './messages.ts';

  const { desktop } = getApp();
  interface Row {
    readonly name: Switch;
    readonly label: string;
    readonly hint: string;
    readonly disabled: boolean;
  }
  const rows = $derived.by((): readonly Row[] => {
    const { state } = desktop;
    if (state === null) return [];
    const tray = state.tray ? t('closeToTrayHint') : t('noTray');
    return [
      {
        name: 'startAtLogin',
        label: t('startAtLogin'),
        hint: state.tray ? t('startsInTray') : t('startsWithWindow'),
        disabled: false,
      },
      { name: 'closeToTray', label: t('closeToTray'), hint: tray, disabled: !state.tray },
      { name: 'notifications', label: t('notifications'), hint: t('notificationsHint'), disabled: false },
      {
        name: 'keyNames',
        label: t('notificationTitles'),
        hint: t('notificationTitlesHint'),
        disabled: !state.notifications,
      },
      { name: 'spelling', label: t('spelling'), hint: t('spellingHint'), disabled: false },
    ];
  });
</script>

{#if desktop.state !== null}
  <section aria-labelledby="settings-desktop" data-testid="settings-desktop">
    <h2 class="card-title" id="settings-desktop">{t('desktop')}</h2>
    <ul class="outlined">
      {#each rows as { name, label, hint, disabled } (name)}
        <li>
          <label class="inline">
            <input
              type="checkbox"
              role="switch"
              checked={desktop.state[name] && !(name === 'closeToTray' && disabled)}
              {disabled}
              aria-describedby="desktop-{name}"
              data-testid="desktop-{name}"
              onchange={(event) => desktop.set(name, event.currentTarget.checked)}
            />
            <span>{label}</span>
          </label>
          <span class="hint" id="desktop-{name}">{hint}</span>
        </li>
      {/each}
      <li class="actions">
        <span class="hint">
          {t('diagnosticsHint')}
        </span>
        <Button data-testid="desktop-show-log" onclick={() => desktop.send({ type: 'show-log' })}>
          {t('showLog')}
        </Button>
        <Button data-testid="desktop-diagnostics" onclick={() => desktop.send({ type: 'save-diagnostics' })}>
          {t('saveDiagnostics')}
        </Button>
      </li>
    </ul>
    <p role="status" data-testid="desktop-said">{desktop.state.said}</p>
  </section>
{:else if !desktop.isAvailable}
  <section aria-labelledby="settings-desktop" data-testid="settings-no-desktop">
    <h2 class="card-title" id="settings-desktop">{t('desktop')}</h2>
    <p class="none outlined">
      {t('inBrowser')}
    </p>
  </section>
{/if}

<style>
  li {
    display: grid;
    gap: var(--space-1);
    padding: var(--space-3) var(--space-4);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .actions {
    grid-template-columns: minmax(0, 1fr) auto auto;
    gap: var(--space-3);
    align-items: center;
  }
  label {
    font-weight: var(--weight-medium);
  }
  input {
    width: 1rem;
    height: 1rem;
  }
  .hint,
  p {
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
  li:not(.actions) .hint {
    padding-left: calc(1rem + var(--space-3));
  }
  p {
    padding-top: var(--space-2);
  }
  .none {
    padding: var(--space-3) var(--space-4);
    font-size: var(--size-s);
  }
</style>
