<script lang="ts">
  /** An icon for the number of copies of a record that its owners reported. */
  import { CheckCheck, HardDrive, ShieldCheck } from '@lucide/svelte';
  import { isEnough, summaryText, type CopySummary } from '../../status/copies/copy-summary.ts';
  import { t } from './messages.ts';

  interface Props {
    sum: CopySummary;
  }
  let { sum }: Props = $props();

  const kind = $derived(isEnough(sum.held, sum.wanted) ? 'whole' : sum.held > 1 ? 'some' : 'few');
  const icons = { whole: ShieldCheck, some: CheckCheck, few: HardDrive };
  const Icon = $derived(icons[kind]);
</script>

<span class="mark" title={`${summaryText(sum)} ${t('copiesKeyHint')}`} data-testid="copies-mark" data-kind={kind}>
  <Icon size={12} aria-hidden="true" /><span class="visually-hidden">, {summaryText(sum)}</span>
</span>

<style>
  .mark {
    display: inline-flex;
    align-items: center;
    gap: 0.1875rem;
    font-size: var(--size-xs);
    font-variant-numeric: tabular-nums;
    color: var(--text-muted);
    opacity: 0;
  }
  /* Missing copies are normal while a device is off, so the icon appears only on hover or selection. */
  :global(:is(.row:hover, .row.selected)) .mark {
    opacity: 1;
  }
</style>
