<script lang="ts">
  import { SCREENS } from '../../context/screens.ts';
  import SpaceUsage from '../../status/space/SpaceUsage.svelte';
  import SettingsPage from './SettingsPage.svelte';
  import { t } from './messages.ts';
</script>

<SettingsPage
  title={SCREENS.space.label()}
  testid="space"
  parent={{ route: { screen: 'settings' }, label: t('settings') }}
>
  <SpaceUsage />
</SettingsPage>
