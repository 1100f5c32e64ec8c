<script lang="ts">
  /** The choice of a key protection, and the fields of a passphrase. */
  import { KeyRound, LockKeyhole, LockOpen } from '@lucide/svelte';
  import ChoiceCard from '../../ui/controls/ChoiceCard.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import type { ProtectionChoice } from './access-text.ts';
  import type { KeyProtection } from './key-protection.svelte.ts';
  import { t } from './messages.ts';

  const ICONS = { nothing: LockOpen, keychain: LockKeyhole, passphrase: KeyRound } as const;

  const { protection, choices }: { protection: KeyProtection; choices: readonly ProtectionChoice[] } = $props();
</script>

{#if choices.length > 1}
  <fieldset disabled={protection.changing.isBusy}>
    <legend class="visually-hidden">{t('protectKeyWith')}</legend>
    {#each choices as { value, label: words, detail, canChoose } (value)}
      {const Icon = $derived(ICONS[value])}
      {const cannot = $derived(!canChoose && protection.current !== value)}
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
{/if}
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

<style>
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
</style>
