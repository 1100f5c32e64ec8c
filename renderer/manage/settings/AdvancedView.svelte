<script lang="ts">
  /**
   * Advanced settings: links to the ring and the folder settings, the team's devices, and this device's key and
   * addresses.
   */
  import { CircleDashed, FolderCog } from '@lucide/svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import DevicesSection from './DevicesSection.svelte';
  import DeviceSection from './DeviceSection.svelte';
  import KeySection from './KeySection.svelte';
  import SettingsPage from './SettingsPage.svelte';
  import { SCREENS } from '../../context/screens.ts';
  import LinkCard from './LinkCard.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const folder = $derived(app.buckets?.[0]);
</script>

<SettingsPage title={t('advanced')} testid="advanced" parent={{ route: { screen: 'settings' }, label: t('settings') }}>
  <nav aria-label={t('advanced')}>
    <LinkCard
      route={{ screen: 'ring' }}
      icon={CircleDashed}
      title={SCREENS.ring.label()}
      text={t('ringHint')}
      testid="open-ring"
    />
    {#if folder === undefined}
      <LinkCard icon={FolderCog} title={t('folders')} text={t('noFolderYet')} testid="no-folder" />
    {:else}
      <LinkCard
        route={{ screen: 'folder', bucket: folder }}
        icon={FolderCog}
        title={t('folders')}
        text={t('foldersHint')}
        testid="open-folder-settings"
      />
    {/if}
  </nav>
  <DevicesSection />
  <KeySection />
  <DeviceSection />
</SettingsPage>

<style>
  nav {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
    gap: var(--space-3);
  }
</style>
