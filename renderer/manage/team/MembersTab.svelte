<script lang="ts">
  /** The team's people and devices, with its permissions and phones. */
  import { isOutdated } from '../../../main/shared/outdated-devices.ts';
  import { UserPlus } from '@lucide/svelte';
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import AccessSection from '../../status/access/AccessSection.svelte';
  import SharedMachine from '../../status/machine/SharedMachine.svelte';
  import AbsentDevices from '../../status/space/AbsentDevices.svelte';
  import AwaitedDevices from './AwaitedDevices.svelte';
  import FileAvailability from './FileAvailability.svelte';
  import FormerMembers from './FormerMembers.svelte';
  import PairingPanel from './PairingPanel.svelte';
  import { getPairingHost } from './pairing-host.svelte.ts';
  import UpdateNotice from './UpdateNotice.svelte';
  import MemberRow from './MemberRow.svelte';
  import { groupDevices } from './people/groups.ts';
  import MergeDialog from './people/MergeDialog.svelte';
  import PersonCard from './people/PersonCard.svelte';
  import PersonQuestion from './people/PersonQuestion.svelte';
  import PhoneRow from './PhoneRow.svelte';
  import PhoneSection from './PhoneSection.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import type { Departure } from './departure.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    members: readonly MemberInfo[];
    former: readonly MemberInfo[];
    departure: Departure;
    hasOpenInvite: boolean;
  }
  let { members, former, departure, hasOpenInvite }: Props = $props();

  const app = getApp();
  const pairingHost = getPairingHost();
  const alone = $derived(members.length === 1);
  const phones = liveQuery(app, () => app.client.phones({}), { when: ({ type }) => type === 'phones' });
  const groups = $derived(groupDevices(app.people, members, phones.value?.phones ?? []));
  let mergingInto = $state<string | null>(null);

  /** The dialog shows the words and the pairing itself. */
  const isInviting = $derived(app.overlays.open === 'invite');
  /** A nearby device that asks has other words, and only one set is shown at a time. */
  const showsOwnWords = $derived(hasOpenInvite && !isInviting && pairingHost.info.asking === null);
</script>

<div class="members">
  {#if app.canInvite && pairingHost.isActive && !isInviting}
    <div class="pairing outlined"><PairingPanel /></div>
  {/if}
  <UpdateNotice />
  {#if !app.isRemoved}<SharedMachine />{/if}
  <div class="absent"><AbsentDevices /></div>
  <!-- During a join, every screen has this note among its banners. -->
  {#if app.status?.membership?.status !== 'joining'}
    <div class="absent"><AwaitedDevices /></div>
  {/if}
  {#if members.length > 1 && !app.isRemoved}<FileAvailability />{/if}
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
        {#each group.members as member (member.memberId)}
          <MemberRow
            {member}
            isBehind={isOutdated(app.status?.level, member.memberId)}
            isCompared={member.self && showsOwnWords}
            onRemove={app.canInvite ? () => departure.ask({ kind: 'remove', member }) : undefined}
          />
        {/each}
        {#each group.phones as phone (phone.memberId + phone.phoneId)}<PhoneRow {phone} list={phones} />{/each}
      </PersonCard>
    {/each}
  </ul>
  {#if !app.isRemoved}<PersonQuestion />{/if}
  {#if former.length > 0}<FormerMembers members={former} />{/if}
  {#if alone && !app.isRemoved}
    <!-- The wrapper keeps the empty state from filling the page, since more content follows. -->
    <div class="alone">
      <EmptyState title={t('alone')} text={t('aloneText')}>
        {#snippet icon()}<UserPlus />{/snippet}
      </EmptyState>
    </div>
  {/if}
  {#if !app.isRemoved}<AccessSection /><PhoneSection list={phones} />{/if}
</div>
{#if mergingInto !== null}<MergeDialog to={mergingInto} onClose={() => (mergingInto = null)} />{/if}

<style>
  .members {
    padding: var(--space-1) var(--space-5) var(--space-5);
  }
  .absent > :global(.banner) {
    margin-top: var(--space-3);
    border-radius: var(--radius-l);
  }
  ul,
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
