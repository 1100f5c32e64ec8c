<script lang="ts">
  /** Chooses the folder, the number of backups and the passphrase. */
  import { untrack } from 'svelte';
  import type { BackupState } from '../../../main/contract/index.ts';
  import DiskFolderField from '../../context/DiskFolderField.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import type { BackupSettings } from './backup-settings.svelte.ts';
  import { isFullPath } from './backup-text.ts';
  import { t } from './messages.ts';

  const KEEP_MAX = 1_000;
  const PASSPHRASE_CHARS_MIN = 8;

  interface Props {
    settings: BackupSettings;
    present: BackupState;
    onClose: () => void;
  }
  const { settings, present, onClose }: Props = $props();
  const id = $props.id();

  const before = untrack(() => present);
  let dir = $state(before.dir ?? '');
  let keep = $state(String(before.keep));
  const isProtectedByDefault = before.encrypted || before.needsChoice === true;
  let isProtected = $state(isProtectedByDefault);
  let passphrase = $state('');
  let again = $state('');
  let isSubmitted = $state(false);

  const hasNewPassphrase = $derived(isProtected && (passphrase !== '' || !before.encrypted));
  const errors = $derived({
    dir: isFullPath(dir.trim()) ? null : t('folderNeeded'),
    keep: /^[1-9]\d*$/.test(keep.trim()) && Number(keep) <= KEEP_MAX ? null : t('keepInvalid', { max: KEEP_MAX }),
    passphrase:
      hasNewPassphrase && passphrase.length < PASSPHRASE_CHARS_MIN
        ? t('passphraseShort', { min: PASSPHRASE_CHARS_MIN })
        : null,
    again: isProtected && again !== passphrase ? t('passphrasesDiffer') : null,
  });

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    isSubmitted = true;
    if (Object.values(errors).some((error) => error !== null)) return;
    // Sending the folder creates a set in it. Unless the user is answering a failure, that could hide a missing drive.
    const isChosen = dir.trim() !== before.dir || before.error !== undefined;
    const isSaved = await settings.save({
      ...(isChosen && { dir: dir.trim() }),
      keep: Number(keep),
      ...(hasNewPassphrase && { passphrase }),
      ...(isProtectedByDefault && !isProtected && { passphrase: null }),
    });
    if (isSaved) onClose();
  }
</script>

<ConfirmDialog
  title={t('backups')}
  description={t('offHint')}
  testid="backup-form"
  label={t('save')}
  confirmTestid="backup-save"
  form={id}
  busy={settings.request.isBusy}
  {onClose}
>
  <form class="stack-l" {id} onsubmit={(event) => void submit(event)}>
    <DiskFolderField
      label={t('folder')}
      bind:value={dir}
      error={isSubmitted ? (errors.dir ?? settings.request.error) : null}
    />
    <Field
      label={t('keep')}
      hint={t('keepHint')}
      inputmode="numeric"
      bind:value={keep}
      error={isSubmitted ? errors.keep : null}
      data-testid="backup-keep"
    />
    <label><input type="checkbox" bind:checked={isProtected} data-testid="backup-protect" />{t('protect')}</label>
    {#if isProtected}
      <Field
        type="password"
        label={t(before.encrypted ? 'newPassphrase' : 'passphrase')}
        hint={t(hasNewPassphrase ? 'passphraseHint' : 'passphraseKept')}
        bind:value={passphrase}
        error={isSubmitted ? errors.passphrase : null}
        data-testid="backup-passphrase"
      />
      <Field
        type="password"
        label={t('repeatPassphrase')}
        bind:value={again}
        error={isSubmitted ? errors.again : null}
        data-testid="backup-again"
      />
    {/if}
    {#if before.last !== null && (isProtected !== before.encrypted || dir.trim() !== before.dir)}
      <p class="small-print">{t('earlierStay')}</p>
    {/if}
  </form>
</ConfirmDialog>

<style>
  label {
    display: flex;
    gap: var(--space-2);
    align-items: baseline;
  }
</style>
