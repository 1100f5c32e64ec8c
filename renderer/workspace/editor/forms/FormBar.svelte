<script lang="ts">
  /** Switches between form and source, and explains why a view is unavailable. */
  import { Braces, ListChecks, Rows3 } from '@lucide/svelte';
  import type { Form } from './form.svelte.ts';
  import ContentTypeSelect from '../ContentTypeSelect.svelte';
  import { t } from './messages.ts';

  interface Props {
    form: Form;
    /** Called when invalid input prevents the switch. */
    onHeld: () => void;
  }
  let { form, onHeld }: Props = $props();

  const name = $props.id();
  const isChecklist = $derived(form.shape?.form === 'checklist');
  const formName = $derived(isChecklist ? 'checklist' : form.shape?.form === 'record' ? 'record' : 'form');
  const why = $derived.by(() => {
    if (form.entry.invalidReason !== null) return t('invalidInput');
    if (form.shape?.form !== 'none') return '';
    if (form.shape.is === 'unfit') return form.shape.why;
    return form.shape.is === 'fault' ? t('invalidJson') : '';
  });

  function choose(event: MouseEvent, view: 'form' | 'source'): void {
    if (form.show(view)) return;
    event.preventDefault();
    onHeld();
  }
</script>

{#snippet option(view: 'form' | 'source', Icon: typeof Braces, label: string, disabled: boolean)}
  <label class={['inline-s form-label', { off: disabled }]}>
    <input
      class="cover-input"
      type="radio"
      {name}
      value={view}
      checked={form.view === view}
      onclick={(event) => choose(event, view)}
      {disabled}
      data-testid="view-{view}"
    />
    <Icon aria-hidden="true" />{label}
  </label>
{/snippet}

<div class="bar inline">
  <fieldset class="switch">
    <legend class="visually-hidden">{t('showAs')}</legend>
    {@render option('form', isChecklist ? ListChecks : Rows3, t(formName), !form.hasForm)}
    {@render option('source', Braces, t('source'), false)}
  </fieldset>
  <p class={['small-print', { held: form.entry.invalidReason !== null }]} role="status" data-testid="form-why">{why}</p>
  {#if form.view === 'source'}<ContentTypeSelect entry={form.entry} />{/if}
</div>

<style>
  .bar {
    flex: none;
    padding: var(--space-1) var(--space-4) var(--space-1) var(--space-5);
  }
  .switch {
    display: flex;
    flex: none;
    gap: 2px;
  }
  label {
    position: relative;
    padding: 0.1875rem var(--space-3);
    border-radius: calc(var(--radius-m) - 3px);
    color: var(--text-muted);
    cursor: pointer;
    transition: background-color var(--fast);
  }
  label:has(:checked) {
    background: var(--surface-hover);
    color: var(--text);
  }
  label:has(:focus-visible) {
    box-shadow: var(--focus-ring);
  }
  .off {
    opacity: 0.55;
    cursor: default;
  }
  label :global(svg) {
    width: 0.875rem;
    height: 0.875rem;
  }
  p {
    flex: 1;
    min-width: 0;
    text-align: right;
  }
  :global([data-keyboard]) .bar:not(:has(.held)) {
    display: none;
  }
  .held {
    color: var(--danger);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .bar {
      padding: var(--space-1) var(--space-3);
    }
    label {
      min-height: 2.5rem;
    }
  }
</style>
