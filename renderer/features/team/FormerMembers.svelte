<script lang="ts">
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';

  import { writerAt, writerBy, writerWords } from '../../client/writer.ts';

  interface Props {
    members: readonly MemberInfo[];
  }
  let { members }: Props = $props();
</script>

<section aria-labelledby="former-members">
  <h2 id="former-members">No longer in the team</h2>
  <ul>
    {#each members as member (member.memberId)}
      <li data-testid="former-member" data-member={member.memberId}>
        <strong>{writerWords(writerAt(member))}</strong>
        {#if member.status === 'left'}
          left
        {:else if member.removed === null}
          removed
        {:else}
          removed by {writerWords(writerBy(member.removed))}, <RelativeTime at={member.removed.at} />
        {/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    max-width: 60rem;
    margin-top: var(--space-6);
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  ul {
    padding-top: var(--space-2);
  }
</style>
