<script lang="ts">
  /** Says when a reminder's date is due, and offers the Inbox's Done. */
  import { whenText } from '../../../../../main/shared/due-text.ts';
  import { isSameKey } from '../../../../../main/shared/same-key.ts';
  import { dayPart } from '../../../../../main/shared/time-of-day.ts';
  import { DueScreen, DUE_ROWS_MAX, type Row } from '../../../../content/due/due-screen.svelte.ts';
  import { t } from '../../../../content/due/messages.ts';
  import { getApp } from '../../../../context/app.svelte.ts';
  import Button from '../../../../ui/controls/Button.svelte';
  import { dateFormat } from '../../../../ui/format/date-format.ts';
  import type { Entry } from '../../entry/entry.svelte.ts';

  interface Props {
    entry: Entry;
    field: string;
    /** The date on the page, which may not be saved yet. */
    date: string;
  }
  let { entry, field, date }: Props = $props();

  const app = getApp();
  const days = dateFormat({ dateStyle: 'medium', timeZone: 'UTC' });
  const due = new DueScreen(app);
  due.show({ whom: 'all', limit: DUE_ROWS_MAX });
  const rows = $derived(
    due.rows.filter(
      ({ item, done }) =>
        isSameKey(item, entry) && item.field === field && [item.date, done?.next].includes(dayPart(date)),
    ),
  );

  async function toggle(event: MouseEvent, row: Row): Promise<void> {
    // The second click of a double click would undo the first.
    if (event.detail > 1) return;
    // The member reads the interval from the saved record.
    await entry.settle();
    await due.toggle(row);
  }
</script>

{#each rows as row (row.id)}
  {const isOpen = $derived(row.done === undefined)}
  <div class="state inline-s" data-testid="reminder-state">
    <span class={['small-print', { late: isOpen && row.item.inDays < 0 }]} aria-live="polite">
      {isOpen ? whenText(row.item) : `${days.format(Date.parse(row.item.date))}: ${t('isDone')}`}
    </span>
    {#if !entry.readOnly}
      <Button variant={isOpen ? 'secondary' : 'ghost'} onclick={(event) => void toggle(event, row)}>
        {t(isOpen ? 'done' : 'undo')}
      </Button>
    {/if}
  </div>
{/each}

<style>
  .state {
    gap: var(--space-3);
    padding: 2px 0 2px 0.6875rem;
  }
  .late {
    color: var(--warn);
  }
</style>
