<script lang="ts">
  /** Leads from the source back to the form, and explains why a view is unavailable. */
  import { ArrowLeft } from '@lucide/svelte';
  import { tick } from 'svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { focusFirstOf } from '../../../ui/keyboard/focus.ts';
  import type { Form } from './form.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    form: Form;
    /** Called when invalid input prevents the switch. */
    onHeld: () => void;
  }
  let { form, onHeld }: Props = $props();

  const isSource = $derived(form.view === 'source');
  const isHeld = $derived(form.entry.invalidReason !== null);
  const why = $derived.by(() => {
    if (isHeld) return t('invalidInput');
    if (form.shape?.form === 'none' && form.shape.is === 'unfit') return form.shape.why;
    if (form.shape?.form === 'none' && form.shape.is === 'fault') return t('invalidJson');
    return isSource ? t('sourceShown') : '';
  });

  async function back(): Promise<void> {
    if (!form.show('form')) return onHeld();
    await tick();
    focusFirstOf('[data-open-page]');
  }
</script>

<div class={['bar inline', { shown: why !== '', held: isHeld }]}>
  {#if isSource}
    <Button disabled={!form.hasForm} data-testid="view-form" onclick={() => void back()}>
      <ArrowLeft aria-hidden="true" />{t('backToForm', { form: form.shape?.form ?? 'none' })}
    </Button>
  {/if}
  <p class="small-print" role="status" data-testid="form-why">{why}</p>
</div>

<style>
  .bar {
    flex: none;
  }
  .shown {
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  p {
    flex: 1;
    min-width: 0;
  }
  .held p {
    color: var(--danger);
  }
  :global([data-keyboard]) .bar:not(.held) {
    display: none;
  }
</style>
