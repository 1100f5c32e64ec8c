<script lang="ts">
  /** Creates an empty folder, which is visible to the whole team and persists without contents. */
  import { action } from '../../client/action.svelte.ts';
  import ConfirmDialog from '../../ui/ConfirmDialog.svelte';
  import Field from '../../ui/Field.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { validateName } from '../../client/key-name.ts';
  import { t } from './messages.ts';
  import { bucketOfTyped } from '../../client/folder-names.ts';

  const app = getApp();
  let name = $state('');
  let tried = $state(false);
  const fault = $derived(validateName('bucket', name));
  const make = action(async () => {
    const bucket = await bucketOfTyped(name, app.client.claimFolder);
    // If the folder exists, just open it.
    if (app.buckets?.includes(bucket) !== true) await app.createdFolders.create(bucket);
    app.overlays.close();
    app.router.go({ screen: 'keys', bucket });
  });

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    tried = true;
    if (fault === null) void make.run();
  }
</script>

<ConfirmDialog
  title={t('newFolder')}
  testid="new-folder"
  label={t('newFolderSubmit')}
  confirmTestid="new-folder-make"
  form="new-folder"
  busy={make.isBusy}
  onClose={() => app.overlays.close()}
>
  <form id="new-folder" {onsubmit}>
    <Field
      label={t('newFolderName')}
      bind:value={name}
      error={make.error ?? (tried ? fault : null)}
      hint={t(app.isAlone ? 'newFolderHintAlone' : 'newFolderHint')}
      oninput={() => make.clearError()}
      data-testid="new-folder-name"
    />
  </form>
</ConfirmDialog>
