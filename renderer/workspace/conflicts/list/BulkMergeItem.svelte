<script lang="ts">
  /** One conflict in the preview of a bulk merge: the values that are kept, and those that are discarded. */
  import type { Cell, Decision } from '../../../../main/shared/merge/decision.ts';
  import { writersShort } from '../../../client/writer-lists.ts';
  import ValueText from '../values/ValueText.svelte';
  import type { BulkMerge } from './bulk-merge.svelte.ts';
  import type { PlannedMerge } from './bulk-plan.ts';
  import { t } from './messages.ts';

  interface Props {
    merge: PlannedMerge;
    bulk: BulkMerge;
    title: string;
  }
  let { merge, bulk, title }: Props = $props();

  const CHANGES_SHOWN = 8;
  let showsAll = $state(false);
  const changes = $derived(
    merge.changes.toSorted((a, b) => Math.sign(b.discarded.length) - Math.sign(a.discarded.length)),
  );
</script>

{#snippet value(decision: Decision, cell: Cell)}
  {#if decision.kind === 'existence'}
    <span class={{ deletes: cell.is === 'deleted' }}>{t(cell.is === 'deleted' ? 'delete' : 'keep')}</span>
  {:else}
    <ValueText
      {decision}
      {cell}
      against={decision.kind === 'text' ? decision.base : undefined}
      absentWords={t('removed')}
    />
  {/if}
{/snippet}

<li data-testid="safe-item">
  <label>
    <input type="checkbox" checked={bulk.isChosen(merge)} onchange={() => bulk.toggle(merge)} />
    {title}
  </label>
  <div class="changes">
    {#if !bulk.isChosen(merge)}
      <p class="small-print">{t('skipped')}</p>
    {:else}
      {#each showsAll ? changes : changes.slice(0, CHANGES_SHOWN) as { decision, kept, discarded } (decision.id)}
        <div class={['change', { passage: decision.kind === 'text' }]}>
          {#if decision.kind === 'whole'}
            {#if kept !== undefined}
              {discarded.length === 0 ? t('onlyChangedFile') : t('versionBy', { names: bulk.person ?? '' })}
            {/if}
            {#each discarded as { authors }, at (at)}
              <span class="visually-hidden">{t('discarded')}</span>
              <del class="small-print">{t('versionBy', { names: writersShort(authors) })}</del>
            {/each}
          {:else}
            {#if decision.kind !== 'existence'}<span class="small-print">{decision.label}</span>{/if}
            {#if kept !== undefined}
              <div class="kept">{@render value(decision, kept)}</div>
              {#if decision.verdict.state === 'auto'}<span class="fine-print">{t('automatic')}</span>{/if}
            {/if}
            {#each discarded as { cell, authors }, at (at)}
              <div class="change small-print" data-testid="safe-discarded">
                <span class="visually-hidden">{t('discarded')}</span>
                <del>{@render value(decision, cell)}</del>
                <span class="fine-print">{t('versionBy', { names: writersShort(authors) })}</span>
              </div>
            {/each}
          {/if}
        </div>
      {:else}
        <p class="small-print">{merge.write.merge === null ? t('staysDeleted', { title }) : t('bulkAllAlike')}</p>
      {/each}
      {#if changes.length > CHANGES_SHOWN}
        <button class="link-button" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
          {showsAll ? t('showLess') : t('showMoreChanges', { count: changes.length - CHANGES_SHOWN })}
        </button>
      {/if}
    {/if}
  </div>
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    padding: var(--space-2) var(--space-1);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
    content-visibility: auto;
    contain-intrinsic-size: auto 1.375rem;
  }
  label {
    display: flex;
    flex: 1 1 8rem;
    align-items: baseline;
    gap: var(--space-2);
    font-weight: var(--weight-medium);
    cursor: pointer;
  }
  input {
    flex: none;
    margin: 0;
    accent-color: var(--accent);
    translate: 0 0.125rem;
  }
  .changes {
    display: grid;
    flex: 100 1 16rem;
    grid-template-columns: minmax(0, 1fr);
    justify-items: start;
    gap: 2px;
    padding-left: 1.3125rem;
    font-size: var(--size-s);
  }
  .change {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-2);
    max-width: 100%;
  }
  .passage > div {
    width: 100%;
  }
  .change:not(.passage) > .kept {
    font-weight: var(--weight-strong);
  }
  .kept .deletes {
    color: var(--danger);
  }
  /* A text decoration does not reach into chips, which are inline blocks. */
  del :global(*) {
    text-decoration: line-through;
  }
</style>
