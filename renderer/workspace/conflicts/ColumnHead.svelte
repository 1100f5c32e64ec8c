<script lang="ts">
  /** A version's header: author, device and time, any clock warning, and a "Use all" button. */
  import { ClockAlert, Trash2 } from '@lucide/svelte';
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import Avatar from '../../ui/people/Avatar.svelte';
  import { exactTime } from '../../ui/format/time.ts';
  import { formatTimestamp } from '../../client/timestamps.ts';
  import { clockEvidence } from './model/clock-evidence.ts';
  import type { Column } from './model/siblings.ts';
  import { writerShort, writerText } from '../../client/writer.ts';
  import { devicesText } from '../../client/writer-lists.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { getMerge } from './merge.svelte.ts';
  import ColumnLabel from './ColumnLabel.svelte';
  import { clockEvidenceText, isClockOff, clockOffsetText, versionColor } from './labels.ts';
  import VersionKey from './VersionKey.svelte';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';

  interface Props {
    column: Column;
    /** 0 is the base. */
    number: number;
    /** Shows an avatar. The base never has one, because its label is too wide. */
    roomy?: boolean;
  }
  let { column, number, roomy = true }: Props = $props();
  const app = getApp();
  const merge = getMerge();

  const first = $derived(column.authors[0]);
  const device = $derived(devicesText(column.authors));
  const name = $derived(merge.names[number] ?? '');
  /** "Use all" is only useful with several decisions. */
  const canTakeAll = $derived(merge.phase === 'merging' && (merge.model?.decisions.length ?? 0) > 1);
  const takeAllLabel = $derived(number === 0 ? t.rich('takeAllBefore') : t.rich('takeAllOf', { name }));
  const clock = $derived(
    clockEvidence(first, number === 0 ? undefined : merge.model?.base?.authors[0], app.clock.nowMs),
  );
  const about = (memberId: string): MemberInfo | undefined =>
    app.members.find((member) => member.memberId === memberId);
  const ownClock = $derived(clockOffsetText(about(first.memberId)));
  const title = $derived(
    column.authors
      .map((author) => `${writerText(author)}, ${exactTime(author.at)}, ${clockOffsetText(about(author.memberId))}`)
      .join('\n'),
  );
</script>

<div class="head" data-testid="merge-column" {title}>
  {#if number === 0}<ColumnLabel {number} />{:else}<span class="ink" style:--ink={versionColor(number)}></span>{/if}
  {#if roomy && number > 0}<Avatar name={writerShort(first)} size="small" />{/if}
  <span class="who">
    <span class="names line-clamp">
      {#if column.deleted}<Message parts={t.rich('deletedBy', { name })}>
          {#snippet deletion(text)}<span class="deletion">
              <Trash2 size={12} aria-hidden="true" />
              {text}
            </span>{/snippet}
        </Message>{:else if number === 0}{writerShort(first)}{:else}{name}{/if}
    </span>
    {#if device !== ''}<span class="device line-clamp fine-print">{device}</span>{/if}
    <span class="when fine-print">
      <time datetime={first.at}>{formatTimestamp(first.at, app.clock.nowMs)}</time>{#if column.authors.length > 1}<span>
          · {t('alikeCount', { count: column.authors.length })}
        </span>{/if}
      {#if number > 0 && merge.phase === 'merging'}<VersionKey {number} />{/if}
    </span>
    {#if clock !== undefined || isClockOff(about(first.memberId))}
      <span class="clock" data-testid="merge-clock">
        <ClockAlert size={12} aria-hidden="true" />{clock === undefined ? ownClock : clockEvidenceText(clock)}
      </span>
    {/if}
    {#if canTakeAll}
      <button
        type="button"
        data-testid="merge-take-all"
        title={number > 9 ? undefined : t('takeAllTitle', { number })}
        onclick={() => merge.takeAll(number)}
      >
        <Message parts={takeAllLabel}>
          {#snippet hidden(text)}<span class="visually-hidden">{text}</span>{/snippet}
        </Message>
      </button>
    {/if}
  </span>
</div>

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: var(--space-1) var(--space-2);
    min-width: 0;
    text-align: left;
  }
  .ink {
    flex: none;
    align-self: stretch;
    width: 3px;
    border-radius: var(--radius-round);
    background: var(--ink);
  }
  .head:has(.ink) {
    flex-wrap: nowrap;
  }
  /* Wraps below the base's label when the space beside it is too narrow. */
  .who {
    display: grid;
    flex: 1 1 6rem;
    min-width: 0;
    line-height: 1.35;
  }
  .names {
    font-weight: var(--weight-medium);
    --lines: 3;
  }
  .names :global(svg) {
    vertical-align: -0.1em;
  }
  .device,
  .when {
    font-weight: 400;
  }
  .deletion {
    white-space: nowrap;
  }
  /* Narrow columns have no space for an avatar. */
  @container merge (max-width: 52rem) {
    .head > :global(.avatar) {
      display: none;
    }
  }
  .when,
  .clock {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-1);
    font-size: var(--size-xs);
    font-variant-numeric: tabular-nums;
  }
  button {
    justify-self: start;
    margin-top: var(--space-1);
    padding: 0.125rem var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-round);
    background: var(--surface);
    color: var(--accent);
    font-size: var(--size-xs);
    cursor: pointer;
  }
  button:hover {
    background: var(--surface-hover);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    button {
      min-height: 2.5rem;
      padding: 0 var(--space-4);
    }
  }
  .clock {
    color: var(--warn);
    font-weight: 400;
  }
</style>
