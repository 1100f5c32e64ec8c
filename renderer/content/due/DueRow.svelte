<script lang="ts">
  import { Check, Repeat, Undo2 } from '@lucide/svelte';
  import { titleOf } from '../../../main/shared/links/targets.ts';
  import { whenText } from '../../../main/shared/due-text.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { keyLocationText } from '../../client/key-place.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { dateFormat } from '../../ui/format/date-format.ts';
  import type { Row } from './due-screen.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    row: Row;
    onToggle: () => void;
  }
  let { row, onToggle }: Props = $props();

  const app = getApp();
  const { item, done } = $derived(row);
  const title = $derived(visible(item.title ?? titleOf(item.key)));
  const names = $derived({ title, column: visible(item.label), date: dayText(item.date) });

  function dayText(day: string): string {
    return dateFormat({ dateStyle: 'medium', timeZone: 'UTC' }).format(Date.parse(day));
  }
</script>

<li class={{ done: done !== undefined }} data-testid="due-row">
  <a href={hrefOf({ screen: 'keys', bucket: item.bucket, key: item.key })}>
    <strong>{title}</strong>
    <p>
      {[
        names.column,
        keyLocationText(item),
        ...(item.person === null ? [] : [visible(item.people?.join(', ') ?? item.person)]),
      ].join(' · ')}
      {#if item.repeat !== undefined}
        <span class="repeat"><Repeat aria-hidden="true" />{t(item.repeat.unit, { count: item.repeat.every })}</span>
      {/if}
    </p>
  </a>
  <div class="when">
    <time datetime={item.date}>{names.date}</time>
    <p class={{ late: done === undefined && item.inDays < 0 }} aria-live="polite">
      {#if done === undefined}
        {whenText(item)}
      {:else}
        {done.next === null ? t('isDone') : t('isDoneUntil', { date: dayText(done.next) })}
      {/if}
    </p>
  </div>
  {#if !app.isReader}
    <Button
      variant={done === undefined ? 'secondary' : 'ghost'}
      aria-label={t(done === undefined ? 'doneLabel' : 'undoLabel', names)}
      data-testid={done === undefined ? 'due-done' : 'due-undo'}
      onclick={(event) => {
        // The second click of a double click would undo the first.
        if (event.detail <= 1) onToggle();
      }}
    >
      {#if done === undefined}
        <Check aria-hidden="true" />{t('done')}
      {:else}
        <Undo2 aria-hidden="true" />{t('undo')}
      {/if}
    </Button>
  {/if}
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto minmax(5.5rem, auto);
    align-items: center;
    gap: var(--space-1) var(--space-4);
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }
  a {
    color: var(--text);
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  strong {
    font-weight: var(--weight-strong);
  }
  a:hover strong {
    text-decoration: underline;
  }
  .done :is(strong, time) {
    color: var(--text-muted);
    text-decoration: line-through;
  }
  p {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .repeat {
    margin-left: var(--space-1);
    white-space: nowrap;
  }
  .repeat :global(svg) {
    display: inline;
    width: 0.875em;
    height: 0.875em;
    margin-right: 0.25em;
    vertical-align: -0.1em;
  }
  .when {
    font-variant-numeric: tabular-nums;
    text-align: right;
  }
  .late {
    color: var(--danger);
  }
  @container (max-width: 32rem) {
    li {
      grid-template-columns: minmax(0, 1fr) auto;
    }
    a {
      grid-column: 1 / -1;
    }
    .when {
      text-align: left;
    }
  }
</style>
