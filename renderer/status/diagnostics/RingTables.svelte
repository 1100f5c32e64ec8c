<script lang="ts">
  /** The ring diagram's content as tables. */
  import type { MemberInfo, RingInfo } from '../../../main/contract/index.ts';
  import { sharesOf, type OwnerGroup } from './ownership.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { memberLabel, memberState, ownersText } from './member-labels.ts';
  import Message from '../../ui/Message.svelte';
  import { t } from './messages.ts';

  interface Props {
    ring: RingInfo;
    members: readonly MemberInfo[];
    groups: readonly OwnerGroup[];
  }
  let { ring, members, groups }: Props = $props();

  const GROUPS_SHOWN = 100;
  const app = getApp();
  const shares = $derived(sharesOf(ring.owners));
  const underWay = $derived(app.status?.transfers.underWay ?? []);

  function movingWith(member: string): string {
    const moving = underWay
      .filter(({ peer }) => peer === member)
      .map(({ direction, partitions }) => t('moving', { direction, count: partitions }));
    return moving.length === 0 ? '–' : moving.join(', ');
  }
</script>

<div class="tables" data-testid="ring-tables">
  <table>
    <caption>
      {t('membersCaption')}
    </caption>
    <thead>
      <tr>
        <th scope="col">{t('memberColumn')}</th>
        <th scope="col">{t('stateColumn')}</th>
        <th scope="col" class="number">
          {t('firstCopiesColumn')}
        </th>
        <th scope="col" class="number">{t('allCopiesColumn')}</th>
        <th scope="col" class="number">
          {t('hintsColumn')}
        </th>
        <th scope="col" class="number">
          {t('movingColumn')}
        </th>
      </tr>
    </thead>
    <tbody>
      {#each members as member (member.memberId)}
        <tr data-testid="ring-table-member" data-member={member.memberId}>
          <th scope="row">{memberLabel(member)}</th>
          <td>{memberState(member)}</td>
          <td class="number">{shares.get(member.memberId)?.first ?? 0}</td>
          <td class="number">{shares.get(member.memberId)?.any ?? 0}</td>
          <td class="number">{member.self ? '–' : member.hintsFor}</td>
          <td class="number">{member.self ? '–' : movingWith(member.memberId)}</td>
        </tr>
      {/each}
    </tbody>
  </table>

  <table>
    <caption>
      {t('groupsCaption')}
    </caption>
    <thead>
      <tr>
        <th scope="col">{t('ownersColumn')}</th>
        <th scope="col" class="number">{t('partitionsColumn')}</th>
        <th scope="col" class="number">
          {t('availableColumn')}
        </th>
      </tr>
    </thead>
    <tbody>
      {#each groups.slice(0, GROUPS_SHOWN) as group (group.owners.join(' '))}
        <tr data-testid="ring-table-group">
          <th scope="row">{ownersText(group.owners, (member) => app.nameOf(member))}</th>
          <td class="number">{group.partitions}</td>
          <td class={['number', { lacking: group.atHand < group.owners.length }]}>
            {t('countOf', { count: group.atHand, total: group.owners.length })}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if groups.length > GROUPS_SHOWN}
    <p class="fine-print">
      {t('moreGroups', { count: groups.length - GROUPS_SHOWN })}
    </p>
  {/if}
  <p class="fine-print">
    <Message
      parts={t.rich('ringParameters', { count: ring.partitions, tokens: ring.tokensPerMember, version: ring.version })}
    />
  </p>
</div>

<style>
  .tables {
    display: grid;
    flex: 1 1 100%;
    gap: var(--space-5);
    max-width: 56rem;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  caption {
    padding-bottom: var(--space-2);
    font-weight: var(--weight-strong);
    text-align: left;
  }
  th,
  td {
    padding: var(--space-2) var(--space-3) var(--space-2) 0;
    border-bottom: 1px solid var(--line);
    font-weight: inherit;
    text-align: left;
  }
  thead th {
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
  tbody th {
    font-weight: var(--weight-medium);
  }
  .number {
    text-align: right;
  }
  .lacking {
    color: var(--warn);
    font-weight: var(--weight-medium);
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
