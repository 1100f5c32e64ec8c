<script lang="ts">
  /** A scrolling table of values inside a question of the import preview. */
  import type { Snippet } from 'svelte';

  interface Props {
    label: string;
    testid: string;
    headings: readonly string[];
    /** The rows of the table's body. */
    children: Snippet;
  }
  let { label, testid, headings, children }: Props = $props();
</script>

<!-- A scrollable region must be focusable. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div role="group" tabindex="0" aria-label={label} data-testid={testid}>
  <table>
    <thead>
      <tr>
        {#each headings as heading (heading)}<th scope="col">{heading}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {@render children()}
    </tbody>
  </table>
</div>

<style>
  div {
    max-height: 10rem;
    overflow-y: auto;
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  table :global(:is(th, td)) {
    padding: var(--space-1) var(--space-2);
    font-weight: inherit;
    overflow-wrap: anywhere;
    text-align: start;
    vertical-align: top;
  }
  thead {
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
  thead th:nth-child(3):last-child {
    width: 46%;
  }
  tbody :global(tr) {
    border-top: 1px solid var(--line);
  }
</style>
