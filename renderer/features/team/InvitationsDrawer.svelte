<script lang="ts">
  /** The invitations that this device has made: who came by them, and which still open the door. */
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

  const app = getApp();
  const invitations = new Invitations({
    client: app.client,
    onWithdrawn: () => notify('success', 'Invitation withdrawn. Nobody gets in by it.'),
  });
  void invitations.refresh();
  onDestroy(app.onEvent(({ type }) => void (type === 'members' && invitations.refresh())));
  onDestroy(app.onReconnect(() => void invitations.refresh()));
</script>

<Drawer
  title="Invitations"
  description="Made on this device, until they stop working. Those of other devices are listed there."
  testid="invitations"
  onClose={() => app.overlays.close()}
>
  <div class="body">
    {#if invitations.error !== null}<p class="error" role="alert">{invitations.error}</p>{/if}
    {#if invitations.all === null}
      {#if invitations.error === null}<p class="quiet"><Spinner /> Asking…</p>{/if}
    {:else if invitations.all.length === 0}
      <EmptyState title="No invitation is open" text="Nobody can join by an invitation of this device now.">
        {#snippet icon()}<MailX />{/snippet}
        {#snippet action()}<Button
            variant="primary"
            data-testid="invitations-invite"
            onclick={() => app.overlays.show('invite')}
          >
            Invite
          </Button>{/snippet}
      </EmptyState>
    {:else}
      <ul aria-label="Invitations">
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
