<script lang="ts">
  import { writerOfMember, writerText } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import RevokesWords from '../../status/access/RevokesWords.svelte';
  import RemovalEffects from '../../status/removal/RemovalEffects.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import type { Departure } from './departure.svelte.ts';
  import AffectedDevices from './people/AffectedDevices.svelte';
  import { t } from './messages.ts';

  interface Props {
    departure: Departure;
    team: string;
    /** Whether this device has changes that the team refused after its demotion. */
    hasKept: boolean;
  }
  let { departure, team, hasKept }: Props = $props();

  const app = getApp();
  let effects = $state<ReturnType<typeof RemovalEffects>>();
  const isBlocked = $derived(effects?.isAccepted() === false);
  const departing = $derived.by(() => {
    const { asked } = departure;
    if (asked?.kind === 'person') return asked.group.members;
    return asked?.kind === 'remove' ? [asked.member] : app.members.filter(({ self }) => self);
  });
  const words = $derived.by(() => {
    const { asked, alone } = departure;
    if (asked?.kind === 'person')
      return { title: t('removeTitle', { name: asked.name }), text: t('removePersonText'), action: t('remove') };
    if (asked?.kind === 'remove') {
      return {
        title: t('removeTitle', { name: writerText(writerOfMember(asked.member)) }),
        text: t('removeText'),
        action: t('remove'),
      };
    }
    return { title: t('leaveTitle', { team }), text: alone ? t('leaveAloneText') : t('leaveText'), action: t('leave') };
  });
</script>

{#if departure.asked !== null}
  <ConfirmDialog
    title={words.title}
    description={words.text}
    testid="departure-dialog"
    label={words.action}
    variant="danger"
    confirmTestid="confirm-departure"
    waiting={isBlocked}
    busy={departure.confirmation.isBusy}
    error={departure.confirmation.error}
    onConfirm={() => isBlocked || departure.confirmation.run(effects?.isForced())}
    onClose={() => departure.cancel()}
  >
    {#if departure.asked.kind === 'person'}<AffectedDevices group={departure.asked.group} access="removed" />{/if}
    {#if departure.asked.kind !== 'leave'}
      <RemovalEffects bind:this={effects} memberIds={departing.map(({ memberId }) => memberId)} />
    {/if}
    <RevokesWords memberIds={departing.map(({ memberId }) => memberId)} />
    {#if hasKept && departure.asked.kind === 'leave'}
      <p data-testid="leave-kept">
        <strong>{t('leaveKept')}</strong>
      </p>
    {/if}
  </ConfirmDialog>
{/if}
