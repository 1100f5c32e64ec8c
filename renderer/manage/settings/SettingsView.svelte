<script lang="ts">
  /** Everyday settings. Technical ones are behind the link at the end. */
  import { HardDrive, Wrench } from '@lucide/svelte';
  import { SCREENS } from '../../context/screens.ts';
  import BackupsSection from '../../exchange/backups/BackupsSection.svelte';
  import DesktopSection from './DesktopSection.svelte';
  import EncryptionSection from './encryption/EncryptionSection.svelte';
  import NamesSection from './NamesSection.svelte';
  import RelaySection from './RelaySection.svelte';
  import SettingsPage from './SettingsPage.svelte';
  import AppearanceSection from './AppearanceSection.svelte';
  import LinkCard from './LinkCard.svelte';
  import TokensSection from './tokens/TokensSection.svelte';
  import { t } from './messages.ts';
</script>

<SettingsPage title={t('settings')} testid="settings">
  <NamesSection />
  <BackupsSection />
  <EncryptionSection />
  <RelaySection />
  <AppearanceSection />
  <DesktopSection />
  <TokensSection />
  <LinkCard
    route={{ screen: 'space' }}
    icon={HardDrive}
    title={SCREENS.space.label()}
    text={t('spaceHint')}
    testid="open-space"
  />
  <LinkCard
    route={{ screen: 'advanced' }}
    icon={Wrench}
    title={t('advanced')}
    text={t('advancedHint')}
    testid="open-advanced"
  />
</SettingsPage>
