<script lang="ts">
  /** The steps that switch encryption on. The window keeps the unlock words only in this component's state. */
  import type { DataEncryption } from '../../../../main/contract/index.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { errorText } from '../../../client/error-text.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import WordsField from '../../../ui/words/WordsField.svelte';
  import { protectionChoices } from '../access-text.ts';
  import { KeyProtection } from '../key-protection.svelte.ts';
  import KeyFields from '../KeyFields.svelte';
  import { t } from './messages.ts';
  import { dismissOffer } from './offer.ts';
  import PlainList from './PlainList.svelte';
  import UnlockSheet from './UnlockSheet.svelte';

  interface Props {
    encryption: DataEncryption;
    /** The name of a team that this member is about to create or join. The user may then decline. */
    newTeam?: string;
    onClose: () => void;
  }
  const { encryption, newTeam, onClose }: Props = $props();

  const app = getApp();
  const form = $props.id();
  const protection = new KeyProtection(app);
  const choices = $derived(
    protectionChoices(app.desktop.state?.keychain ?? null, true).filter(({ canChoose }) => canChoose),
  );
  const team = $derived(newTeam ?? app.teamTitle);
  let step = $state<'about' | 'protect' | 'passphrase' | 'words' | 'confirm'>('about');
  let words = $state.raw<readonly string[]>([]);
  let typed = $state('');
  const obstacle = $derived(
    step === 'about' && encryption.obstacle !== null && encryption.obstacle.reason !== 'keyUnprotected'
      ? errorText(encryption.obstacle.error)
      : null,
  );
  const needsProtection = $derived(protection.current === 'nothing');
  const isIncomplete = $derived(
    step === 'confirm'
      ? typed.trim() === ''
      : (step === 'protect' || step === 'passphrase') && needsProtection && !protection.canChange,
  );
  const stepping = action((work: () => Promise<void>) => work());

  /** Fetches the words each time, because a restarted member has new ones. */
  async function showWords(): Promise<void> {
    words = (await app.client.setDataEncryption({ enabled: true })).words?.split(' ') ?? [];
    step = 'words';
  }

  async function advance(): Promise<void> {
    if (step === 'confirm') {
      await app.client.setDataEncryption({ enabled: true, words: typed });
      onClose();
    } else if (step === 'words') {
      step = 'confirm';
    } else if (step === 'about' && needsProtection) {
      protection.choose(choices[0]?.value ?? 'passphrase');
      step = choices.length > 1 ? 'protect' : 'passphrase';
    } else {
      await protection.change();
      if (protection.changing.error === null) await showWords();
    }
  }

  async function decline(): Promise<void> {
    await app.client.setDataEncryption({ enabled: false });
    dismissOffer();
    onClose();
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (obstacle === null && !isIncomplete) void stepping.run(advance);
  }

  function cancel(): void {
    if (stepping.isBusy) return;
    if (protection.confirmation !== '') notify('info', t('protectionStays'));
    onClose();
  }
</script>

<ConfirmDialog
  title={t(`${step}Title`)}
  description={step === 'about' ? t(newTeam === undefined ? 'aboutText' : 'newTeamText', { team }) : t(`${step}Text`)}
  label={t(step === 'confirm' ? 'encrypt' : 'next')}
  {step}
  {form}
  testid="encrypt-dialog"
  busy={stepping.isBusy}
  waiting={obstacle !== null || isIncomplete}
  error={stepping.error ?? obstacle}
  onClose={cancel}
>
  <form id={form} class="stack" {onsubmit}>
    {#if step === 'about'}
      <div class="stack-s">
        <h3>{t('staysPlain')}</h3>
        <PlainList places={encryption.staysPlain} />
      </div>
    {:else if step === 'words'}
      <UnlockSheet {words} {team} name={app.status?.name ?? ''} />
    {:else if step === 'confirm'}
      <WordsField
        label={t('twelveWords')}
        bind:value={typed}
        isInvalid={stepping.error !== null}
        oninput={() => stepping.clearError()}
      />
    {:else}
      <KeyFields {protection} {choices} />
    {/if}
  </form>
  {#snippet alternative()}
    {#if step === 'words'}
      <Button data-autofocus onclick={() => window.print()}>{t('print')}</Button>
    {:else if step === 'confirm'}
      <Button onclick={() => void stepping.run(showWords)}>{t('back')}</Button>
    {:else if step === 'about' && newTeam !== undefined}
      <Button variant="ghost" onclick={() => void stepping.run(decline)}>{t('decline')}</Button>
    {/if}
  {/snippet}
</ConfirmDialog>

<style>
  form {
    container-type: inline-size;
  }
  h3 {
    font-size: inherit;
  }
</style>
