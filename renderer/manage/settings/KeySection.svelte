<script lang="ts">
  /** Shows and changes the protection of this device's key file. */
  import { KeyRound, LockKeyhole, LockOpen } from '@lucide/svelte';
  import Button from '../../ui/Button.svelte';
  import ChoiceCard from '../../ui/ChoiceCard.svelte';
  import ErrorText from '../../ui/ErrorText.svelte';
  import Field from '../../ui/Field.svelte';
  import { protectionChoices } from './access-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { KeyProtection } from './key-protection.svelte.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const protection = new KeyProtection(app);
  const choices = $derived(protectionChoices(app.desktop.state?.keychain ?? null));

  const ICONS = { nothing: LockOpen, keychain: LockKeyhole, passphrase: KeyRound } as const;
  const button = $derived.by(() => {
    if (protection.choice === 'nothing') return t('removeProtection');
    if (protection.choice === 'keychain') return t('useKeychain');
    return protection.current === 'passphrase' ? t('changePassphrase') : t('encryptKey');
  });
  const hasButton = $derived(protection.choice === 'passphrase' || protection.choice !== protection.current);

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    void protection.change();
  }
</script>

{#if app.status !== null}
  <section aria-labelledby="settings-key" data-testid="settings-key">
    <h2 class="card-title" id="settings-key">{t('keyProtection')}</h2>
    <div class="card stack outlined">
      <p data-testid="key-state">{t('keyState', { protection: protection.current })}</p>
      <form class="stack" {onsubmit} aria-busy={protection.changing.isBusy}>
        <fieldset disabled={protection.changing.isBusy}>
          <legend class="visually-hidden">{t('protectKeyWith')}</legend>
          {#each choices as { value, label: words, detail, canChoose } (value)}
            {@const Icon = ICONS[value]}
            {@const cannot = !canChoose && protection.current !== value}
            <ChoiceCard
              name="key-protection"
              {value}
              checked={protection.choice === value}
              disabled={cannot}
              {words}
              {detail}
              testid="key-by-{value}"
              onChoose={() => protection.choose(value)}
            >
              {#snippet icon()}<Icon size={18} aria-hidden="true" />{/snippet}
            </ChoiceCard>
          {/each}
        </fieldset>
        {#if protection.choice === 'passphrase'}
          <div class="fields">
            <Field
              type="password"
              label={protection.current === 'passphrase' ? t('newPassphrase') : t('passphrase')}
              bind:value={protection.passphrase}
              error={protection.changing.error}
              disabled={protection.changing.isBusy}
              data-testid="key-passphrase"
            />
            <Field
              type="password"
              label={t('repeatPassphrase')}
              bind:value={protection.again}
              error={protection.differs ? t('passphrasesDiffer') : null}
              disabled={protection.changing.isBusy}
              data-testid="key-again"
            />
          </div>
        {:else}
          <ErrorText error={protection.changing.error} small testid="key-error" />
        {/if}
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
      {#if protection.choice === 'keychain'}
        <p>
          {t('keychainWarning')}
        </p>
      {:else if protection.choice === 'passphrase'}
        <p>
          {t('passphraseWarning')}
        </p>
      {/if}
      <p>{t('protectionLimits')}</p>
    </div>
    <p role="status" data-testid="key-said">{protection.confirmation}</p>
  </section>
{/if}

<style>
  .card {
    container-type: inline-size;
    padding: var(--space-4);
  }
  fieldset,
  .fields {
    display: grid;
    gap: var(--space-3);
    align-items: start;
  }
  fieldset {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
  .fields {
    grid-template-columns: repeat(auto-fit, minmax(min(14rem, 100%), 1fr));
  }
  /* Stack all three cards rather than wrapping only the last. */
  @container (width < 44rem) {
    fieldset {
      grid-template-columns: minmax(0, 1fr);
      gap: var(--space-2);
    }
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
