<script lang="ts">
  /** Offers to encrypt this team, on a computer that encrypts another. A new team asks in `EncryptionStep` instead. */
  import { X } from '@lucide/svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import EncryptDialog from './EncryptDialog.svelte';
  import { t } from './messages.ts';
  import { dismissOffer, isOfferDismissed } from './offer.ts';
  import { encryptionQuery, pollObstacle } from './query.ts';

  const query = encryptionQuery(getApp());
  const encryption = $derived(query.value);
  let isDismissed = $state(isOfferDismissed());
  let isAsking = $state(false);

  $effect(() => (isAsking ? pollObstacle(query) : undefined));

  function dismiss(): void {
    isDismissed = true;
    dismissOffer();
  }
</script>

{#if !isDismissed && encryption?.enabled === false && encryption.converting === null && !encryption.needsChoice}
  <Banner tone="warn" testid="encryption-offer">
    {t('offer')}
    {#snippet actions()}
      <Button onclick={() => (isAsking = true)}>{t('offerAction')}</Button>
      <IconButton label={t('dismiss')} onclick={dismiss}><X /></IconButton>
    {/snippet}
  </Banner>
  {#if isAsking}<EncryptDialog {encryption} onClose={() => (isAsking = false)} />{/if}
{/if}
