<script lang="ts">
  /** A button that removes an empty folder. It is shown only for folders that were created explicitly. */
  import Button from '../../ui/controls/Button.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { displayMessageOf } from '../../client/client.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    bucket: string;
  }
  let { bucket }: Props = $props();
  const app = getApp();

  async function remove(): Promise<void> {
    const removed = bucket;
    try {
      await app.createdFolders.forget(removed);
      app.router.replace({ screen: 'keys' });
      app.undo.announce({ label: t('folderRemoved', { folder: visibleFolder(removed) }), undo: () => remake(removed) });
    } catch (error) {
      notify('error', t('folderNotRemoved', { folder: visibleFolder(removed), reason: displayMessageOf(error) }));
    }
  }

  async function remake(removed: string): Promise<void> {
    await app.createdFolders.create(removed);
    app.router.go({ screen: 'keys', bucket: removed });
  }
</script>

{#if !app.isPhone && app.createdFolders.all.includes(bucket)}
  <Button variant="ghost" data-testid="remove-folder" onclick={() => void remove()}>
    {t('removeFolder')}
  </Button>
{/if}
