<script lang="ts">
  /** The old and the new value of one edit, or the cells of a row or column. */
  import { wordDiff } from '../../../../main/shared/merge/text-diff.ts';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import type { Change, Edit } from './changes.ts';
  import { t } from './messages.ts';

  let { change, edit }: { change: Change; edit: Edit } = $props();

  const CELLS_MAX = 8;
  const { kind, before } = $derived(change);
  const { after, cells } = $derived(edit);
</script>

{#snippet value(tag: 'ins' | 'del', text: string)}
  {#if text === ''}
    <i class="muted">{t('empty')}</i>
  {:else}
    <svelte:element this={tag} class={['chip', { formula: text.startsWith('=') }]} dir="auto">
      {visibleText(text)}
    </svelte:element>
  {/if}
{/snippet}

{#snippet paragraph(tag: 'ins' | 'del', text: string, other: string)}
  <p class={{ muted: tag === 'del' }} dir="auto">
    {#each wordDiff(other, text) as part, at (at)}
      <svelte:element this={part.changed ? tag : 'span'}>
        {visibleText(part.text)}
      </svelte:element>
    {/each}
  </p>
{/snippet}

<div class="value">
  {#if kind === 'text'}
    {#if before !== '' && (edit === change.edits[0] || after === '')}{@render paragraph('del', before, after)}{/if}
    {#if after !== ''}{@render paragraph('ins', after, before)}{/if}
  {:else}
    {#if kind !== 'cell'}<span class={{ caption: cells.length > 0 }}>{t('kind', { kind })}</span>{/if}
    {#if change.question === 'duplicate'}
      {@render value('ins', after)}
    {:else if before !== '' || after !== ''}
      {@render value('del', before)} <span class="muted">→</span> {@render value('ins', after)}
    {/if}
    {#each cells.slice(0, CELLS_MAX) as { label, text }, at (at)}
      <span class="cell">
        <span class="label fine-print truncate">{visibleText(label)}</span>
        {@render value(kind.endsWith('-added') ? 'ins' : 'del', text)}
      </span>
    {/each}
    {#if cells.length > CELLS_MAX}<span class="muted">{t('moreCells', { count: cells.length - CELLS_MAX })}</span>{/if}
  {/if}
</div>

<style>
  .value {
    display: flex;
    flex: 1 1 auto;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--space-1) 0.375rem;
    min-width: 0;
    overflow-wrap: anywhere;
    user-select: text;
  }
  p,
  .caption {
    width: 100%;
  }
  .cell {
    display: grid;
  }
  .label {
    max-width: 8rem;
    padding: 0 0.375rem;
    line-height: 1.25rem;
  }
  p,
  .chip {
    white-space: pre-wrap;
  }
  .muted {
    color: var(--text-muted);
  }
  ins,
  del {
    border-radius: var(--radius-s);
    background: var(--removed-soft);
    color: var(--text);
    box-decoration-break: clone;
  }
  ins {
    background: var(--added-soft);
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
  .chip {
    display: inline-block;
    padding: 0 0.375rem;
    text-decoration: none;
  }
  .formula {
    font-family: var(--font-mono);
    font-size: 0.92em;
  }
</style>
