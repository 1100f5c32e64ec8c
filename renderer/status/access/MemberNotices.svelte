<script lang="ts">
  /** A device's open handover, and a removal that does not count. */
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { writerOfMember, writerText } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import GrantDialog from './GrantDialog.svelte';
  import { t } from './messages.ts';

  interface Props {
    member: MemberInfo;
  }
  let { member }: Props = $props();

  const app = getApp();
  let isForcing = $state(false);
</script>

{#if member.handingOver === true}
  <div data-testid="handing-over">
    <p class="small-print">{t('handingOver')}</p>
    {#if app.isAdmin}<Button data-testid="dont-wait" onclick={() => (isForcing = true)}>{t('dontWait')}</Button>{/if}
  </div>
  {#if isForcing}
    <GrantDialog
      change={{ members: [member.memberId], access: 'reader', force: true }}
      title={t('forceTitle', { name: writerText(writerOfMember(member)) })}
      description={t('forceText')}
      label={t('force')}
      onClose={() => (isForcing = false)}
    />
  {/if}
{/if}
{#if member.removalAskedBy !== undefined && app.isAdmin && !member.self}
  <div data-testid="removal-asked">
    <p class="small-print">{t('removalAsked', { name: writerText(app.writerOf(member.removalAskedBy)) })}</p>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    grid-column: 2 / -1;
    align-items: center;
    gap: var(--space-2) var(--space-4);
  }

  p {
    flex: 1 1 14rem;
  }
</style>
