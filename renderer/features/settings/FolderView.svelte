<script lang="ts">
  /** How one folder is kept. */
  import BucketSection from './BucketSection.svelte';
  import SettingsPage from './SettingsPage.svelte';

  interface Props {
    bucket: string;
  }
  let { bucket }: Props = $props();
</script>

<SettingsPage title="Folders" testid="settings-folder" above={{ route: { screen: 'advanced' }, words: 'Advanced' }}>
  <BucketSection {bucket} />
</SettingsPage>
