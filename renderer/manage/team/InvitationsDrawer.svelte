<script lang="ts">
  /** Lists this device's open and used invitations. */
  import { MailX } from '@lucide/svelte';
  import { itemAction } from '../../client/action.svelte.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Drawer from '../../ui/dialogs/Drawer.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import InvitationItem from './InvitationItem.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const invitations = liveQuery(app, () => app.client.invites({}), { when: ({ type }) => type === 'members' });
  const withdrawal = itemAction(invitations);

  async function withdraw(inviteId: string): Promise<void> {
    if (await withdrawal.run(inviteId, () => app.client.withdrawInvite({ inviteId })))
      notify('success', t('withdrawn'));
  }
</script>

<Drawer
  title={t('invitations')}
  description={t('invitationsText')}
  testid="invitations"
  onClose={() => app.overlays.close()}
>
  <div class="body">
    <ErrorText error={withdrawal.error ?? invitations.error} />
    {#if invitations.value === null}
      {#if invitations.error === null}
        <p class="quiet inline-s"><Spinner /> {t('invitationsLoading')}</p>
      {/if}
    {:else if invitations.value.length === 0}
      <EmptyState title={t('noInvitations')} text={t('noInvitationsText')}>
        {#snippet icon()}<MailX />{/snippet}
        {#snippet action()}
          <Button variant="primary" data-testid="invitations-invite" onclick={() => app.overlays.show('invite')}>
            {t('invite')}
          </Button>
        {/snippet}
      </EmptyState>
    {:else}
      <ul class="stack-s" aria-label={t('invitations')}>
        {#each invitations.value as invite (invite.inviteId)}
          <InvitationItem
            {invite}
            busy={withdrawal.running?.[0] === invite.inviteId}
            onWithdraw={() => void withdraw(invite.inviteId)}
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
  .quiet {
    color: var(--text-muted);
  }
  .body > :global([role='alert']) {
    padding-bottom: var(--space-3);
  }
</style>
