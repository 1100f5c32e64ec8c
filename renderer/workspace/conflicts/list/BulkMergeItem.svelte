<script lang="ts">
  /** One key in the bulk merge preview: the value chosen for each decision, and the reason. */
  import type { ConflictSummary } from './conflict-summary.ts';
  import type { Bulk } from './bulk-merge.svelte.ts';
  import ValueText from '../ValueText.svelte';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../../client/folder-names.ts';

  interface Props {
    look: ConflictSummary;
    bulk: Bulk;
  }
  let { look, bulk }: Props = $props();

  const ROWS_MAX = 8;
  const rows = $derived(look.model.decisions.slice(0, ROWS_MAX));
  const more = $derived(look.model.decisions.length - rows.length);
</script>

<li class={{ off: !bulk.isChosen(look) }} data-testid="safe-item">
  <label>
    <input type="checkbox" checked={bulk.isChosen(look)} onchange={() => bulk.toggle(look)} />
    <span class="key">{look.title}</span>
    <span class="quiet" title={look.authorsFull}>
      {visibleFolder(look.row.bucket)} · {t('versionsBy', { count: look.row.siblings, names: look.authors })}
    </span>
  </label>
  {#if look.plan?.do === 'delete'}
    <p class="quiet">{t('staysDeleted')}</p>
  {:else if rows.length === 0}
    <p class="quiet">{t('bulkAllAlike')}</p>
  {:else}
    <dl>
      {#each rows as decision (decision.id)}
        <dt class="small-print">{decision.label}</dt>
        <dd>
          {#if decision.kind === 'whole'}
            <span class="quiet">{t('onlyChangedFile')}</span>
          {:else if decision.verdict.state === 'auto'}
            <ValueText {decision} cell={decision.verdict.take} against={decision.base} absentWords={t('removed')} />
          {/if}
        </dd>
      {/each}
    </dl>
    {#if more > 0}<p class="quiet">{t('moreRows', { count: more })}</p>{/if}
  {/if}
</li>

<style>
  li {
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    content-visibility: auto;
    contain-intrinsic-size: auto 6rem;
  }
  .off dl,
  .off p {
    display: none;
  }
  label {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
    min-width: 0;
    cursor: pointer;
  }
  .key {
    font-weight: var(--weight-strong);
    overflow-wrap: anywhere;
  }
  .quiet {
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
  dl {
    display: grid;
    grid-template-columns: minmax(5rem, auto) minmax(0, 1fr);
    gap: var(--space-1) var(--space-3);
    margin: var(--space-2) 0 0 1.375rem;
  }
  dt {
    overflow-wrap: anywhere;
  }
  dd {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-3);
    max-height: 8rem;
    margin: 0;
    overflow: hidden;
  }
  p {
    margin-left: 1.375rem;
  }
</style>
