<script lang="ts">
  /** The counts of an import, the records that its dry run would change, and the lines that failed. */
  import { CircleAlert } from '@lucide/svelte';
  import type { ImportReport } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { visibleFolder, visiblePlace } from '../../client/folder-names.ts';
  import { notComparedText, failedLineText } from '../../client/offline-text.ts';
  import {
    damageText,
    figuresOf,
    formatLineCount,
    lostText,
    withoutDamageSummary,
  } from '../../client/transfer-text.ts';
  import RuleBanner from '../../status/expiry/RuleBanner.svelte';
  import { t } from './messages.ts';

  interface Props {
    /** The element id that buttons reference in `aria-describedby`. */
    id: string;
    report: ImportReport;
    stopped: boolean;
  }
  let { id: reportId, report: whole, stopped }: Props = $props();
  const report = $derived(withoutDamageSummary(whole));
  const figures = $derived(figuresOf(report));
  const lines = $derived(formatLineCount(report.lines));
  const BECOMES = {
    added: 'recordAdded',
    changed: 'recordChanged',
    renamed: 'recordRenamed',
    deleted: 'recordDeleted',
    earlier: 'recordEarlier',
    back: 'recordBack',
  } as const;
  const app = getApp();
  const beside = $derived(notComparedText(report.away, (member) => app.nameOf(member)));
</script>

<div class="report stack-s" data-testid="import-report" data-dry={report.dryRun}>
  {#if stopped}<p class="small-print">{t('linesUntilStopped', { lines })}</p>{/if}
  {#if report.damage !== undefined}
    {const { count, first } = $derived(report.damage)}
    <p id="{reportId}-damage" class="bad" role="alert">{damageText(report.damage)}</p>
    {#if count > 0}
      <!-- A scrollable region must be focusable. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="list records" role="group" tabindex="0" aria-labelledby="{reportId}-damage">
        <ol>
          {#each first.map(lostText) as { name, reason }, at (at)}
            <li data-testid="import-lost">
              <span class="why">{name}</span>
              <span class="number why">{reason}</span>
            </li>
          {/each}
        </ol>
        {#if count > first.length}<p class="small-print">{t('andMore', { count: count - first.length })}</p>{/if}
      </div>
    {/if}
  {/if}
  {#if report.records !== undefined}
    {const { count, first } = $derived(report.records)}
    <p id="{reportId}-records" class="strong">{t('recordsToChange', { count })}</p>
    <!-- A scrollable region must be focusable. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="list records" role="group" tabindex="0" aria-labelledby="{reportId}-records">
      <ol>
        {#each first as { bucket, key, becomes, from }, at (at)}
          <li data-testid="import-record">
            <span class="why">{visiblePlace(bucket, key)}</span>
            <span class="number why">
              {t(BECOMES[becomes], { name: from ? visiblePlace(from.bucket, from.key) : '' })}
            </span>
          </li>
        {/each}
      </ol>
      {#if count > first.length}<p class="small-print">{t('andMore', { count: count - first.length })}</p>{/if}
    </div>
  {/if}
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
  {#each report.expiryWarnings ?? [] as rule (rule.bucket)}
    <p class="strong">{visibleFolder(rule.bucket)}</p>
    <RuleBanner {rule} />
  {/each}
  {#if beside !== ''}<p class="small-print" data-testid="import-beside">{beside}</p>{/if}
  {#if report.failed.length > 0}
    <!-- A scrollable region must be focusable. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="list" role="group" tabindex="0" aria-label={t('failedLines')} data-testid="import-faults">
      <ol>
        {#each report.failed as { line, error } (line)}
          <li>
            <span class="number">{t('line', { line })}</span><span class="why">
              {failedLineText(error, (member) => app.nameOf(member))}
            </span>
          </li>
        {/each}
      </ol>
      {#if report.failures > report.failed.length}
        <p class="small-print">
          {t('andMore', { count: report.failures - report.failed.length })}
        </p>
      {/if}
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
  .list {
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
  .records li {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .number {
    color: var(--text-muted);
  }
  .why {
    overflow-wrap: anywhere;
  }
</style>
