<script lang="ts">
  /** Warns if the recovery key is revoked once these devices stop being administrators. */
  import { t } from './messages.ts';
  import { recoveryQuery } from './recovery-query.ts';

  const { memberIds }: { memberIds: readonly string[] } = $props();
  const recovery = recoveryQuery();
</script>

{#if recovery.value?.seenBy.some((member) => memberIds.includes(member))}
  <p class="small-print" data-testid="revokes-words">{t('revokesWords')}</p>
{/if}
