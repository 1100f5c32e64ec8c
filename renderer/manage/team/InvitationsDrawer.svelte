<script lang="ts">
  /** Lists this device's open and used invitations. */
  import { MailX } from '@lucide/svelte';
  import { onDestroy } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import Drawer from '../../ui/Drawer.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Spinner from '../../ui/Spinner.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { Invitations } from './invitation.svelte.ts';
  import { notify } from '../../ui/notices.ts';
  import InvitationItem from './InvitationItem.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const invitations = new Invitations({ client: app.client, onWithdrawn: () => notify('success', t('withdrawn')) });
  void invitations.refresh();
  onDestroy(app.onEvent(({ type }) => void (type === 'members' && invitations.refresh())));
  onDestroy(app.onReconnect(() => void invitations.refresh()));
</script>

<Drawer
  title={t('invitations')}
  description={t('invitationsText')}
  testid="invitations"
  onClose={() => app.overlays.close()}
>
  <div class="body">
    {#if invitations.error !== null}<p class="error" role="alert">{invitations.error}</p>{/if}
    {#if invitations.all === null}
      {#if invitations.error === null}<p class="quiet"><Spinner /> {t('invitationsLoading')}</p>{/if}
    {:else if invitations.all.length === 0}
      <EmptyState title={t('noInvitations')} text={t('noInvitationsText')}>
        {#snippet icon()}<MailX />{/snippet}
        {#snippet action()}<Button
            variant="primary"
            data-testid="invitations-invite"
            onclick={() => app.overlays.show('invite')}
          >
            {t('invite')}
          </Button>{/snippet}
      </EmptyState>
    {:else}
      <ul aria-label={t('invitations')}>
        {#each invitations.all as invite (invite.inviteId)}
          <InvitationItem
            {invite}
            member={app.members.find(({ memberId }) => memberId === invite.used?.by) ?? null}
            busy={invitations.busy === invite.inviteId}
            onWithdraw={() => void invitations.withdraw(invite.inviteId)}
          />
        {/each}
      </ul>
    {/if}
  </div>
</Drawer>

<style>
  .body {
    flex: 1;
    padding: var(--space-4) var(--space-5);
    overflow: auto;
  }
  ul {
    display: grid;
    gap: var(--space-2);
  }
  .quiet {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    color: var(--text-muted);
  }
  .error {
    padding-bottom: var(--space-3);
    color: var(--danger);
  }
</style>
