<script lang="ts">
  /** The label that follows the pointer during a drag. It is outside the grid, which would clip it. */
  import { Portal } from 'bits-ui';
  import type { Dragged } from './card-drag.svelte.ts';

  interface Props {
    dragged: Dragged;
    label: string | undefined;
  }
  let { dragged, label }: Props = $props();
</script>

<Portal>
  <div
    class={['ghost truncate', { range: dragged.kind !== 'move' }]}
    style:translate="min({dragged.x}px, 100vw - 100%) {dragged.y}px"
    aria-hidden="true"
    data-testid="card-dragged"
  >
    {label}
  </div>
</Portal>

<style>
  .ghost {
    position: fixed;
    top: -2.25rem;
    left: -1rem;
    z-index: 30;
    max-width: 14rem;
    padding: var(--space-1) var(--space-3);
    border: 1px solid var(--accent);
    border-radius: var(--radius-m);
    background: var(--surface-raised);
    box-shadow: var(--shadow-m);
    font-weight: var(--weight-medium);
    pointer-events: none;
  }
  .range {
    max-width: none;
  }
</style>
