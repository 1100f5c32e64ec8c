<script lang="ts">
  /** The content of a table cell. The grid handles clicks on `data-tick` and `data-add`. */
  import { Square, SquareCheck, TriangleAlert } from '@lucide/svelte';
  import type { ColumnSpec, KeyName } from '../../../main/contract/index.ts';
  import { fileNameOf } from '../../../main/shared/fields/kinds/file.ts';
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import Chips from '../../content/columns/controls/Chips.svelte';
  import type { CellView } from './cells/cell-view.ts';
  import { t } from './cells/messages.ts';
  import { openFile } from './cells/open-file.ts';

  interface Props {
    view: CellView;
    spec: ColumnSpec | undefined;
    record: KeyName;
    isActive: boolean;
  }
  let { view, spec, record, isActive }: Props = $props();

  const app = getApp();
</script>

{#if view.shape === 'text' || (view.shape === 'count' && app.isReader)}
  {visibleText(view.text)}
{:else if view.shape === 'tick'}
  {@const Box = view.isTicked ? SquareCheck : Square}
  <span class={['tick', { ticked: view.isTicked }]} role="img" data-tick aria-label={view.text}>
    <Box size={16} aria-hidden="true" />
  </span>
{:else if view.shape === 'count'}
  <span class={['count', { shown: isActive }]}>
    <button type="button" tabindex="-1" aria-label={t('takeOne')} data-add="-1" data-testid="count-take"></button>
    <button type="button" tabindex="-1" aria-label={t('addOne')} data-add="1" data-testid="count-add"></button>
    <span class="words truncate">{view.text}</span>
  </span>
{:else if view.shape === 'marked'}
  <span class="marked" title={view.reason} data-testid="cell-mark">
    <TriangleAlert size={14} aria-hidden="true" /><span class="words truncate">{visibleText(view.text)}</span>
  </span>
  <span class={isActive ? 'reason cell-note' : 'visually-hidden'} data-testid="cell-reason">{view.reason}</span>
{:else if view.shape === 'link'}
  <a href={hrefOf({ screen: 'keys', ...view.record })} tabindex="-1" data-opens data-testid="cell-link">
    {visible(view.text)}
  </a>
{:else if view.shape === 'files'}
  {#each view.files as file, at (at)}
    <button
      type="button"
      class="file"
      tabindex="-1"
      data-opens
      data-testid="cell-file"
      onclick={() => void openFile(app, file, record)}
    >
      {visible(fileNameOf(file))}
    </button>
  {/each}
{:else if view.shape === 'chips' && spec !== undefined}
  <span class="chips"><Chips {spec} value={view.value} /></span>
{/if}

<style>
  .tick {
    display: inline-grid;
    color: var(--text-faint);
    vertical-align: middle;
    cursor: pointer;
  }
  /* The icon is replaced when the tick changes, which would swallow a click. */
  .tick :global(svg) {
    pointer-events: none;
  }
  .ticked {
    color: var(--accent);
  }
  .count,
  .marked,
  .chips {
    display: flex;
    align-items: center;
    gap: 2px;
    height: calc(var(--row-height) - 1px);
  }
  .chips {
    line-height: 1.25rem;
  }
  .words {
    flex: 1;
    min-width: 0;
  }
  .count {
    margin-left: calc(4px - var(--space-3));
  }
  .count button {
    flex: none;
    width: calc(var(--row-height) - 9px);
    height: calc(var(--row-height) - 9px);
    padding: 0;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface-raised);
    color: var(--text);
    line-height: 1;
    cursor: pointer;
    opacity: 0;
    /* Two quick taps must add two, not zoom. */
    touch-action: manipulation;
  }
  [data-add='-1']::before {
    content: '\2212';
  }
  [data-add='1']::before {
    content: '+';
  }
  .count:hover button,
  .shown button {
    opacity: 1;
  }
  .count button:hover {
    border-color: var(--accent);
    color: var(--accent);
  }
  @media (pointer: coarse), (hover: none) {
    .count button {
      opacity: 1;
    }
  }
  .marked {
    gap: var(--space-1);
  }
  .marked :global(svg) {
    flex: none;
    color: var(--warn);
  }
  .reason {
    max-width: min(18rem, var(--visible-width) / 2);
    color: var(--text);
    pointer-events: none;
  }
  a,
  .file {
    color: var(--accent);
    text-decoration: underline;
  }
  .file {
    max-width: 100%;
    margin-right: var(--space-2);
    padding: 0;
    overflow: hidden;
    border: 0;
    background: none;
    line-height: 1.5rem;
    text-overflow: ellipsis;
    vertical-align: middle;
    cursor: pointer;
  }
</style>
