<script lang="ts">
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { dateFormat } from '../../ui/format/date-format.ts';
  import { exactTime } from '../../ui/format/time.ts';
  import { t } from './messages.ts';

  const { member }: { member: MemberInfo } = $props();
  const app = getApp();
  const { admittedBy, admittedAt } = $derived(member);
</script>

{#if admittedBy !== undefined && admittedAt !== undefined}
  {const date = $derived(dateFormat({ dateStyle: 'medium' }).format(new Date(admittedAt)))}
  <span data-testid="admitted-by" title={exactTime(admittedAt)}>
    {t('admittedBy', { name: app.nameOf(admittedBy), date })}
  </span>
{/if}
