<script lang="ts">
  /** The failures of an import and the things that it leaves out, grouped by reason. */
  import type { FileImport, LeftOutReason } from '../../../../main/contract/index.ts';
  import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { errorText } from '../../../client/error-text.ts';
  import { t } from './messages.ts';

  /** Losses come first, and things that nobody misses last. */
  const RANKS: Readonly<Record<LeftOutReason, number>> = {
    truncated: 0,
    damaged: 1,
    encrypted: 2,
    missing: 3,
    size: 4,
    name: 5,
    unsupported: 6,
    placeholder: 7,
    encoding: 8,
    format: 9,
    text: 10,
    ignored: 11,
    link: 12,
    view: 13,
    deleted: 14,
    system: 15,
  };

  let { of }: { of: FileImport } = $props();
  const groups = $derived(
    (Object.entries(of.leftOutCounts) as [LeftOutReason, number][])
      .filter(([, count]) => count > 0)
      .toSorted(([a], [b]) => RANKS[a] - RANKS[b]),
  );

  /** The member's message for a conflict names the options of programs. */
  function causeOf(failure: FileImport['failures'][number]): string {
    return failure.code === 'KEY_EXISTS' && of.state !== 'undone' ? t('differs') : errorText(failure);
  }
</script>

{#snippet list(lines: readonly string[], count: number)}
  <ul>
    {#each lines as line, index (index)}<li>{line}</li>{/each}
    {#if count > lines.length}<li>{t('andMore', { count: count - lines.length })}</li>{/if}
  </ul>
{/snippet}

{#if of.failed > 0}
  <details class="failed" open={of.failed <= 3} data-testid="import-failures">
    <summary>{t(of.state === 'undone' ? 'undoFailures' : 'failures', { count: of.failed })}</summary>
    {@render list(
      of.failures.map((failure) => t('failure', { name: visibleTitle(failure.key), cause: causeOf(failure) })),
      of.failed,
    )}
  </details>
{/if}
{#if groups.length > 0 && of.state !== 'undone'}
  <section aria-labelledby="import-left-out" data-testid="import-left-out">
    <h3 id="import-left-out">{t('leftOut')}</h3>
    {#each groups as [reason, count] (reason)}
      <details class={{ failed: reason === 'truncated' }} data-reason={reason}>
        <summary>{t(`leftOut_${reason}`, { count })}</summary>
        {@render list(
          of.leftOut.filter((one) => one.reason === reason).map(({ name }) => visible(name)),
          count,
        )}
      </details>
    {/each}
  </section>
{/if}

<style>
  h3 {
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  details {
    font-size: var(--size-s);
  }
  summary {
    min-height: 1.5rem;
    padding-block: 0.125rem;
    cursor: pointer;
  }
  ul {
    padding: 0 0 var(--space-2) var(--space-4);
    color: var(--text-muted);
    overflow-wrap: anywhere;
  }
  .failed {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--warn-soft);
  }
  .failed ul {
    color: inherit;
  }
</style>
