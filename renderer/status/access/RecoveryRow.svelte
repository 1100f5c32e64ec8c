<script lang="ts">
  /** Says whether the team has a recovery key, and offers to create or enter it. */
  import { formatNames } from '../../client/format-names.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { adminsAmong } from './access-text.ts';
  import EnterWordsDialog from './EnterWordsDialog.svelte';
  import { t } from './messages.ts';
  import NewWordsDialog from './NewWordsDialog.svelte';
  import { recoveryQuery } from './recovery-query.ts';

  let { isCreating = $bindable() }: { isCreating: boolean } = $props();

  const app = getApp();
  const recovery = recoveryQuery();
  const exists = $derived(recovery.value?.exists === true);
  /** Words are of no use without another device to type them on. */
  const hasTeammates = $derived(app.members.some(({ self, status }) => !self && status === 'up'));
  let isEntering = $state(false);

  $effect(() =>
    app.actions.offerGroup(t('heading'), [
      { id: 'create-words', needs: 'admin', label: t('createWords'), run: () => (isCreating = true) },
      { id: 'enter-words', label: t('enterWords'), can: () => !app.isAdmin, run: () => (isEntering = true) },
    ]),
  );
</script>

{#if recovery.value !== null}
  {const creators = $derived(recovery.value.createdBy.map((member) => app.nameOf(member)))}
  <div class="row" data-testid="recovery">
    <div class="text">
      <h3>{t('words')}</h3>
      {#if exists}
        <p class="small-print" data-testid="has-words">{t('hasWords', { names: formatNames(creators, 3) })}</p>
      {:else if app.isAdmin && hasTeammates && adminsAmong(app.members).length === 1}
        <p class="small-print warning" data-testid="only-admin">{t('onlyAdmin')}</p>
      {:else}
        <p class="small-print">{t('noWords')}</p>
      {/if}
    </div>
    <div class="button-row">
      {#if exists || !app.isAdmin}
        <Button data-testid="enter-words" onclick={() => (isEntering = true)}>
          {t(app.isAdmin ? 'checkWords' : 'enterWords')}
        </Button>
      {/if}
      {#if app.isAdmin}
        <Button data-testid="create-words" onclick={() => (isCreating = true)}>
          {t(exists ? 'replaceWords' : 'createWords')}
        </Button>
      {/if}
    </div>
  </div>
{/if}
{#if isCreating}<NewWordsDialog replaces={exists} onClose={() => (isCreating = false)} />{/if}
{#if isEntering}<EnterWordsDialog onClose={() => (isEntering = false)} />{/if}

<style>
  .row {
    display: flex;
    flex-basis: 100%;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-4);
    margin-top: var(--space-2);
  }
  .text {
    flex: 1 1 16rem;
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: var(--size-m);
    font-weight: var(--weight-medium);
  }
  .warning {
    color: var(--warn);
  }
</style>
