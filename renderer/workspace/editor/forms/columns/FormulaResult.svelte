<script lang="ts">
  /** A formula's result for the text in the form, including unsaved edits. */
  import { onMount } from 'svelte';
  import type { ColumnSpec } from '../../../../../main/contract/index.ts';
  import { typeOf } from '../../../../../main/shared/fields/column-types.ts';
  import { visible, visibleText } from '../../../../../main/shared/visible.ts';
  import type { DeclaredRecord } from './declared-record.svelte.ts';

  interface Props {
    record: DeclaredRecord;
    spec: ColumnSpec;
  }
  let { record, spec }: Props = $props();

  onMount(() => void record.loadFormulas());
  const result = $derived(record.resultOf(spec.field));
  const error = $derived(typeof result === 'object' ? result : null);
</script>

<!-- Without `aria-live="off"`, a screen reader would announce every result at each keystroke. -->
<output aria-label={visible(spec.label)} aria-live="off" class={{ error }} title={visible(`= ${spec.formula ?? ''}`)}>
  <span class="sign" aria-hidden="true">=</span>
  <span data-testid="formula-result">{visibleText(typeOf(spec).format(result))}</span>
  {#if error !== null}<span class="reason" data-testid="formula-error">{visibleText(error.message())}</span>{/if}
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
  .sign {
    color: var(--text-faint);
  }
  .error {
    color: var(--danger);
  }
  .reason {
    font-size: var(--size-s);
  }
</style>
