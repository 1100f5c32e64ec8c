<script lang="ts">
  import { ChevronDown, ChevronUp, Laptop } from '@lucide/svelte';
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Badge from '../../ui/feedback/Badge.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import MemberWords from '../../ui/words/MemberWords.svelte';
  import { clockWarning } from '../../client/doctor-text.ts';
  import { writerOfMember, writerText } from '../../client/writer.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import MemberAccess from '../../status/access/MemberAccess.svelte';
  import MemberNotices from '../../status/access/MemberNotices.svelte';
  import DeviceEncryption from '../../status/encryption/DeviceEncryption.svelte';
  import AdmittedBy from '../../status/removal/AdmittedBy.svelte';
  import Liveness from './Liveness.svelte';
  import { t } from './messages.ts';

  interface Props {
    member: MemberInfo;
    /** Whether the member must be updated before it can sync. */
    isBehind: boolean;
    /** Whether an invited person may be comparing this device's words now. The details then start unfolded. */
    isCompared: boolean;
    /** `undefined` if this device cannot remove members. */
    onRemove: (() => void) | undefined;
  }
  let { member, isBehind, isCompared, onRemove }: Props = $props();

  const app = getApp();

  const isAccessOn = $derived(app.status?.teamAccess.enabled === true);
  const writer = $derived(writerOfMember(member));

  const warning = $derived(member.self ? null : clockWarning(member));
  const route = $derived.by(() => {
    const { connection, liveness } = member;
    if (connection === null || liveness !== 'alive') return null;
    if (connection.kind === 'direct') return t('connectedDirectly');
    const name = app.members.find(({ memberId }) => memberId === connection.via)?.name ?? t('relay');
    return t('connectedThrough', { name });
  });

  let chosen = $state<boolean>();
  const isUnfolded = $derived(chosen ?? isCompared);
</script>

<li data-testid="member" data-member={member.memberId} data-liveness={member.liveness}>
  <Laptop size={16} aria-hidden="true" />
  <div class="device">
    <h3>
      <span class="visually-hidden">{writerText(writer)}</span>
      <span aria-hidden="true">{member.name}</span>
      {#if member.relay}<Badge data-testid="relays">{t('relay')}</Badge>{/if}
      {#if member.self}<Badge tone="ok">{t('thisDevice')}</Badge>{/if}
      {#if member.status !== 'up'}<Badge tone="warn">{t('memberStatus', { status: member.status })}</Badge>{/if}
      {#if isBehind}<Badge tone="warn" data-testid="needs-update">{t('needsUpdate')}</Badge>{/if}
      {#each member.symptoms ?? [] as symptom (symptom)}
        <Badge tone={symptom.endsWith('slow') ? 'info' : 'warn'} data-testid="symptom">
          {t('symptom', { symptom })}
        </Badge>
      {/each}
    </h3>
    {#if member.self && member.person === null}
      <p class="nobody">
        <a href={hrefOf({ screen: 'settings' })} data-testid="say-person">{t('addName')}</a>
      </p>
    {/if}
  </div>
  <div class="cells">
    <div class="state"><Liveness {member} /></div>
    {#if isAccessOn}
      <div class="access"><MemberAccess {member} /></div>
    {/if}
    {#if !member.self && onRemove !== undefined}
      <div class="removal">
        <Button
          variant="ghost"
          data-testid="remove-member"
          aria-label={t('removeMember', { name: writerText(writer) })}
          onclick={onRemove}
        >
          {t('removeButton')}
        </Button>
      </div>
    {/if}
  </div>
  <div class="more">
    <IconButton
      label={t('detailsOf', { name: writerText(writer) })}
      aria-expanded={isUnfolded}
      data-testid="member-details"
      onclick={() => (chosen = !isUnfolded)}
    >
      {#if isUnfolded}<ChevronUp />{:else}<ChevronDown />{/if}
    </IconButton>
  </div>
  {#if isUnfolded}
    <div class="details stack-s">
      <div>
        <p class="fine-print">{t(member.self ? 'ownWords' : 'deviceWords')}</p>
        <MemberWords words={member.words} />
      </div>
      <div class="facts small-print">
        <DeviceEncryption {member} />
        {#if route !== null}<span data-testid="route">{route}</span>{/if}
        {#if member.role === 'founder'}<span>{t('founder')}</span>{/if}
        <AdmittedBy {member} />
      </div>
    </div>
  {/if}
  {#if warning !== null}<p class="warning" data-testid="clock-warning">{warning}</p>{/if}
  <MemberNotices {member} />
</li>

<style>
  .nobody {
    font-size: var(--size-s);
  }
  .details {
    grid-column: 2 / -1;
    margin-block: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
  }
  .facts {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-4);
  }
  .warning {
    grid-column: 2 / -1;
    color: var(--warn);
    font-size: var(--size-s);
  }
</style>
