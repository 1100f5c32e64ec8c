<script lang="ts">
  /** The part of a Remove dialog that asks about last copies, and lists the devices that were admitted. */
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { writerOfMember, writerText } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Badge from '../../ui/feedback/Badge.svelte';
  import Banner from '../../ui/feedback/Banner.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { admittedThrough } from './admissions.ts';
  import AdmittedBy from './AdmittedBy.svelte';
  import { t } from './messages.ts';

  const { memberIds }: { memberIds: readonly string[] } = $props();

  const app = getApp();
  const risk = liveQuery(app, () => app.client.removalRisk({ members: memberIds }), {
    when: ({ type }) => type === 'members',
  });
  const admitted = $derived(admittedThrough(app.members, memberIds));
  let acceptsLoss = $state(false);

  /** Whether no data is at risk, or the user has accepted the risk. */
  export function isAccepted(): boolean {
    return acceptsLoss || risk.value?.partitions === 0;
  }

  /** Whether the user has accepted the risk. Otherwise the member refuses a removal that has become risky meanwhile. */
  export function isForced(): boolean {
    return acceptsLoss;
  }
</script>

<!-- If the check fails, the user can still accept the risk. -->
{#if risk.value === null ? risk.error !== null : risk.value.partitions > 0}
  <Banner tone="warn" testid="last-owner">{t('lastOwner', { count: memberIds.length })}</Banner>
  <label class="inline-s"><input type="checkbox" bind:checked={acceptsLoss} />{t('acceptLoss')}</label>
{/if}
<ErrorText error={risk.error} />
{#if admitted.length > 0}
  <p class="small-print">{t('admitted', { count: memberIds.length })}</p>
  <ul class="stack-s" data-testid="admitted-devices">
    {#each admitted as member (member.memberId)}
      <li>
        {writerText(writerOfMember(member))}
        {#if member.self}<Badge tone="ok">{t('thisDevice')}</Badge>{/if}
        {#if app.status?.teamAccess.enabled && member.access === 'admin'}<Badge>{t('admin')}</Badge>{/if}
        <p class="fine-print"><AdmittedBy {member} /></p>
      </li>
    {/each}
  </ul>
{/if}

<style>
  li {
    overflow-wrap: anywhere;
  }
</style>
