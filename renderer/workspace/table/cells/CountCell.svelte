<script lang="ts">
  /** A count in a grid. Only the active cell has buttons, and the grid handles their clicks. */
  import type { ValueView } from '../../../content/columns/values/value-view.ts';
  import Value from '../../../content/columns/values/Value.svelte';
  import { t } from './messages.ts';

  interface Props {
    view: ValueView;
    isActive: boolean;
    /** The last press that selected a cell. */
    lastPress: () => MouseEvent | undefined;
  }
  let { view, isActive, lastPress }: Props = $props();

  /** The places of the number relative to the buttons, best first. */
  const LAYOUTS = ['after', 'between', 'before'];
  const CLEARANCE_PX = 6;

  /** Moves the buttons away from the press, so that another click at the same place changes nothing. */
  function avoidPress(count: HTMLElement): void {
    // The grid first scrolls the cell into view.
    queueMicrotask(() => {
      const press = lastPress();
      const clearances = LAYOUTS.map((layout) => {
        count.dataset['layout'] = layout;
        const buttons = [...count.querySelectorAll('button')];
        return Math.min(CLEARANCE_PX, ...(press === undefined ? [] : buttons.map((one) => distance(one, press))));
      });
      count.dataset['layout'] = LAYOUTS[clearances.indexOf(Math.max(...clearances))];
    });
  }

  function distance(element: Element, { clientX, clientY }: MouseEvent): number {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return Math.max(left - clientX, clientX - right, top - clientY, clientY - bottom);
  }
</script>

<span class="count" {@attach isActive && avoidPress}>
  {#if isActive}
    <button type="button" tabindex="-1" aria-label={t('takeOne')} data-add="-1" data-testid="count-take"></button>
    <button type="button" tabindex="-1" aria-label={t('addOne')} data-add="1" data-testid="count-add"></button>
  {/if}
  <span class="words truncate"><Value {view} /></span>
</span>

<style>
  .count {
    /* How far the buttons extend into the cell's padding. */
    --bleed: var(--count-bleed, calc(var(--space-3) - 4px));
    display: flex;
    align-items: center;
    gap: 2px;
    height: calc(var(--row-height) - 1px);
    margin-inline: calc(-1 * var(--bleed));
  }
  .words {
    flex: 1;
    min-width: 0;
    padding-right: var(--bleed);
  }
  .count:global([data-layout='between']) > button ~ .words {
    padding-right: 0;
    text-align: center;
  }
  .count:global([data-layout='before']) > button ~ .words {
    order: -1;
  }
  .count:global([data-layout='between']) > [data-add='1'] {
    order: 1;
  }
  button {
    flex: none;
    width: calc(var(--row-height) - 9px);
    /* Below a third, one of the layouts is clear of any press, however narrow the column is. */
    max-width: 29%;
    height: calc(var(--row-height) - 9px);
    padding: 0;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface-raised);
    color: var(--text);
    line-height: 1;
    cursor: pointer;
    /* Two quick taps must add two, not zoom. */
    touch-action: manipulation;
  }
  button:hover {
    border-color: var(--accent);
    color: var(--accent);
  }
  [data-add='-1']::before {
    content: '\2212';
  }
  [data-add='1']::before {
    content: '+';
  }
</style>
