<script lang="ts">
  /** The switch that encrypts this device's data folder. */
  import { action } from '../../../client/action.svelte.ts';
  import { errorText } from '../../../client/error-text.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import SwitchRow from '../SwitchRow.svelte';
  import EncryptDialog from './EncryptDialog.svelte';
  import { t } from './messages.ts';
  import PlainList from './PlainList.svelte';
  import { encryptionQuery, pollObstacle } from './query.ts';

  const app = getApp();
  const query = encryptionQuery(app);
  const encryption = $derived(query.value);
  const phase = $derived.by(() => {
    if (encryption?.converting) return 'converting';
    return encryption?.enabled ? 'on' : 'off';
  });
  let isAsking = $state(false);
  const switchingOff = action(async () => {
    await app.client.setDataEncryption({ enabled: false });
    isAsking = false;
  });

  // A change from another window or the command line outdates the dialog.
  $effect.pre(() => {
    void phase;
    isAsking = false;
  });

  $effect(() => (isAsking ? pollObstacle(query) : undefined));

  /** The switch moves only when a conversion has ended. */
  function onclick(event: MouseEvent): void {
    event.preventDefault();
    switchingOff.clearError();
    isAsking = phase !== 'converting';
  }
</script>

<section aria-labelledby="settings-encryption" data-testid="settings-encryption">
  <h2 class="card-title" id="settings-encryption">{t('heading')}</h2>
  <div class="card outlined">
    <SwitchRow
      label={t('switch')}
      hint={t(`${phase}Hint`)}
      error={encryption?.error ? errorText(encryption.error) : query.error}
      checked={encryption?.enabled ?? false}
      disabled={encryption === null}
      aria-disabled={phase === 'converting'}
      {onclick}
    />
    {#if encryption?.enabled}
      <details>
        <summary class="small-print">{t('staysPlain')}</summary>
        <PlainList places={encryption.staysPlain} />
      </details>
    {/if}
  </div>
</section>
{#if isAsking && phase === 'on'}
  <ConfirmDialog
    title={t('offTitle')}
    description={t('offText')}
    label={t('switchOff')}
    variant="danger"
    prefersCancel
    busy={switchingOff.isBusy}
    error={switchingOff.error}
    onConfirm={() => switchingOff.run()}
    onClose={() => (isAsking = false)}
  />
{:else if isAsking && encryption !== null}
  <EncryptDialog {encryption} onClose={() => (isAsking = false)} />
{/if}

<style>
  .card {
    padding: var(--space-3) var(--space-4);
    overflow-wrap: anywhere;
  }
  details {
    padding-left: calc(1rem + var(--space-3));
  }
  summary {
    padding-block: var(--space-2);
    cursor: pointer;
  }
</style>
