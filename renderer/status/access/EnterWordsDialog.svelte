<script lang="ts">
  /** Takes the recovery words, and makes this device an administrator. An administrator only checks them. */
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ConfirmDialog from '../../ui/ConfirmDialog.svelte';
  import { notify } from '../../ui/notices.ts';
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
  <label class="stack-s">
    {t('twelveWords')}
    <!-- Browsers store a field with autocomplete, and may send its text to a spelling service. -->
    <textarea
      class="text-box"
      rows="4"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      aria-invalid={use.error !== null}
      data-autofocus
      bind:value={words}
      oninput={() => use.clearError()}></textarea>
  </label>
</ConfirmDialog>

<style>
  textarea {
    height: auto;
    padding: var(--space-2) var(--space-3);
    font-family: var(--font-mono);
    resize: vertical;
  }
</style>
