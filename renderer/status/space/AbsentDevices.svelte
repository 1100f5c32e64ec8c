<script lang="ts">
  /** Names the long absent devices, and says which copies are missing and what to do. */
  import { describeCopies } from '../../../main/shared/copies-text.ts';
  import { isOutdated } from '../../../main/shared/outdated-devices.ts';
  import { isStranded } from '../../../main/shared/stranded.ts';
  import { t as redundancyText } from '../../../main/shared/messages/redundancy.ts';
  import { translated } from '../../../main/shared/phrases.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import RemovalEffects from '../removal/RemovalEffects.svelte';
  import { t } from './messages.ts';

  /** The longest absences come first. More rows would displace the page. */
  const SHOWN_MAX = 3;

  const app = getApp();
  const isShown = $derived(!app.isPhone && app.status?.membership?.status !== 'removed');
  const copies = $derived(app.status?.copies);
  const isUrgent = $derived(copies?.isUrgent !== false);
  const absent = $derived(
    (isShown ? (copies?.absent ?? app.status?.reaping.absent ?? []) : []).map(({ member, days }) => {
      // Several devices may have the same name.
      const [device, { person }] = [app.nameOf(member), app.writerOf(member)];
      const name = person === null ? device : `${device} (${person})`;
      return { member, days, name, needsUpdate: isOutdated(app.status?.level, member) };
    }),
  );
  const outdated = $derived(absent.filter(({ needsUpdate }) => needsUpdate).length);
  const offersRemoval = $derived(isUrgent && !isStranded(copies));
  let effects = $state<ReturnType<typeof RemovalEffects>>();
  const isBlocked = $derived(effects?.isAccepted() === false);
  let chosen = $state<string | null>(null);
  /** The dialog closes if the device returns meanwhile. */
  const asked = $derived(absent.find(({ member }) => member === chosen));
  const removal = action(async () => {
    if (asked === undefined) return;
    const { member, name } = asked;
    await app.client.removeMember({ member, force: effects?.isForced() === true });
    notify('success', t('absentRemoved', { name }));
    await app.refreshTeam();
    chosen = null;
  });

  function ask(member: string): void {
    removal.clearError();
    chosen = member;
  }
</script>

{#if absent.length > 0 && app.status?.team}
  <Banner tone={isUrgent ? 'warn' : 'neutral'} testid="absent-devices">
    <div class="stack-s">
      {#each absent.slice(0, SHOWN_MAX) as { member, name, days, needsUpdate } (member)}
        <div class="device inline-s" data-testid="absent-device">
          <strong>{t('absentDevice', { name, days })}</strong>
          {#if needsUpdate}
            {t('absentUpdate')}
          {:else if offersRemoval && app.isAdmin}
            <Button
              aria-label={t('removeAbsentNamed', { name })}
              data-testid="remove-absent"
              onclick={() => ask(member)}
            >
              {t('removeAbsent')}
            </Button>
          {/if}
        </div>
      {/each}
      <p>
        {#if absent.length > SHOWN_MAX}{t('absentMore', { count: absent.length - SHOWN_MAX })}{/if}
        {#if copies}{describeCopies(copies, app.status.team.partitions).map(translated).join(' ')}{/if}
        {#if isStranded(copies)}
          {redundancyText('turnOn', { count: absent.length })}
        {:else if outdated === 0}
          {t('absentAdvice', { count: absent.length })}
        {/if}
        {#if offersRemoval && outdated === 0 && !app.isAdmin}{t('absentAskAdmin')}{/if}
      </p>
    </div>
  </Banner>
{/if}
{#if asked !== undefined}
  <ConfirmDialog
    title={t('removeAbsentTitle', { name: asked.name })}
    description={t('removeAbsentText')}
    testid="remove-absent-dialog"
    label={t('removeAbsentConfirm')}
    variant="danger"
    prefersCancel
    confirmTestid="confirm-remove-absent"
    waiting={isBlocked}
    busy={removal.isBusy}
    error={removal.error}
    onConfirm={() => isBlocked || removal.run()}
    onClose={() => (chosen = null)}
  >
    <RemovalEffects bind:this={effects} memberIds={[asked.member]} />
  </ConfirmDialog>
{/if}

<style>
  .device {
    flex-wrap: wrap;
  }
  strong {
    flex: 1 1 10rem;
  }
</style>
