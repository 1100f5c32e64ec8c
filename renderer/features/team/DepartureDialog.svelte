<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { writerAt, writerWords } from '../../client/writer.ts';
  import type { Departure } from './departure.svelte.ts';

  interface Props {
    departure: Departure;
    team: string;
  }
  let { departure, team }: Props = $props();

  const words = $derived.by(() => {
    const { asked, alone } = departure;
    if (asked?.kind === 'remove') {
      return {
        title: `Remove ${writerWords(writerAt(asked.member))}?`,
        text: 'For a device that will not come back. Every other device refuses it from now on, and keeps its share of the copies. It cannot be undone: to come back it needs a new invitation, and is then a new member. What was written on it alone stays there until then.',
        action: 'Remove',
      };
    }
    return {
      title: `Leave ${team}?`,
      text: alone
        ? 'Nobody else is in the team. Its records are kept on this device, and can be brought into the next team that you start or join.'
        : 'This device first hands over what it keeps, and serves until that is done. Then its records are set aside in its data folder, and no longer shown here.',
      action: 'Leave',
    };
  });
</script>

{#if departure.asked !== null}
  <Dialog
    open
    title={words.title}
    description={words.text}
    testid="departure-dialog"
    onClose={() => departure.cancel()}
  >
    {#if departure.error !== null}<p class="error" role="alert">{departure.error}</p>{/if}
    {#snippet footer()}
      <Button onclick={() => departure.cancel()}>Cancel</Button>
      <Button
        variant="danger"
        busy={departure.busy}
        data-testid="confirm-departure"
        onclick={() => void departure.confirm()}
      >
        {words.action}
      </Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  .error {
    color: var(--danger);
  }
</style>
