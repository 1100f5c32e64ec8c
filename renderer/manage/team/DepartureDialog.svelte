<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { writerAt, writerText } from '../../client/writer.ts';
  import type { Departure } from './departure.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    departure: Departure;
    team: string;
    /** Whether this device has changes that the team refused after its demotion. */
    hasKept: boolean;
  }
  let { departure, team, hasKept }: Props = $props();

  const words = $derived.by(() => {
    const { asked, alone } = departure;
    if (asked?.kind === 'remove') {
      return {
        title: t('removeTitle', { name: writerText(writerAt(asked.member)) }),
        text: t('removeText'),
        action: t('remove'),
      };
    }
    return { title: t('leaveTitle', { team }), text: alone ? t('leaveAloneText') : t('leaveText'), action: t('leave') };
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
    {#if hasKept && departure.asked.kind === 'leave'}<p data-testid="leave-kept">
        <strong>{t('leaveKept')}</strong>
      </p>{/if}
    {#if departure.error !== null}<p class="error" role="alert">{departure.error}</p>{/if}
    {#snippet footer()}
      <Button onclick={() => departure.cancel()}>{t('cancel')}</Button>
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
