<script lang="ts">
  /** The progress of a joining member. */
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { joinText } from './member-labels.ts';
  import { t } from './messages.ts';

  let { member }: { member: MemberInfo } = $props();
  const progress = $derived(member.joinProgress);
</script>

<div data-testid="ring-join">
  {joinText(member)}
  {#if progress !== undefined}
    <Progress label={t('isJoining', { name: member.name })} done={progress.received} of={progress.total} />
  {/if}
</div>

<style>
  div {
    display: grid;
    gap: var(--space-1);
    padding-bottom: var(--space-2);
    overflow-wrap: anywhere;
  }
</style>
