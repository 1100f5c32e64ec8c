<script lang="ts">
  /** Everyday settings. Technical ones are behind the link at the end. */
  import { ChevronRight, HardDrive, Wrench } from '@lucide/svelte';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { SCREENS } from '../../context/screens.ts';
  import BackupsSection from '../../exchange/backups/BackupsSection.svelte';
  import DesktopSection from './DesktopSection.svelte';
  import NamesSection from './NamesSection.svelte';
  import RelaySection from './RelaySection.svelte';
  import SettingsPage from './SettingsPage.svelte';
  import AppearanceSection from './AppearanceSection.svelte';
  import { t } from './messages.ts';
</script>

<SettingsPage title={t('settings')} testid="settings">
  <NamesSection />
  <BackupsSection />
  <RelaySection />
  <AppearanceSection />
  <DesktopSection />
  <a class="door" href={hrefOf({ screen: 'space' })} data-testid="open-space">
    <HardDrive size={18} aria-hidden="true" />
    <span><strong>{SCREENS.space.label()}</strong><span class="text">{t('spaceHint')}</span></span>
    <ChevronRight size={16} aria-hidden="true" />
  </a>
  <a class="door" href={hrefOf({ screen: 'advanced' })} data-testid="open-advanced">
    <Wrench size={18} aria-hidden="true" />
    <span>
      <strong>{t('advanced')}</strong><span class="text">
        {t('advancedHint')}
      </span>
    </span>
    <ChevronRight size={16} aria-hidden="true" />
  </a>
</SettingsPage>

<style>
  .door {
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
  .door:hover {
    background: var(--surface-hover);
  }
  .door > :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  .door > span {
    flex: 1;
  }
  .text {
    display: block;
    color: var(--text-muted);
    font-size: var(--size-s);
  }
</style>
