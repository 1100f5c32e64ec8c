<script lang="ts">
  /** Asks whether to encrypt the backups of an encrypted device, and then whether to delete the unencrypted ones. */
  import type { BackupSummary } from '../../../main/contract/index.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Banner from '../../ui/feedback/Banner.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import BackupForm from './BackupForm.svelte';
  import { BackupSettings } from './backup-settings.svelte.ts';
  import { t } from './messages.ts';

  const { question }: { question: NonNullable<BackupSummary['question']> } = $props();

  const app = getApp();
  const settings = new BackupSettings(app.client, () => void app.refreshTeam());
  /** The question whose dialog is open. The next question may arrive before that dialog closes. */
  let opened = $state<typeof question | null>(null);

  async function open(): Promise<void> {
    settings.request.clearError();
    await settings.refresh();
    opened = question;
  }

  function close(): void {
    opened = null;
    settings.request.clearError();
  }

  async function deletePlain(): Promise<void> {
    if (!(await settings.answerPlain({ action: 'delete' }))) return;
    close();
    notify('info', t('plainDeleted'));
  }
</script>

<Banner tone="warn" testid="backup-question">
  {t(question === 'encryption' ? 'askEncryption' : 'askPlain')}
  {#if opened === null}<ErrorText error={settings.request.error} small />{/if}
  {#snippet actions()}
    {#if question === 'encryption'}
      <Button onclick={() => void open()}>{t('addPassphrase')}</Button>
      <Button variant="ghost" onclick={() => void settings.keepUnencrypted()}>{t('keepUnencrypted')}</Button>
    {:else}
      <Button onclick={() => void open()}>{t('deletePlain')}</Button>
      <Button variant="ghost" onclick={() => void settings.answerPlain({ action: 'keep' })}>{t('keepPlain')}</Button>
    {/if}
  {/snippet}
</Banner>
{#if opened === 'encryption' && settings.state !== null}
  <BackupForm {settings} present={settings.state} onClose={close} />
{:else if opened === 'plainSets' && settings.state !== null}
  <ConfirmDialog
    title={t('deletePlainTitle')}
    description={t('deletePlainText')}
    label={t('deletePlainConfirm')}
    testid="delete-plain-backups"
    variant="danger"
    prefersCancel
    busy={settings.request.isBusy}
    error={settings.request.error}
    onConfirm={deletePlain}
    onClose={close}
  >
    <div class="stack-s">
      {#each settings.state.plainSets ?? [] as set (set)}
        <p class="small-print"><code>{visible(set)}</code></p>
      {/each}
      {#if settings.state.last?.complete === false}<p>{t('deletePlainIncomplete')}</p>{/if}
    </div>
  </ConfirmDialog>
{/if}

<style>
  code {
    overflow-wrap: anywhere;
  }
</style>
