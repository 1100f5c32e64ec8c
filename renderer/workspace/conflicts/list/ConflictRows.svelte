<script lang="ts">
  /** The lines of the conflict list and their keyboard. They scroll with the page, and only those in view are rendered. */
  import { tick } from 'svelte';
  import { Virtualizer } from 'virtua/svelte';
  import { visibleFolder } from '../../../client/folder-names.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { isForScreen } from '../../../context/shortcuts.ts';
  import { shortcutKey } from '../../../ui/keyboard/shortcut-key.ts';
  import ConflictItem from './ConflictItem.svelte';
  import GroupHeading from './GroupHeading.svelte';
  import type { ConflictLines, Line } from './lines.svelte.ts';
  import { t } from './messages.ts';
  import { getConflictQueue } from './queue.svelte.ts';
  import type { ConflictSummaries } from './summaries.svelte.ts';

  interface Props {
    lines: ConflictLines;
    summaries: ConflictSummaries;
    /** The scrolling page, which is also the list's offset parent. */
    scroller: HTMLElement;
    isTable: (bucket: string) => boolean;
  }
  let { lines, summaries, scroller, isTable }: Props = $props();
  const app = getApp();
  const queue = getConflictQueue();

  const STEPS: Readonly<Record<string, number>> = {
    j: 1,
    ArrowDown: 1,
    k: -1,
    ArrowUp: -1,
    PageDown: 8,
    PageUp: -8,
    Home: -Infinity,
    End: Infinity,
  };
  let box = $state<HTMLElement>();
  let list = $state<Virtualizer<Line>>();
  let startMargin = $state(0);

  /** Moves the focus to the line at the cursor. */
  export async function focus(): Promise<void> {
    await tick();
    const target = box?.querySelector<HTMLElement>('.cursor > :is(a, button)');
    target?.focus({ preventScroll: true });
    target?.scrollIntoView({ block: 'nearest' });
  }

  function onkeydown(event: KeyboardEvent): void {
    const { target } = event;
    if (!(target instanceof Element) || box === undefined) return;
    const key = shortcutKey(event);
    const isInList = box.contains(target);
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    if (isInList && key === 'a' && hasModifier && !event.altKey) {
      event.preventDefault();
      return lines.selectAll();
    }
    // The list's checkboxes take no text. In the Inbox's other sections these keys scroll the page.
    if (isInList ? hasModifier || event.defaultPrevented : !isForScreen(app, event)) return;
    if (target.closest('section')?.contains(box) === false) return;
    if (!runKey(key, event.shiftKey, isInList ? target : undefined)) return;
    event.preventDefault();
    void focus();
  }

  /**
   * Returns false if the key has no meaning here.
   * @param focused The focused element, if it is in the list.
   */
  function runKey(key: string, hasShift: boolean, focused: Element | undefined): boolean {
    const isInList = focused !== undefined;
    const step = STEPS[key] ?? STEPS[key.toLowerCase()];
    if (step !== undefined) move(isInList || Math.abs(step) > 1 ? step : 0, hasShift);
    else if (isInList && (key === 'x' || (key === ' ' && focused.matches('a')))) lines.toggle(lines.cursor);
    else if (key === 'Escape' && lines.selected.length > 0) lines.clearSelection();
    else return false;
    return true;
  }

  function move(step: number, selects: boolean): void {
    if (selects) lines.extendTo(lines.cursor + step);
    else lines.moveTo(lines.cursor + step);
    // The position of a distant line is an estimate until the virtualizer has measured its neighbours.
    if (!Number.isFinite(step)) list?.scrollToIndex(lines.cursor, { align: 'center' });
  }

  function onCheckboxClick(event: MouseEvent & { currentTarget: HTMLInputElement }, line: Line, index: number): void {
    if (event.shiftKey && line.row !== undefined && lines.selected.length > 0) lines.extendTo(index);
    else lines.toggle(index);
    // The browser has toggled the box, but a range can leave its line selected.
    event.currentTarget.checked = lines.selectionOf(line) === 'all';
    void focus();
  }

  function onLinkClick(event: MouseEvent, index: number): void {
    if (!event.shiftKey) return;
    event.preventDefault();
    if (lines.selected.length > 0) lines.extendTo(index);
    else lines.toggle(index);
    void focus();
  }

  /** Content that appears above the list also resizes the list's section. */
  function trackOffset(element: HTMLElement): () => void {
    const observer = new ResizeObserver(() => (startMargin = element.offsetTop));
    observer.observe(element.parentElement ?? element);
    return () => observer.disconnect();
  }
</script>

<svelte:window {onkeydown} />

<div class="list outlined" bind:this={box} {@attach trackOffset} data-testid="conflict-list">
  <Virtualizer
    bind:this={list}
    data={lines.all}
    getKey={({ id }) => id}
    as="ul"
    item="li"
    scrollRef={scroller}
    {startMargin}
    keepMounted={lines.cursor < 0 ? [] : [lines.cursor]}
  >
    {#snippet children(line: Line, index: number)}
      {const { row, bucket } = $derived(line)}
      {const selection = $derived(lines.selectionOf(line))}
      {const tabindex = $derived(index === lines.cursor ? 0 : -1)}
      <!-- A Shift+click must not move the focus, because the range starts at the cursor. -->
      <div
        class={['line', { heading: !row, first: index === 0, cursor: tabindex === 0, selected: selection === 'all' }]}
        role="presentation"
        onfocusin={() => lines.moveTo(index)}
        onmousedown={(event) => event.shiftKey && event.preventDefault()}
      >
        <label>
          <input
            type="checkbox"
            aria-label={
              row ? t('selectItem', { name: queue.titleOf(row) }) : t('selectGroup', { name: visibleFolder(bucket) })
            }
            checked={selection === 'all'}
            indeterminate={selection === 'some'}
            {tabindex}
            onclick={(event) => onCheckboxClick(event, line, index)}
          />
        </label>
        {#if row}
          <ConflictItem {row} {summaries} {tabindex} onclick={(event) => onLinkClick(event, index)} />
        {:else}
          <GroupHeading {line} {lines} {tabindex} isTable={isTable(bucket)} />
        {/if}
      </div>
    {/snippet}
  </Virtualizer>
</div>

<style>
  .list {
    container-type: inline-size;
    overflow: clip;
  }
  .line {
    display: grid;
    grid-template-columns: 2.25rem minmax(0, 1fr);
    min-height: 2.375rem;
    border-top: 1px solid var(--line);
  }
  .first {
    border-top: 0;
  }
  /* The virtualizer hides a line until it is measured, and a hidden line cannot take the focus. */
  .cursor {
    visibility: visible;
  }
  .line:hover {
    background: var(--surface-hover);
  }
  .line.selected {
    background: var(--surface-selected);
  }
  .line.heading {
    background: var(--bg-sunken);
  }
  .line > :global(:is(a, button)) {
    padding: 0 var(--space-3) 0 var(--space-2);
    border-radius: var(--radius-m);
  }
  /* The lower margin keeps the focused line clear of the selection bar. */
  .line :global(:is(a, button, input)) {
    scroll-margin-block: 3rem calc(var(--selection-bar-height) + 2rem);
  }
  label {
    display: grid;
    place-items: center;
    padding-left: var(--space-1);
    cursor: pointer;
  }
  input {
    width: 0.9375rem;
    height: 0.9375rem;
    margin: 0;
    accent-color: var(--accent);
    cursor: inherit;
  }
</style>
