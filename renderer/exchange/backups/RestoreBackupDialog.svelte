<script lang="ts">
  /** Chooses a daily backup and checks its passphrase. The import dialog then shows the preview. */
  import type { ListedBackup } from '../../../main/contract/index.ts';
  import { action } from '../../client/action.svelte.ts';
  import { displayMessageOf } from '../../client/client.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import DiskFolderField from '../../context/DiskFolderField.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import SelectField from '../../ui/controls/SelectField.svelte';
  import { backupLabel, isFullPath } from './backup-text.ts';
  import { t } from './messages.ts';

  /** The folder is listed when typing has paused for this long. */
  const PAUSE_MS = 400;

  const app = getApp();
  const id = $props.id();
  let dir = $state('');
  let found = $state.raw<readonly ListedBackup[]>([]);
  let folderError = $state<string | null>(null);
  let file = $state('');
  let passphrase = $state('');
  let timer: ReturnType<typeof setTimeout> | undefined;
  const chosen = $derived(found.find((one) => one.file === file));

  const opening = action(async () => {
    const isListed = found.length > 0;
    clearTimeout(timer);
    if (!isListed) await list(dir.trim());
    const listed = chosen;
    if (listed === undefined) return;
    // The field for the passphrase has only just appeared.
    if (listed.encrypted && !isListed) return;
    // The preview names what a damaged backup has lost, before anything is written.
    const backup = { file, salvage: true, ...(listed.encrypted && passphrase !== '' && { passphrase }) };
    const name = backupLabel(listed, found);
    // Opening the backup here reports a wrong passphrase beside its field.
    await app.client.stopJob({ id: (await app.client.openBackupRestore({ name, backup })).id });
    if (app.overlays.open === 'restore-backup') app.overlays.showBackup({ name, backup });
  });

  app.client.backups({}).then(
    (own) => (dir ||= own.dir ?? ''),
    () => undefined,
  );

  $effect(() => {
    const path = dir.trim();
    [found, folderError] = [[], null];
    opening.clearError();
    timer = isFullPath(path) ? setTimeout(() => void list(path), PAUSE_MS) : undefined;
    return () => clearTimeout(timer);
  });

  async function list(path: string): Promise<void> {
    const { backups, problem } = await app.client.listBackups({ dir: path }).then(
      (result) => ({ ...result, problem: t('noneFound') }),
      (thrown: unknown) => ({ backups: [], problem: displayMessageOf(thrown) }),
    );
    if (path !== dir.trim()) return;
    [found, file, folderError] = [backups, backups[0]?.file ?? '', backups.length === 0 ? problem : null];
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (isFullPath(dir.trim())) void opening.run();
    else folderError = t('folderNeeded');
  }
</script>

<ConfirmDialog
  title={t('restoreTitle')}
  description={t('restoreHint')}
  testid="restore-backup"
  label={t('proceed')}
  confirmTestid="restore-continue"
  form={id}
  busy={opening.isBusy}
  onClose={() => app.overlays.close()}
>
  <form class="stack-l" {id} {onsubmit}>
    <DiskFolderField label={t('folder')} bind:value={dir} error={folderError} />
    {#if found.length > 0}
      <SelectField label={t('day')} bind:value={file} data-testid="restore-day" onchange={() => opening.clearError()}>
        {#each found as backup (backup.file)}<option value={backup.file}>{backupLabel(backup, found)}</option>{/each}
      </SelectField>
    {/if}
    {#if chosen?.encrypted}
      <Field
        type="password"
        label={t('passphrase')}
        bind:value={passphrase}
        error={opening.error}
        data-testid="restore-passphrase"
      />
    {:else}
      <ErrorText error={opening.error} small />
    {/if}
  </form>
</ConfirmDialog>
