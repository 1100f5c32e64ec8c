<script lang="ts">
  /** JSON that holds nothing yet: what it may become. */
  import { Shapes } from '@lucide/svelte';
  import { onMount } from 'svelte';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import { templateOf } from '../../forms/templates.ts';
  import type { Form } from '../form.svelte.ts';
  import { getTypedAhead } from '../typed-ahead.ts';

  interface Props {
    form: Form;
  }
  let { form }: Props = $props();
  const typedAhead = getTypedAhead();
  onMount(() => typedAhead.end());
  const begin = (kind: 'checklist' | 'record'): void => form.edit('all', () => templateOf(kind).text);
</script>

<EmptyState
  title="Nothing is written yet"
  text="Begin with a checklist or with fields; or write the source as you like."
>
  {#snippet icon()}<Shapes />{/snippet}
  {#snippet action()}
    <div class="choices">
      <Button
        variant="primary"
        disabled={form.entry.readOnly}
        data-testid="begin-checklist"
        onclick={() => begin('checklist')}
      >
        Checklist
      </Button>
      <Button disabled={form.entry.readOnly} data-testid="begin-record" onclick={() => begin('record')}>Record</Button>
      <Button onclick={() => form.show('source')}>Source</Button>
    </div>
  {/snippet}
</EmptyState>

<style>
  .choices {
    display: flex;
    gap: var(--space-2);
  }
</style>
