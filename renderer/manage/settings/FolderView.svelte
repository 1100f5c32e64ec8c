<script lang="ts">
  import { visibleFolder } from '../../client/folder-names.ts';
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
  title={t('settingsOf', { name: visibleFolder(bucket) })}
  testid="settings-folder"
  parent={{ route: { screen: 'keys', bucket }, label: visibleFolder(bucket) }}
>
  <BucketSection {bucket} />
  {#key bucket}<ExpirySection {bucket} />{/key}
  <MirrorSection {bucket} />
</SettingsPage>
