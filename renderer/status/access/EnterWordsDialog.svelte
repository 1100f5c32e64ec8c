<script lang="ts">
  /** Takes the recovery key, and makes this device an administrator. An administrator only checks it. */
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import WordsField from '../../ui/words/WordsField.svelte';
  import { t } from './messages.ts';

  const { onClose }: { onClose: () => void } = $props();

  const app = getApp();
  const isCheck = app.isAdmin;
  let words = $state('');
  const use = action(async () => {
    await app.client.useRecovery({ words });
    await app.refreshTeam();
    notify('success', t(isCheck ? 'wordsValid' : 'recovered'));
    onClose();
  });
</script>

<ConfirmDialog
  title={t('words')}
  description={t(isCheck ? 'checkText' : 'enterText')}
  label={t(isCheck ? 'check' : 'recover')}
  testid="enter-words-dialog"
  confirmTestid="use-words"
  busy={use.isBusy}
  error={use.error}
  onConfirm={() => use.run()}
  {onClose}
>
  <WordsField
    label={t('twelveWords')}
    bind:value={words}
    isInvalid={use.error !== null}
    oninput={() => use.clearError()}
  />
</ConfirmDialog>
