<script lang="ts">
  /** A formula's result for the text in the form, including unsaved edits. */
  import { onMount } from 'svelte';
  import type { ColumnSpec } from '../../../../../main/contract/index.ts';
  import Value from '../../../../content/columns/values/Value.svelte';
  import LinkedText from '../../../../ui/LinkedText.svelte';
  import { visible, visibleText } from '../../../../../main/shared/visible.ts';
  import type { DeclaredRecord } from './declared-record.svelte.ts';

  interface Props {
    record: DeclaredRecord;
    spec: ColumnSpec;
  }
  let { record, spec }: Props = $props();

  onMount(() => void record.loadFormulas());
  const view = $derived(record.viewOf(spec));
</script>

<!-- Without `aria-live="off"`, a screen reader would announce every result at each keystroke. -->
<output aria-label={visible(spec.label)} aria-live="off" title={visible(`= ${spec.formula ?? ''}`)}>
  <span data-testid="formula-result">
    {#if view.shape === 'text'}<LinkedText text={view.text} />{:else}<Value {view} />{/if}
  </span>
  {#if view.shape === 'marked'}<span class="reason" data-testid="formula-error">{visibleText(view.reason)}</span>{/if}
</output>

<style>
  output {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--space-2);
    padding: 0.3125rem 0.6875rem;
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }
  .reason {
    color: var(--danger);
    font-size: var(--size-s);
  }
</style>
