<script lang="ts">
  /** Opens an encrypted data folder with its unlock words, and sets a new passphrase. */
  import type { LocalTeam } from '../../../main/contract/index.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import WordsField from '../../ui/words/WordsField.svelte';
  import { t } from './messages.ts';

  const { team, onClose }: { team: LocalTeam; onClose: () => void } = $props();

  const app = getApp();
  const form = $props.id();
  let words = $state('');
  let passphrase = $state('');
  let again = $state('');
  const isComplete = $derived(words.trim() !== '' && passphrase !== '' && again === passphrase);
  const opening = action(() => app.client.openTeam({ team: team.id, words, passphrase }));

  async function onsubmit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isComplete && (await opening.run())) onClose();
  }
</script>

<ConfirmDialog
  title={t('wordsTitle')}
  description={t('wordsText')}
  label={t('unlock')}
  {form}
  busy={opening.isBusy}
  waiting={!isComplete}
  error={opening.error}
  {onClose}
>
  <form id={form} class="stack" {onsubmit}>
    <WordsField label={t('twelveWords')} bind:value={words} isInvalid={false} oninput={() => opening.clearError()} />
    <Field type="password" label={t('newPassphrase')} bind:value={passphrase} />
    <Field
      type="password"
      label={t('repeatPassphrase')}
      bind:value={again}
      error={again === '' || again === passphrase ? null : t('passphrasesDiffer')}
    />
  </form>
</ConfirmDialog>
