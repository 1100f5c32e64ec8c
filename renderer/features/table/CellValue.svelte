<script lang="ts">
  /** The value of a table cell. A yes-or-no field is drawn as a tick box, named with its word. */
  import { Square, SquareCheck } from '@lucide/svelte';
  import type { RecordField } from '../../../main/shared/fields/record.ts';
  import { visibleText } from '../../../main/shared/visible.ts';
  import { formatField } from './rows.ts';

  interface Props {
    field: RecordField | undefined;
  }
  let { field }: Props = $props();
</script>

{#if field?.kind === 'boolean'}
  {@const isTicked = field.written === 'true'}
  {@const Box = isTicked ? SquareCheck : Square}
  <span class={{ ticked: isTicked }} role="img" data-tick aria-label={formatField(field)}>
    <Box size={16} aria-hidden="true" />
  </span>
{:else}{visibleText(formatField(field))}{/if}

<style>
  span {
    display: inline-grid;
    color: var(--text-faint);
    vertical-align: middle;
    cursor: pointer;
  }
  /* The icon is replaced when the tick changes, which would swallow a click. */
  span :global(svg) {
    pointer-events: none;
  }
  .ticked {
    color: var(--accent);
  }
</style>
