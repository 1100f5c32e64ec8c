<script lang="ts">
  /** The last step of joining: asks whose device this is. Before its admission, a device learns no names. */
  import { onMount, type Snippet } from 'svelte';
  import { visible } from '../../../../main/shared/visible.ts';
  import { formatNames } from '../../../client/format-names.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { recoverFocus } from '../../../ui/keyboard/focus.ts';
  import WelcomePage from '../WelcomePage.svelte';
  import { knownPeople } from './groups.ts';
  import WhoDialog from './WhoDialog.svelte';
  import { joinedText } from '../joined-text.ts';
  import { t } from '../messages.ts';

  let { banners }: { banners: Snippet } = $props();

  const app = getApp();
  const known = $derived(knownPeople(app.people.all, app.status?.memberId));
  const namesake = $derived(known.find(({ name }) => name === app.people.me));
  let isLoaded = $state(false);
  let isChoosing = $state(false);
  const hasQuestion = $derived(known.length > 0 && app.self?.role !== 'founder');

  function finish(): void {
    app.people.isNewcomer = false;
  }

  onMount(async () => {
    await app.people.refresh();
    isLoaded = true;
    if (hasQuestion) recoverFocus();
  });
  $effect(() => void (isLoaded && !hasQuestion && finish()));
</script>

{#if isLoaded && hasQuestion}
  <WelcomePage {banners} title={joinedText(app.status)} testid="newcomer" width="30rem">
    {#snippet intro()}<p>{t('whoHint')}</p>{/snippet}
    <h2>
      {namesake === undefined
        ? t('alreadyKnown')
        : t('namesake', { name: visible(namesake.name), devices: formatNames(namesake.devices) })}
    </h2>
    <div class="button-row">
      <Button variant="primary" data-testid="newcomer-done" onclick={finish}>
        {t(namesake === undefined ? 'keepName' : 'thatIsMe')}
      </Button>
      <Button onclick={() => (isChoosing = true)}>{t(namesake === undefined ? 'chooseName' : 'notMe')}</Button>
    </div>
  </WelcomePage>
{/if}
{#if isChoosing}<WhoDialog {known} onDone={finish} onClose={() => (isChoosing = false)} />{/if}

<style>
  h2 {
    font-size: var(--size-l);
    overflow-wrap: anywhere;
    text-align: center;
    text-wrap: balance;
  }
  .button-row {
    justify-content: center;
  }
</style>
