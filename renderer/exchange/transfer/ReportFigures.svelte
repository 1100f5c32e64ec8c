<script lang="ts">
  /** The counts of an import or its dry run, and the lines that failed. */
  import { CircleAlert } from '@lucide/svelte';
  import type { ImportReport } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { notComparedText, failedLineText } from '../../client/offline-text.ts';
  import { figuresOf, formatLineCount } from '../../client/transfer-text.ts';
  import { t } from './messages.ts';

  interface Props {
    /** The element id that buttons reference in `aria-describedby`. */
    id: string;
    report: ImportReport;
    stopped: boolean;
  }
  let { id: reportId, report, stopped }: Props = $props();
  const figures = $derived(figuresOf(report));
  const lines = $derived(formatLineCount(report.lines));
  const app = getApp();
  const beside = $derived(notComparedText(report.away, (member) => app.nameOf(member)));
</script>

<div class="report stack-s" data-testid="import-report" data-dry={report.dryRun}>
  <p class="small-print">{stopped ? t('linesUntilStopped', { lines }) : lines}</p>
  <ul id={reportId}>
    {#each figures as { id, count, label: words } (id)}
      <li class={{ strong: id === 'written', bad: id === 'failures' }} data-testid="import-figure" data-figure={id}>
        <span class="count">{count.toLocaleString()}</span>
        <span class="inline-s">
          {#if id === 'failures'}<CircleAlert size={14} aria-hidden="true" />{/if}{words}
        </span>
      </li>
    {/each}
  </ul>
  {#if beside !== ''}<p class="small-print" data-testid="import-beside">{beside}</p>{/if}
  {#if report.failed.length > 0}
    <!-- A scrollable region must be focusable. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="faults" role="group" tabindex="0" aria-label={t('failedLines')} data-testid="import-faults">
      <ol>
        {#each report.failed as { line, error } (line)}
          <li>
            <span class="number">{t('line', { line })}</span><span class="why">
              {failedLineText(error, (member) => app.nameOf(member))}
            </span>
          </li>
        {/each}
      </ol>
      {#if report.failures > report.failed.length}<p class="small-print">
          {t('andMore', { count: report.failures - report.failed.length })}
        </p>{/if}
    </div>
  {/if}
</div>

<style>
  .report {
    min-width: 0;
    font-variant-numeric: tabular-nums;
  }
  ul {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: var(--space-1) var(--space-3);
  }
  ul li {
    display: grid;
    grid-template-columns: subgrid;
    grid-column: 1 / -1;
  }
  .count {
    text-align: right;
    font-weight: var(--weight-medium);
  }
  .strong {
    font-weight: var(--weight-strong);
  }
  .bad {
    color: var(--danger);
  }
  .faults {
    max-height: 11rem;
    padding: var(--space-2) var(--space-3);
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--size-s);
  }
  ol li {
    display: grid;
    grid-template-columns: 5rem minmax(0, 1fr);
    gap: var(--space-2);
    padding: 0.125rem 0;
  }
  .number {
    color: var(--text-muted);
  }
  .why {
    overflow-wrap: anywhere;
  }
</style>
