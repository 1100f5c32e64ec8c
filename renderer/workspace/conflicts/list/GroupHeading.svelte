<script lang="ts">
  /** The heading of a table's or folder's conflicts. A click collapses them. */
  import { ChevronDown, ChevronRight, Folder, Table2 } from '@lucide/svelte';
  import { visibleFolder } from '../../../client/folder-names.ts';
  import type { ConflictLines, Line } from './lines.svelte.ts';

  interface Props {
    line: Line;
    lines: ConflictLines;
    isTable: boolean;
    tabindex: number;
  }
  let { line, lines, isTable, tabindex }: Props = $props();

  const isCollapsed = $derived(lines.isCollapsed(line.bucket));
  const Icon = $derived(isTable ? Table2 : Folder);
  const Chevron = $derived(isCollapsed ? ChevronRight : ChevronDown);
</script>

<button
  class="inline-s inset-focus small-print"
  aria-expanded={!isCollapsed}
  {tabindex}
  data-testid="conflict-group"
  onclick={() => lines.toggleCollapsed(line.bucket)}
>
  <Icon size={15} aria-hidden="true" />
  <strong class="truncate">{visibleFolder(line.bucket)}</strong>
  <span>{line.rows.length.toLocaleString()}</span>
  <Chevron size={15} aria-hidden="true" />
</button>

<style>
  button {
    border: 0;
    background: none;
    cursor: pointer;
  }
  button :global(svg) {
    flex: none;
  }
  strong {
    color: var(--text);
    font-weight: var(--weight-strong);
  }
  span {
    margin-right: auto;
  }
</style>
