<script lang="ts">
  /** The banners about this computer's files, which a phone does not show. */
  import { getApp } from '../context/app.svelte.ts';
  import MirrorBanners from '../exchange/mirror/MirrorBanners.svelte';

  const app = getApp();
</script>

<MirrorBanners />
{#if app.otherTeams.some(({ hasEncryptedData }) => hasEncryptedData)}
  {#await import('../manage/settings/encryption/EncryptionOffer.svelte') then offer}<offer.default />{/await}
{/if}
