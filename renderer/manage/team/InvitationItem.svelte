<script lang="ts">
  import { MailOpen, UserCheck } from '@lucide/svelte';
  import type { InviteInfo } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { writerOfAction, writerText } from '../../client/writer.ts';
  import Message from '../../ui/Message.svelte';
  import TimeMessage from './TimeMessage.svelte';
  import { t } from './messages.ts';

  interface Props {
    invite: InviteInfo;
    busy: boolean;
    onWithdraw: () => void;
  }
  let { invite, busy, onWithdraw }: Props = $props();

  const app = getApp();
</script>

<li class="outlined" data-testid="invitation" data-state={invite.used === null ? 'open' : 'used'}>
  {#if invite.used === null}
    <MailOpen size={18} aria-hidden="true" />
    <div>
      <p><TimeMessage parts={t.rich('invitationOpen')} at={invite.expiresAt} /></p>
      {#if app.status?.teamAccess.enabled === true}
        <p class="fine-print" data-testid="invitation-access">
          {t('invitationGrants', { access: invite.access })}
        </p>
      {/if}
      {#if invite.madeAt !== null}
        <p class="fine-print">
          <TimeMessage parts={t.rich('invitationMade')} at={invite.madeAt} />
        </p>
      {/if}
      {#if invite.tooOldAt !== undefined}
        <p class="fine-print">
          <TimeMessage parts={t.rich('invitationTooOld')} at={invite.tooOldAt} />
        </p>
      {/if}
    </div>
    <Button {busy} data-testid="withdraw-invite" onclick={onWithdraw}>{t('withdraw')}</Button>
  {:else}
    {const name = $derived(invite.used.byName === '' ? t('unknownDevice') : writerText(writerOfAction(invite.used)))}
    <span class="used"><UserCheck size={18} aria-hidden="true" /></span>
    <div>
      <p>
        {#if invite.used.at === null}
          <Message parts={t.rich('usedBy', { name })} />
        {:else}
          <TimeMessage parts={t.rich('usedByAt', { name })} at={invite.used.at} />
        {/if}
      </p>
    </div>
  {/if}
</li>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: var(--space-3);
    align-items: center;
    min-height: 3.5rem;
    padding: var(--space-3) var(--space-4);
  }
  .used {
    display: grid;
    color: var(--ok);
  }
</style>
