<script lang="ts">
  /** Offers the team's people to a device that has just joined. Before its admission, a device learns no names. */
  import { X } from '@lucide/svelte';
  import { visible } from '../../../../main/shared/visible.ts';
  import { formatNames } from '../../../client/format-names.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { otherDevices } from './groups.ts';
  import WhoDialog from './WhoDialog.svelte';
  import { t } from '../messages.ts';

  const app = getApp();
  const known = $derived(
    app.people.all
      .map((person) => ({ name: person.name, devices: otherDevices(person, app.status?.memberId) }))
      .filter(({ devices }) => devices.length > 0),
  );
  const namesake = $derived(known.find(({ name }) => name === app.people.me));
  let isChoosing = $state(false);

  function finish(): void {
    app.people.isNewcomer = false;
  }

  $effect(() => void (app.self?.role === 'founder' && finish()));
</script>

{#if known.length > 0}
  <Banner tone="info" testid="newcomer">
    <div class="offer button-row">
      {#if namesake === undefined}
        <p>{t('alreadyKnown')}</p>
        <Button onclick={() => (isChoosing = true)}>{t('chooseName')}</Button>
        <IconButton label={t('keepName')} onclick={finish}><X /></IconButton>
      {:else}
        <p>{t('namesake', { name: visible(namesake.name), devices: formatNames(namesake.devices) })}</p>
        <Button onclick={finish}>{t('thatIsMe')}</Button>
        <Button onclick={() => (isChoosing = true)}>{t('notMe')}</Button>
      {/if}
    </div>
  </Banner>
{/if}
{#if isChoosing}<WhoDialog {known} onDone={finish} onClose={() => (isChoosing = false)} />{/if}

<style>
  .offer {
    align-items: center;
  }
  p {
    flex: 1 1 12rem;
  }
</style>
