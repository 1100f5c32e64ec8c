<script lang="ts">
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { CircleDashed, LogOut, MailOpen, Stethoscope, UserPlus } from '@lucide/svelte';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import Badge from '../../ui/feedback/Badge.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import AccessSection from '../../status/access/AccessSection.svelte';
  import SharedMachine from '../../status/machine/SharedMachine.svelte';
  import AbsentDevices from '../../status/space/AbsentDevices.svelte';
  import { Departure } from './departure.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import { isForScreen } from '../../context/shortcuts.ts';
  import AwaitedDevices from './AwaitedDevices.svelte';
  import DepartureDialog from './DepartureDialog.svelte';
  import FileAvailability from './FileAvailability.svelte';
  import FormerMembers from './FormerMembers.svelte';
  import PairingPanel from './PairingPanel.svelte';
  import { getPairingHost } from './pairing-host.svelte.ts';
  import LevelNotices from './LevelNotices.svelte';
  import MemberRow from './MemberRow.svelte';
  import { groupDevices } from './people/groups.ts';
  import MergeDialog from './people/MergeDialog.svelte';
  import PersonCard from './people/PersonCard.svelte';
  import PersonQuestion from './people/PersonQuestion.svelte';
  import PhoneRow from './PhoneRow.svelte';
  import PhoneSection from './PhoneSection.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const pairingHost = getPairingHost();
  const departure = new Departure(app, (words) => notify('success', words));
  const isFormer = (member: MemberInfo): boolean => member.status === 'left' || member.status === 'removed';
  const members = $derived(app.members.filter((member) => !isFormer(member)));
  const former = $derived(app.members.filter(isFormer));
  const isOut = $derived(app.status?.membership?.status === 'removed');
  const canAdmit = $derived(app.isAdmin && !isOut);
  const alone = $derived(members.length === 1);
  const alive = $derived(members.filter((member) => member.liveness === 'alive' || member.indirect).length);
  const phones = liveQuery(app, () => app.client.phones({}), { when: ({ type }) => type === 'phones' });
  const groups = $derived(groupDevices(app.people, members, phones.value?.phones ?? []));
  let mergingInto = $state<string | null>(null);

  /** Used for the count of open invitations. */
  const invitations = liveQuery(app, async () => (canAdmit ? await app.client.invites({}) : []), {
    when: ({ type }) => type === 'members',
  });
  /** Refresh when an overlay closes, because it may have created or withdrawn an invitation. */
  $effect(() => void (app.overlays.open === null && canAdmit && invitations.refresh()));
  const open = $derived(invitations.value?.filter(({ used }) => used === null).length ?? 0);

  /** The dialog shows the words and the pairing itself. */
  const isInviting = $derived(app.overlays.open === 'invite');
  /** A nearby device that asks has other words, and only one set is shown at a time. */
  const showsOwnWords = $derived(open > 0 && !isInviting && pairingHost.info.asking === null);

  function onkeydown(event: KeyboardEvent): void {
    if (!isForScreen(app, event)) return;
    const key = shortcutKey(event);
    if (key === 'i' && canAdmit) app.overlays.show('invite');
    else if (key === 'a' && canAdmit) app.overlays.show('invitations');
    else if (key === 'd') app.overlays.show('doctor');
    else return;
    event.preventDefault();
  }

  $effect(() =>
    app.actions.offer([
      {
        id: 'leave-team',
        label: t('leaveAction'),
        detail: t('team'),
        can: () => !isOut,
        run: () => departure.ask({ kind: 'leave' }),
      },
    ]),
  );
</script>

<svelte:window {onkeydown} />

