<script lang="ts">
  /** Offers the choice of a person again, for a device that skipped it or joined without a window. */
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { knownPeople } from './groups.ts';
  import WhoDialog from './WhoDialog.svelte';
  import { t } from '../messages.ts';

  const app = getApp();
  const known = $derived(knownPeople(app.people.all, app.status?.memberId));
  const namesake = $derived(known.find(({ name }) => name === app.people.me));
  let isChoosing = $state(false);
  const close = (): void => void (isChoosing = false);
</script>

{#if known.length > 0 && app.self?.role !== 'founder'}
  <p class="small-print">
    {namesake === undefined ? t('alreadyKnown') : t('notNamesake', { name: visible(namesake.name) })}
    <button type="button" data-testid="choose-person" onclick={() => (isChoosing = true)}>{t('chooseName')}</button>
  </p>
{/if}
{#if isChoosing}<WhoDialog {known} onDone={close} onClose={close} />{/if}

<style>
  p {
    max-width: 60rem;
    padding-top: var(--space-2);
    overflow-wrap: anywhere;
  }
  button {
    padding: var(--space-1) 0;
    border: 0;
    background: none;
    color: var(--accent);
    text-decoration: underline;
    cursor: pointer;
  }
</style>
