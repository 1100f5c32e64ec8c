<script lang="ts">
  import type { MemberInfo } from '../../../main/contract/index.ts';

  import { writerOfMember, writerOfAction, writerText } from '../../client/writer.ts';
  import DeviceEncryption from '../../status/encryption/DeviceEncryption.svelte';
  import TimeMessage from './TimeMessage.svelte';
  import { t } from './messages.ts';

  interface Props {
    members: readonly MemberInfo[];
  }
  let { members }: Props = $props();
</script>

<section class="small-print" aria-labelledby="former-members">
  <h2 id="former-members">{t('formerMembers')}</h2>
  <ul>
    {#each members as member (member.memberId)}
      <li data-testid="former-member" data-member={member.memberId}>
        <strong>{writerText(writerOfMember(member))}</strong>
        {#if member.status === 'left'}
          {t('formerLeft')}
        {:else if member.removed === null}
          {t('formerRemoved')}
        {:else}
          <TimeMessage
            parts={t.rich('formerRemovedBy', { name: writerText(writerOfAction(member.removed)) })}
            at={member.removed.at}
          />
        {/if}
        <span><DeviceEncryption {member} /></span>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    max-width: 60rem;
    margin-top: var(--space-6);
  }
  span {
    margin-left: var(--space-2);
  }
  ul {
    padding-top: var(--space-2);
  }
</style>
