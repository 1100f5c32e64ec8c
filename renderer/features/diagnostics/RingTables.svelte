<script lang="ts">
  /** All that the drawing says, as tables. */
  import type { MemberInfo, RingInfo } from '../../../main/contract/index.ts';
  import { sharesOf, type OwnerGroup } from './ownership.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { ownerWords } from './look.ts';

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
  const states = { alive: 'Here', suspect: 'Not answering', down: 'Away' };
  const stages = { joining: ', joining', up: '', leaving: ', leaving', left: '', removed: '' };

  function movingWith(member: string): string {
    const moving = underWay
      .filter(({ peer }) => peer === member)
      .map(({ direction, partitions }) => `${partitions} ${direction}`);
    return moving.length === 0 ? '–' : moving.join(', ');
  }
</script>

<div class="tables" data-testid="ring-tables">
  <table>
    <caption>Members of the ring</caption>
    <thead>
      <tr>
        <th scope="col">Member</th><th scope="col">State</th><th scope="col" class="number">First copies</th>
        <th scope="col" class="number">All copies</th><th scope="col" class="number">Writes kept for it</th><th
          scope="col"
          class="number"
        >
          Partitions moving
        </th>
      </tr>
    </thead>
    <tbody>
      {#each members as member (member.memberId)}
        <tr data-testid="ring-table-member" data-member={member.memberId}>
          <th scope="row">{member.name}{member.self ? ' (this device)' : ''}</th>
          <td>{states[member.liveness]}{stages[member.status]}</td>
          <td class="number">{shares.get(member.memberId)?.first ?? 0}</td>
          <td class="number">{shares.get(member.memberId)?.any ?? 0}</td>
          <td class="number">{member.self ? '–' : member.hintsFor}</td>
          <td class="number">{member.self ? '–' : movingWith(member.memberId)}</td>
        </tr>
      {/each}
    </tbody>
  </table>

  <table>
    <caption>Partitions by who keeps them, fewest copies at hand first</caption>
    <thead>
      <tr>
        <th scope="col">Kept by, first copy first</th><th scope="col" class="number">Partitions</th><th
          scope="col"
          class="number"
        >
          Copies at hand
        </th>
      </tr>
    </thead>
    <tbody>
      {#each groups.slice(0, GROUPS_SHOWN) as group (group.owners.join(' '))}
        <tr data-testid="ring-table-group">
          <th scope="row">{ownerWords(group.owners, (member) => app.nameOf(member))}</th>
          <td class="number">{group.partitions}</td>
          <td class={['number', { lacking: group.atHand < group.owners.length }]}>
            {group.atHand} of {group.owners.length}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if groups.length > GROUPS_SHOWN}<p>
      And {groups.length - GROUPS_SHOWN} more combinations, with no fewer copies at hand than these.
    </p>{/if}
  <p>
    {ring.partitions.toLocaleString()} partitions, {ring.tokensPerMember} virtual nodes for each unit of weight, version
    <code>{ring.version}</code>.
  </p>
</div>

<style>
  .tables {
    display: grid;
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
    color: var(--text-muted);
    font-size: var(--size-xs);
    overflow-wrap: anywhere;
  }
</style>
