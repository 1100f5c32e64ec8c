<script lang="ts">
  import MirrorSection from '../../exchange/mirror/MirrorSection.svelte';
  import ExpirySection from '../expiry/ExpirySection.svelte';
  import BucketSection from './BucketSection.svelte';
  import SettingsPage from './SettingsPage.svelte';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
  }
  let { bucket }: Props = $props();
</script>

<SettingsPage
  title={t('folders')}
  testid="settings-folder"
  parent={{ route: { screen: 'advanced' }, label: t('advanced') }}
>
  <BucketSection {bucket} />
  {#key bucket}<ExpirySection {bucket} />{/key}
  <MirrorSection {bucket} />
</SettingsPage>
