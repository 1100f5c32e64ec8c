<script lang="ts">
  import { Laptop } from '@lucide/svelte';
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Badge from '../../ui/feedback/Badge.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import MemberWords from '../../ui/words/MemberWords.svelte';
  import { clockWarning } from '../../client/doctor-text.ts';
  import { writerAt, writerText } from '../../client/writer.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import MemberAccess from '../../status/access/MemberAccess.svelte';
  import MemberNotices from '../../status/access/MemberNotices.svelte';
  import DeviceEncryption from '../../status/encryption/DeviceEncryption.svelte';
  import Liveness from './Liveness.svelte';
  import { t } from './messages.ts';

  interface Props {
    member: MemberInfo;
    /** Whether the member's release is below the level of this one. */
    isBehind: boolean;
    /** `undefined` if this device cannot remove members. */
    onRemove: (() => void) | undefined;
  }
  let { member, isBehind, onRemove }: Props = $props();

  const app = getApp();

  const isAccessOn = $derived(app.status?.teamAccess.enabled === true);
  const writer = $derived(writerAt(member));

  const warning = $derived(member.self ? null : clockWarning(member));
</script>

<li data-testid="member" data-member={member.memberId} data-liveness={member.liveness}>
  <Laptop size={16} aria-hidden="true" />
  <div class="who">
    <h3>
      <span class="visually-hidden">{writerText(writer)}</span>
      <span aria-hidden="true">{member.name}</span>
      {#if member.role === 'founder'}<Badge>{t('founder')}</Badge>{/if}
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
    {#if member.self && member.person === null}<p class="nobody">
        <a href={hrefOf({ screen: 'settings' })} data-testid="say-person">{t('addName')}</a>
      </p>{/if}
  </div>
  <div class="alive"><Liveness {member} /></div>
  {#if warning !== null}<p class="warning" data-testid="clock-warning">{warning}</p>{/if}
  <div class={['rest', { wide: isAccessOn && app.isAdmin }]}>
    {#if member.hintsFor > 0}<Badge data-testid="hints-for">
        {t('hintsQueued', { count: member.hintsFor })}
      </Badge>{/if}
    {#if isAccessOn}<MemberAccess {member} />{/if}
    {#if !member.self && onRemove !== undefined}
      <Button
        variant="ghost"
        data-testid="remove-member"
        aria-label={t('removeMember', { name: writerText(writer) })}
        onclick={onRemove}
      >
        {t('removeButton')}
      </Button>
    {/if}
  </div>
  <div class="words"><MemberWords words={member.words} /><DeviceEncryption {member} /></div>
  <MemberNotices {member} />
</li>

<style>
  li {
    display: grid;
    grid-template-columns: 1.75rem minmax(8rem, 1fr) 10rem auto;
    gap: 0 var(--space-3);
    align-items: center;
    padding-block: var(--space-2);
  }
  li > :global(svg) {
    justify-self: center;
    color: var(--text-muted);
  }
  .who {
    min-width: 0;
  }
  h3 {
    font: inherit;
    display: flex;
    flex-wrap: wrap;
    overflow-wrap: anywhere;
    align-items: center;
    gap: var(--space-1) var(--space-2);
  }
  .nobody {
    font-size: var(--size-s);
  }
  .rest {
    display: flex;
    flex-wrap: wrap;
    grid-row: 1;
    grid-column: 4;
    align-items: center;
    justify-content: flex-end;
    gap: var(--space-1);
    min-width: 8rem;
  }
  .words {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-4);
    grid-column: 2 / -1;
  }
  .warning {
    grid-column: 2 / -1;
    color: var(--warn);
    font-size: var(--size-s);
  }
  /* Room for the menu of access, so that the rows' columns line up. */
  @media (min-width: 60.0625rem) {
    .wide {
      min-width: 16rem;
    }
  }

  @media (max-width: 60rem) {
    li {
      grid-template-columns: 1.75rem minmax(0, 1fr) auto;
      grid-auto-flow: dense;
    }
    .alive {
      justify-self: end;
    }
    /* Place this beside the verification words. */
    .rest {
      grid-row: auto;
      grid-column: 3;
      min-width: 0;
    }
    .rest:empty {
      display: none;
    }
    .words {
      grid-column: 2;
    }
  }
  @media (max-width: 37.4375rem) {
    .who,
    .alive,
    .rest,
    .words {
      grid-column: 2 / -1;
      justify-self: start;
      margin-bottom: var(--space-1);
    }
  }
</style>
