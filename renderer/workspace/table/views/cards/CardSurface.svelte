<script lang="ts">
  /** Contains the cards of a board or a calendar, and handles their keys and dragging. */
  import { tick, type Snippet } from 'svelte';
  import { getApp } from '../../../../context/app.svelte.ts';
  import type { TableRow } from '../../../../../main/shared/table/rows.ts';
  import { CardDrag, type Dragged } from './card-drag.svelte.ts';
  import type { CardMoves } from './card-moves.svelte.ts';
  import DragGhost from './DragGhost.svelte';
  import type { RecordTable } from '../../record-table.svelte.ts';
  import { shortcutKey } from '../../../../ui/keyboard/shortcut-key.ts';

  interface Props {
    label: string;
    /** Explains the keys that move a card to screen readers. */
    keysHint: string;
    table: RecordTable;
    moves: CardMoves;
    onDrop: (row: TableRow, place: string, from: string | undefined, y: number) => void;
    /** Moves a card by keyboard. One of `across` and `down` is -1 or 1, and the other is 0. */
    onStep: (row: TableRow, across: number, down: number) => void;
    /** Handles the drags that select or resize, and Shift with an arrow key. */
    ranges?:
      | {
          readonly label: (dragged: Dragged) => string;
          readonly onDrop: (dragged: Dragged) => void;
          readonly onStep: Props['onStep'];
        }
      | undefined;
    /** Receives the place under a moved card, a drag that selects or resizes, and any drag. */
    children: Snippet<[string | undefined, Dragged | undefined, Dragged | null]>;
  }
  let { label, keysHint, table, moves, onDrop, onStep, ranges, children }: Props = $props();

  const app = getApp();

  const STEPS: Readonly<Record<string, readonly [across: number, down: number]>> = {
    ArrowLeft: [-1, 0],
    ArrowRight: [1, 0],
    ArrowUp: [0, -1],
    ArrowDown: [0, 1],
  };
  const rows = $derived(table.shown);
  const uid = $props.id();
  let root = $state<HTMLElement>();
  const drag = new CardDrag((dragged, place) => {
    const { kind, key, from, y } = dragged;
    const row = rows.find((other) => other.key === key);
    if (kind !== 'move') ranges?.onDrop(dragged);
    else if (row !== undefined) onDrop(row, place, from, y);
    if (kind !== 'select') void focusCard(key);
  });
  const draggedKey = $derived(drag.dragged?.key);
  const draggedRow = $derived(rows.find(({ key }) => key === draggedKey));
  const rangeDrag = $derived(drag.dragged === null || drag.dragged.kind === 'move' ? undefined : drag.dragged);
  const overPlace = $derived(rangeDrag === undefined ? drag.dragged?.place : undefined);
  const cardsIn = (parent: Element | undefined): readonly HTMLElement[] => [
    ...(parent?.querySelectorAll<HTMLElement>('[data-card]') ?? []),
  ];

  /** A card that moves gets a new element, which needs the focus again. */
  async function focusCard(key: string): Promise<void> {
    await tick();
    (cardsIn(root).find(({ dataset }) => dataset['card'] === key) ?? root)?.focus();
  }

  function focusNeighbour(card: HTMLElement, across: number, down: number): void {
    const lists = [...(root?.querySelectorAll('[data-cards]') ?? [])].map(cardsIn).filter(({ length }) => length > 0);
    const list = lists.findIndex((cards) => cards.includes(card));
    const target = across === 0 ? lists.flat() : (lists[list + across] ?? []);
    const index = across === 0 ? target.indexOf(card) + down : (lists[list]?.indexOf(card) ?? 0);
    target[Math.min(index, target.length - 1)]?.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    const card = event.target;
    if (!(card instanceof HTMLElement) || card.matches('input, select')) return;
    const key = card.dataset['card'];
    const step = STEPS[event.key];
    const row = rows.find((other) => other.key === key);
    if (event.ctrlKey || event.metaKey) {
      // The window undoes or redoes a move after this handler has run.
      if (row !== undefined && /^[yz]$/.test(shortcutKey(event))) setTimeout(() => void focusCard(row.key));
      return;
    }
    // The arrow keys scroll a focused scroller.
    if (step === undefined || card.matches('[data-drag-scrolls][tabindex]')) return;
    if (row === undefined) cardsIn(root)[0]?.focus();
    else if (event.altKey && !app.isReader) onStep(row, ...step);
    else if (event.shiftKey && ranges !== undefined) ranges.onStep(row, ...step);
    else focusNeighbour(card, ...step);
    event.preventDefault();
    if (row !== undefined && (event.altKey || (event.shiftKey && ranges !== undefined))) void focusCard(row.key);
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div
  bind:this={root}
  class={['surface pane-column', { dragging: drag.dragged !== null, ranging: rangeDrag !== undefined }]}
  role="group"
  tabindex="-1"
  aria-label={label}
  aria-describedby={app.isReader ? undefined : uid}
  {onkeydown}
  {@attach !app.isReader && drag.attach}
>
  {@render children(overPlace, rangeDrag, drag.dragged)}
  <p id={uid} hidden>{keysHint}</p>
  <p class="visually-hidden" role="status" data-testid="card-moved">{moves.announcement}</p>
  {#if drag.dragged !== null}
    <DragGhost
      dragged={drag.dragged}
      label={rangeDrag === undefined ? draggedRow && table.titleOf(draggedRow) : ranges?.label(rangeDrag)}
    />
  {/if}
</div>

<style>
  .surface {
    position: relative;
    flex: 1;
  }
  .surface:focus-visible {
    box-shadow: none;
  }
  .dragging,
  .dragging :global(*) {
    cursor: grabbing;
    user-select: none;
  }
  .surface :global([data-range]) {
    user-select: none;
  }
  .surface :global([data-place][data-marked]) {
    background: color-mix(in srgb, var(--accent) 25%, transparent);
  }
  .ranging :global([data-card]) {
    opacity: 0.5;
  }
</style>
