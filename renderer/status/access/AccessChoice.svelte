<script lang="ts">
  /** Chooses what a new device may do. While access is off, a limit offers to switch it on. */
  import type { Access } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { ACCESS_OPTIONS } from './access-text.ts';
  import EnableAccess from './EnableAccess.svelte';
  import { t } from './messages.ts';
  import NewWordsDialog from './NewWordsDialog.svelte';

  interface Props {
    value: Access;
  }
  let { value = $bindable() }: Props = $props();

  const app = getApp();
  const isOn = $derived(app.status?.teamAccess.enabled === true);
  let select = $state<HTMLElement>();
  /** A recovery key is offered once access has been switched on here. */
  let words = $state<'offered' | 'creating' | null>(null);

  function showOffer(isOffered: boolean): void {
    words = isOffered ? 'offered' : null;
    select?.focus();
  }
</script>

<div class={['choice', { covered: words === 'creating' }]}>
  <label>
    {t('newDevice')}
    <select bind:this={select} bind:value data-testid="access-choice">
      {#each ACCESS_OPTIONS as level (level)}
        <option value={level}>{t(level === 'admin' && !isOn ? 'likeEverybody' : `${level}May`)}</option>
      {/each}
    </select>
  </label>
  {#if !isOn && value !== 'admin'}
    <p>{t('needsEnabling')}</p>
    <EnableAccess onEnabled={() => showOffer(true)} />
  {:else if words !== null}
    <p class="small-print">{t('wordsOffer')}</p>
    <div><Button data-testid="offer-words" onclick={() => (words = 'creating')}>{t('createWords')}</Button></div>
  {/if}
</div>
{#if words === 'creating'}<NewWordsDialog onClose={(isCreated) => showOffer(!isCreated)} />{/if}

<style>
  .choice {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  /* All dialogs share one layer, so the invitation would show around the words. */
  :global(.dialog):has(.covered) {
    opacity: 0;
  }

  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    font-weight: var(--weight-medium);
  }

  select {
    max-width: 100%;
    font-weight: 400;
  }
</style>
