<script lang="ts">
  /** Shows and changes the protection of this device's key file. */
  import Button from '../../ui/controls/Button.svelte';
  import { preventDefault } from '../../ui/prevent-default.ts';
  import { protectionChoices } from './access-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { encryptionQuery } from './encryption/query.ts';
  import { KeyProtection } from './key-protection.svelte.ts';
  import KeyFields from './KeyFields.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const protection = new KeyProtection(app);
  const encryption = encryptionQuery(app);
  const isDataEncrypted = $derived(encryption.value?.enabled === true || Boolean(app.status?.converting));
  const choices = $derived(protectionChoices(app.desktop.state?.keychain ?? null, isDataEncrypted));

  const button = $derived.by(() => {
    if (protection.choice === 'nothing') return t('removeProtection');
    if (protection.choice === 'keychain') return t('useKeychain');
    return protection.current === 'passphrase' ? t('changePassphrase') : t('encryptKey');
  });
  const hasButton = $derived(protection.choice === 'passphrase' || protection.choice !== protection.current);
</script>

{#if app.status !== null}
  <section aria-labelledby="settings-key" data-testid="settings-key">
    <h2 class="card-title" id="settings-key">{t('keyProtection')}</h2>
    <div class="card stack outlined">
      <p data-testid="key-state">{t('keyState', { protection: protection.current })}</p>
      <form class="stack" onsubmit={preventDefault(() => protection.change())} aria-busy={protection.changing.isBusy}>
        <KeyFields {protection} {choices} />
        {#if hasButton}
          <div class="button-row">
            <Button
              type="submit"
              busy={protection.changing.isBusy}
              disabled={!protection.canChange || app.connection !== 'open'}
              data-testid="key-protect"
            >
              {button}
            </Button>
          </div>
        {/if}
      </form>
      {#if isDataEncrypted}
        <p>{t('unlocksData')}</p>
        <p>{t('afterLeak')}</p>
      {:else if protection.choice === 'keychain'}
        <p>
          {t('keychainWarning')}
        </p>
      {:else if protection.choice === 'passphrase'}
        <p>
          {t('passphraseWarning')}
        </p>
      {/if}
      {#if !isDataEncrypted}<p>{t('protectionLimits')}</p>{/if}
    </div>
    <p role="status" data-testid="key-said">{protection.confirmation}</p>
  </section>
{/if}

<style>
  .card {
    container-type: inline-size;
    padding: var(--space-4);
  }
  p {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  section > p {
    padding-top: var(--space-2);
    font-size: var(--size-xs);
  }
</style>
