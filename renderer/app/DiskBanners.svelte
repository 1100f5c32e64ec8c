<script lang="ts">
  /** The banners about this computer's files, which a phone does not show. */
  import { getApp } from '../context/app.svelte.ts';
  import MirrorBanners from '../exchange/mirror/MirrorBanners.svelte';
  import { getFirstSync } from '../manage/team/first-sync.svelte.ts';

  const app = getApp();
  const firstSync = getFirstSync();
  const question = $derived(app.status?.backup?.question);
</script>

<MirrorBanners />
{#if question !== undefined}
  {#await import('../exchange/backups/BackupQuestion.svelte') then banner}<banner.default {question} />{/await}
{/if}
<!-- The page of the first sync closes by itself, which would close the offer's dialog too. -->
{#if !firstSync.isShown && app.otherTeams.some(({ hasEncryptedData }) => hasEncryptedData)}
  {#await import('../manage/settings/encryption/EncryptionOffer.svelte') then offer}<offer.default />{/await}
{/if}
