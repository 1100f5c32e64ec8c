<script lang="ts">
  /** The Inbox's section of double bookings. It renders nothing if there are none. */
  import { TriangleAlert } from '@lucide/svelte';
  import type { InboxClash, KeyName } from '../../main/contract/index.ts';
  import { visibleTitle } from '../../main/shared/meaning/rows.ts';
  import { spanOf } from '../../main/shared/table/bookings.ts';
  import { visible } from '../../main/shared/visible.ts';
  import { visibleFolder } from '../client/folder-names.ts';
  import { hrefOf, hrefOfPlace } from '../context/router.svelte.ts';
  import Message from '../ui/Message.svelte';
  import { formatSpan } from '../workspace/table/views/cards/bookings.ts';
  import { formatDay } from '../workspace/table/views/cards/days.ts';
  import { t } from '../workspace/table/views/cards/messages.ts';

  interface Props {
    clashes: readonly InboxClash[];
    /** Includes those that are not listed. */
    count: number;
    titleOf: (name: KeyName) => string | undefined;
  }
  let { clashes, count, titleOf }: Props = $props();

  function timeOf({ start, end }: Pick<InboxClash, 'start' | 'end'>): string {
    const span = spanOf(start, end);
    if (span === undefined) return start;
    if (span.firstDay !== span.lastDay) return formatSpan(span);
    const day = formatDay(span.firstDay, { weekday: 'short', day: 'numeric', month: 'short' });
    return [day, formatSpan(span)].filter(Boolean).join(', ');
  }
</script>

{#snippet link(bucket: string, key: string)}
  <a href={hrefOf({ screen: 'keys', bucket, key })}>{titleOf({ bucket, key }) ?? visibleTitle(key)}</a>
{/snippet}

{#if clashes.length > 0}
  <div class="stack one-column" data-testid="clashes">
    <h2>{t('clashes')}</h2>
    <ul>
      {#each clashes as clash, index (index)}
        {const { bucket, view, resource, other } = $derived(clash)}
        <li class="inline" data-testid="clash-row">
          <span class="icon"><TriangleAlert size={16} aria-hidden="true" /></span>
          <div>
            <strong>{@render link(bucket, clash.key)}</strong>
            <span class="small-print">{visible(resource ?? visibleFolder(bucket))} · {timeOf(clash)}</span>
            <p>
              <Message
                parts={t.rich('clash', {
                  details: [...other.by.map((name) => visible(name)), timeOf(other)].join(', '),
                })}
              >
                {#snippet record()}{@render link(bucket, other.key)}{/snippet}
              </Message>
            </p>
          </div>
          <a class="calendar" href={hrefOfPlace({ bucket, view })}>{t('openCalendar')}</a>
        </li>
      {/each}
    </ul>
    {#if count > clashes.length}<p class="small-print">{t('moreClashes', { count: count - clashes.length })}</p>{/if}
  </div>
{/if}

<style>
  h2 {
    font-size: var(--size-l);
  }
  li {
    flex-wrap: wrap;
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }
  li > div {
    flex: 1 1 14rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .icon {
    display: flex;
    color: var(--conflict);
  }
  strong {
    margin-right: var(--space-1);
    font-weight: var(--weight-strong);
  }
  strong a {
    color: var(--text);
    text-decoration: none;
  }
  strong a:hover,
  p a {
    text-decoration: underline;
  }
  .calendar {
    margin-left: auto;
    line-height: 1.5rem;
  }
</style>
