<script lang="ts">
  import { MailOpen, UserCheck } from '@lucide/svelte';
  import type { InviteInfo, MemberInfo } from '../../../main/contract/index.ts';
  import Button from '../../ui/Button.svelte';
  import MemberWords from '../../ui/MemberWords.svelte';
  import RelativeTime from '../../context/RelativeTime.svelte';

  import { writerBy, writerWords } from '../../client/writer.ts';

  interface Props {
    invite: InviteInfo;
    /** The member that came by it, once its record is known here. */
    member: MemberInfo | null;
    busy: boolean;
    onWithdraw: () => void;
  }
  let { invite, member, busy, onWithdraw }: Props = $props();
</script>

<li data-testid="invitation" data-state={invite.used === null ? 'open' : 'used'}>
  {#if invite.used === null}
    <MailOpen size={18} aria-hidden="true" />
    <div>
      <p>Open: whoever has it can join, until it stops working <RelativeTime at={invite.expiresAt} />.</p>
      {#if invite.madeAt !== null}<p class="quiet">Made <RelativeTime at={invite.madeAt} /></p>{/if}
    </div>
    <Button {busy} data-testid="withdraw-invite" onclick={onWithdraw}>Withdraw</Button>
  {:else}
    <span class="used"><UserCheck size={18} aria-hidden="true" /></span>
    <div>
      <p>
        Used by <strong>
          {invite.used.byName === '' ? 'a device that has not been heard of since' : writerWords(writerBy(invite.used))}
        </strong>{#if invite.used.at !== null}, <RelativeTime at={invite.used.at} />{/if}
      </p>
      {#if member !== null}<MemberWords words={member.words} />{/if}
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
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  .used {
    display: grid;
    color: var(--ok);
  }
  .quiet {
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
</style>
