<script lang="ts">
  /** Creates an empty folder, which is visible to the whole team and persists without contents. */
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Field from '../../ui/Field.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { messageOf } from '../../client/client.ts';
  import { validateName } from '../../client/key-name.ts';
  import { t } from './messages.ts';

  const app = getApp();
  let name = $state('');
  let tried = $state(false);
  let isMaking = $state(false);
  let trouble = $state<string | null>(null);
  const fault = $derived(validateName('bucket', name));

  async function make(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    tried = true;
    if (fault !== null || isMaking) return;
    isMaking = true;
    try {
      const bucket = name.normalize('NFC');
      // If the folder exists, just open it.
      if (app.buckets?.includes(bucket) !== true) await app.createdFolders.create(bucket);
      app.overlays.close();
      app.router.go({ screen: 'keys', bucket });
    } catch (error) {
      trouble = messageOf(error);
    } finally {
      isMaking = false;
    }
  }
</script>

<Dialog open title={t('newFolder')} testid="new-folder" onClose={() => app.overlays.close()}>
  <form id="new-folder" onsubmit={make}>
    <Field
      label={t('newFolderName')}
      bind:value={name}
      error={trouble ?? (tried ? fault : null)}
      hint={t(app.isAlone ? 'newFolderHintAlone' : 'newFolderHint')}
      oninput={() => (trouble = null)}
      data-testid="new-folder-name"
    />
  </form>
  {#snippet footer()}
    <Button onclick={() => app.overlays.close()}>{t('cancel')}</Button>
    <Button variant="primary" type="submit" form="new-folder" busy={isMaking} data-testid="new-folder-make">
      {t('newFolderSubmit')}
    </Button>
  {/snippet}
</Dialog>
