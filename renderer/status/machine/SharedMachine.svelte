<script lang="ts">
  /** Names the members that count as the same computer as this one, and offers a machine ID of its own. */
  import { action } from '../../client/action.svelte.ts';
  import { formatNames } from '../../client/format-names.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';

  /** `isNamed`: the text above already names the members. */
  const { isNamed = false }: { isNamed?: boolean } = $props();
  const app = getApp();
  const twins = $derived(
    app.members.filter(
      ({ self, machine, status, access }) =>
        !self && machine === app.self?.machine && access !== 'reader' && status !== 'left' && status !== 'removed',
    ),
  );
  const setOwn = async (own: boolean): Promise<void> => void (await app.client.setMachine({ own }));
  const separate = action(async () => {
    await setOwn(true);
    app.undo.announce({ label: t('ownMachineSet'), undo: () => setOwn(false) });
  });
</script>

{#if twins.length > 0 && !app.isPhone && !app.isReader}
  <div class="stack-s" data-testid="shared-machine">
    <p class="fine-print">
      {#if !isNamed}{t('sharedMachine', { names: formatNames(twins.map(({ name }) => name)) })}{/if}
      {t('sharedMachineAdvice')}
    </p>
    <Button data-testid="own-machine" disabled={separate.isBusy} onclick={() => void separate.run()}>
      {t('ownMachine')}
    </Button>
    <ErrorText error={separate.error} />
  </div>
{/if}

<style>
  div {
    align-items: flex-start;
    justify-items: start;
    max-width: 60rem;
    padding-block: var(--space-2);
  }
</style>
