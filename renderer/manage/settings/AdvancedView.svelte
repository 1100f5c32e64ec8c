<script lang="ts">
  /**
   * Advanced settings: links to the ring and the folder settings, the team's devices, and this device's key and
   * addresses.
   */
  import { ChevronRight, CircleDashed, FolderCog } from '@lucide/svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import DevicesSection from './DevicesSection.svelte';
  import DeviceSection from './DeviceSection.svelte';
  import KeySection from './KeySection.svelte';
  import SettingsPage from './SettingsPage.svelte';
  import { SCREENS } from '../../context/screens.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const folder = $derived(app.buckets?.[0]);
</script>

<SettingsPage title={t('advanced')} testid="advanced" parent={{ route: { screen: 'settings' }, label: t('settings') }}>
  <nav aria-label={t('advanced')}>
    <a href={hrefOf({ screen: 'ring' })} data-testid="open-ring">
      <CircleDashed size={18} aria-hidden="true" /><span>
        <strong>{SCREENS.ring.label()}</strong><span class="text">{t('ringHint')}</span>
      </span><ChevronRight size={16} aria-hidden="true" />
    </a>
    {#if folder === undefined}
      <p data-testid="no-folder">
        <FolderCog size={18} aria-hidden="true" /><span>
          <strong>{t('folders')}</strong><span class="text">{t('noFolderYet')}</span>
        </span>
      </p>
    {:else}
      <a href={hrefOf({ screen: 'folder', bucket: folder })} data-testid="open-folder-settings">
        <FolderCog size={18} aria-hidden="true" /><span>
          <strong>{t('folders')}</strong><span class="text">
            {t('foldersHint')}
          </span>
        </span><ChevronRight size={16} aria-hidden="true" />
      </a>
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
  nav > * {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
    color: var(--text);
    text-decoration: none;
  }
  a:hover {
    background: var(--surface-hover);
  }
  nav :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  nav > * > span {
    flex: 1;
    min-width: 0;
  }
  .text {
    display: block;
    color: var(--text-muted);
    font-size: var(--size-s);
  }
</style>
