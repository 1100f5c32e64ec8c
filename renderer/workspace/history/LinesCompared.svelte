<script lang="ts">
  /** Shows a line diff, marking removed and added lines by sign and colour. */
  import { WrapText } from '@lucide/svelte';
  import type { LineDiff } from './line-diff.ts';
  import { visibleText } from '../../../main/shared/visible.ts';
  import { t } from './messages.ts';

  interface Props {
    diff: LineDiff;
  }
  let { diff }: Props = $props();
  const SIGNS = { same: ' ', removed: '−', added: '+' } as const;
  const WORDS = { same: '', removed: `${t('lineRemoved')} `, added: `${t('lineAdded')} ` };
</script>

<div class="lines" data-testid="history-lines">
  {#each diff.rows as row, index (index)}
    {#if row.kind === 'fold'}
      <div class="fold fine-print inline-s">
        <WrapText size={13} aria-hidden="true" />{t('equalLines', { count: row.lines })}
      </div>
    {:else}
      <div class={['line', row.kind]} data-kind={row.kind}>
        <span class="number">{row.line}</span>
        <span class="sign" aria-hidden="true">{SIGNS[row.kind]}</span>
        <span class="text">
          <span class="visually-hidden">
            {WORDS[row.kind]}
          </span>{#each row.parts as part, at (at)}
            {#if part.changed}
              <mark>
                {visibleText(part.text)}
              </mark>
            {:else}
              {visibleText(part.text)}
            {/if}
          {/each}
        </span>
      </div>
    {/if}
  {/each}
</div>
{#if diff.cut > 0}<p class="cut small-print">{t('moreLines', { count: diff.cut })}</p>{/if}

<style>
  .lines {
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-family: var(--font-mono);
    font-size: var(--size-s);
    line-height: 1.5;
  }
  .line {
    position: relative;
    display: grid;
    grid-template-columns: 3rem 1.25rem minmax(0, 1fr);
  }
  .removed {
    background: var(--removed-soft);
  }
  .added {
    background: var(--added-soft);
  }
  .number {
    padding-right: var(--space-2);
    color: var(--text-faint);
    font-size: var(--size-xs);
    line-height: 1.625;
    text-align: right;
    user-select: none;
  }
  .removed .number,
  .added .number {
    color: var(--text-muted);
  }
  .sign {
    text-align: center;
    user-select: none;
  }
  .text {
    min-height: 1.5em;
    padding-right: var(--space-3);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  mark {
    border-radius: 3px;
    background: color-mix(in oklab, var(--ok) 28%, transparent);
    color: inherit;
  }
  .removed mark {
    background: color-mix(in oklab, var(--danger) 26%, transparent);
  }
  .fold {
    padding: var(--space-1) var(--space-3);
    background: var(--bg-sunken);
    font-family: var(--font);
  }
  .cut {
    padding-top: var(--space-2);
  }
</style>
