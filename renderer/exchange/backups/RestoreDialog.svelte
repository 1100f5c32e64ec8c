<script lang="ts">
  /** Chooses a daily backup and checks its passphrase. The import dialog then shows the preview. */
  import type { ListedBackup } from '../../../main/contract/index.ts';
  import { messageOf } from '../../client/client.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import DiskFolderField from '../../context/DiskFolderField.svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Field from '../../ui/Field.svelte';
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
  let error = $state<string | null>(null);
  let isOpening = $state(false);
  const chosen = $derived(found.find((one) => one.file === file));

  app.client.backups({}).then(
    (own) => (dir ||= own.dir ?? ''),
    () => undefined,
  );

  $effect(() => {
    const path = dir.trim();
    [found, folderError, error] = [[], null, null];
    const timer = isFullPath(path) ? setTimeout(() => void list(path), PAUSE_MS) : undefined;
    return () => clearTimeout(timer);
  });

  async function list(path: string): Promise<void> {
    const { backups, problem } = await app.client.listBackups({ dir: path }).then(
      (result) => ({ ...result, problem: t('noneFound') }),
      (thrown: unknown) => ({ backups: [], problem: messageOf(thrown) }),
    );
    if (path !== dir.trim()) return;
    [found, file, folderError] = [backups, backups[0]?.file ?? '', backups.length === 0 ? problem : null];
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!isFullPath(dir.trim())) folderError = t('folderNeeded');
    if (chosen === undefined || isOpening) return;
    const backup = { file, ...(chosen.encrypted && passphrase !== '' && { passphrase }) };
    const name = backupLabel(chosen, found);
    [isOpening, error] = [true, null];
    try {
      // Opening the backup here reports a wrong passphrase beside its field.
      await app.client.stopJob({ id: (await app.client.openBackupRestore({ name, backup })).id });
      if (app.overlays.open === 'restore-backup') app.overlays.showBackup({ name, backup });
    } catch (thrown) {
      error = messageOf(thrown);
    } finally {
      isOpening = false;
    }
  }
</script>

<Dialog
  open
  title={t('restoreTitle')}
  description={t('restoreHint')}
  testid="restore-backup"
  onClose={() => app.overlays.close()}
>
  <form {id} onsubmit={(event) => void submit(event)}>
    <DiskFolderField label={t('folder')} bind:value={dir} error={folderError} />
    {#if found.length > 0}
      <label>
        {t('day')}
        <select bind:value={file} data-testid="restore-day" onchange={() => (error = null)}>
          {#each found as backup (backup.file)}<option value={backup.file}>{backupLabel(backup, found)}</option>{/each}
        </select>
      </label>
    {/if}
    {#if chosen?.encrypted}
      <Field type="password" label={t('passphrase')} bind:value={passphrase} {error} data-testid="restore-passphrase" />
    {:else if error !== null}
      <p role="alert">{error}</p>
    {/if}
  </form>
  {#snippet footer()}
    <Button onclick={() => app.overlays.close()}>{t('cancel')}</Button>
    <Button type="submit" form={id} variant="primary" busy={isOpening} data-testid="restore-continue">
      {t('proceed')}
    </Button>
  {/snippet}
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--space-4);
  }
  label {
    display: grid;
    gap: var(--space-1);
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  select {
    width: 100%;
    height: max(2.25rem, var(--control-height));
    padding: 0 var(--space-2);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--text);
    font-weight: 400;
  }
  p {
    color: var(--danger);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
</style>