<div class="team" data-testid="team">
  <header>
    <div>
      <h1 class="screen-title">{app.status?.team?.name}</h1>
      {#if members.length > 0}<p>
          {t('devicesOnline', { alive, count: members.length })}
        </p>{/if}
      <a class="inline-s" href={hrefOf({ screen: 'ring' })} data-testid="team-ring">
        <CircleDashed size={14} aria-hidden="true" />{t('showRing')}
      </a>
    </div>
    <div class="button-row">
      <Button variant="ghost" data-testid="open-doctor" onclick={() => app.overlays.show('doctor')}>
        <Stethoscope aria-hidden="true" />{t('connectionHelp')}
      </Button>
      {#if isOut}
        <Button variant="primary" data-testid="rejoin" onclick={() => app.overlays.show('rejoin')}>
          <UserPlus aria-hidden="true" />{t('rejoin')}
        </Button>
      {:else}
        <Button variant="ghost" data-testid="leave-team" onclick={() => departure.ask({ kind: 'leave' })}>
          <LogOut aria-hidden="true" />{t('leaveButton')}
        </Button>
        {#if canAdmit}
          <Button variant="ghost" data-testid="open-invitations" onclick={() => app.overlays.show('invitations')}>
            <MailOpen aria-hidden="true" />{t('invitations')}{#if open > 0}&nbsp;<Badge
                tone="info"
                data-testid="invitations-open"
              >
                {open}
              </Badge>{/if}
          </Button>
          <Button variant="primary" data-testid="invite" onclick={() => app.overlays.show('invite')}>
            <UserPlus aria-hidden="true" />{t('invite')}
          </Button>
        {/if}
      {/if}
    </div>
  </header>
  {#if canAdmit && pairingHost.isActive && !isInviting}<div class="pairing outlined"><PairingPanel /></div>{/if}
  <LevelNotices />
  {#if !isOut}<SharedMachine />{/if}
  <div class="absent"><AbsentDevices /></div>
  <!-- During a join, every screen has this note among its banners. -->
  {#if app.status?.membership?.status !== 'joining'}<div class="absent"><AwaitedDevices /></div>{/if}
  {#if members.length > 1 && !isOut}<FileAvailability />{/if}
  {#if app.members.length === 0}
    <Unanswered
      waiting={t('membersLoading')}
      title={t('membersUnknown')}
      trouble={app.error}
      onRetry={() => void app.refreshTeam()}
    />
  {/if}
  <ul class={{ outlined: groups.length > 0 }} aria-label={t('members')}>
    {#each groups as group (group.person?.name ?? '')}
      <PersonCard
        {group}
        onMerge={(name) => (mergingInto = name)}
        onRemove={(name) => departure.ask({ kind: 'person', name, group })}
      >
        {#each group.members as member (member.memberId)}<MemberRow
            {member}
            isBehind={app.status?.level?.behind.some(({ memberId }) => memberId === member.memberId) ?? false}
            isCompared={member.self && showsOwnWords}
            onRemove={canAdmit ? () => departure.ask({ kind: 'remove', member }) : undefined}
          />{/each}
        {#each group.phones as phone (phone.memberId + phone.phoneId)}<PhoneRow {phone} list={phones} />{/each}
      </PersonCard>
    {/each}
  </ul>
  {#if !isOut}<PersonQuestion />{/if}
  {#if former.length > 0}<FormerMembers members={former} />{/if}
  {#if alone && !isOut}
    <!-- The wrapper keeps the empty state from filling the page, since more content follows. -->
    <div class="alone">
      <EmptyState title={t('alone')} text={t('aloneText')}>
        {#snippet icon()}<UserPlus />{/snippet}
      </EmptyState>
    </div>
  {/if}
  {#if !isOut}<AccessSection /><PhoneSection list={phones} />{/if}
</div>
{#if mergingInto !== null}<MergeDialog to={mergingInto} onClose={() => (mergingInto = null)} />{/if}
<DepartureDialog
  {departure}
  team={app.status?.team?.name ?? t('theTeam')}
  hasKept={(app.status?.teamAccess.kept ?? 0) > 0}
/>

<style>
  .team {
    height: 100%;
    padding: var(--space-5);
    overflow: auto;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    justify-content: space-between;
    gap: var(--space-3) var(--space-4);
  }
  header > div:first-child {
    flex: 1 1 14rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  header,
  ul {
    max-width: 60rem;
  }
  p {
    color: var(--text-muted);
    font-variant-numeric: tabular-nums;
  }
  header a {
    width: fit-content;
    padding-block: var(--space-1);
    font-size: var(--size-s);
  }
  .absent > :global(.banner) {
    margin-top: var(--space-3);
    border-radius: var(--radius-l);
  }
  .absent,
  .alone,
  .pairing {
    max-width: 60rem;
  }
  .pairing {
    margin-top: var(--space-5);
    padding: var(--space-3) var(--space-4);
    border-color: var(--accent);
  }
  /* Icon, name, state, access, removal and details. People and their devices share these columns. */
  ul {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) repeat(4, auto);
    margin-top: var(--space-5);
  }
</style>
