<script lang="ts">
  /** The section of Team that switches access on, and then says what this device may do. */
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import { whomToAsk } from './access-text.ts';
  import EnableAccess from './EnableAccess.svelte';
  import { t } from './messages.ts';
  import RecoveryRow from './RecoveryRow.svelte';

  const app = getApp();
  const isOn = $derived(app.status?.teamAccess.enabled === true);
  let isAsking = $state(false);
  let isCreatingWords = $state(false);
  let heading = $state<HTMLElement>();

  function onEnabled(): void {
    isAsking = false;
    notify('success', t('enabled'));
    // The button that opened the dialog is gone.
    heading?.focus();
    isCreatingWords = true;
  }

  $effect(() =>
    app.actions.offer([
      { id: 'enable-access', label: t('heading'), detail: t('setUp'), can: () => !isOn, run: () => (isAsking = true) },
    ]),
  );
</script>

<section aria-labelledby="who-may" data-testid="access">
  <div>
    <h2 id="who-may" tabindex="-1" bind:this={heading}>{t('heading')}</h2>
    {#if !isOn}
      <p class="small-print">{t('offText')}</p>
    {:else if app.isAdmin}
      <p class="small-print">{t('adminText')}</p>
    {:else}
      <p class="small-print" data-testid="ask-admin">
        {t(app.isReader ? 'readerText' : 'editorText')}
        {whomToAsk(app.isReader ? 'askToWrite' : 'askAboutTeam', app.members)}
      </p>
    {/if}
  </div>
  {#if isOn}
    <RecoveryRow bind:isCreating={isCreatingWords} />
  {:else}
    <Button data-testid="set-up-access" onclick={() => (isAsking = true)}>{t('setUp')}</Button>
  {/if}
</section>
{#if isAsking && !isOn}
  <Dialog open title={t('enableTitle')} testid="access-dialog" onClose={() => (isAsking = false)}>
    <EnableAccess {onEnabled} />
  </Dialog>
{/if}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    max-width: 60rem;
    margin-top: var(--space-6);
  }

  h2 {
    font-size: var(--size-l);
  }
</style>
