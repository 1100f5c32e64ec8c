<script lang="ts">
  /** Offers a checklist, a record or the source for an empty JSON value. */
  import { Shapes } from '@lucide/svelte';
  import { onMount } from 'svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptyState from '../../../ui/feedback/EmptyState.svelte';
  import { FIRST_TEXTS } from '../../../content/forms/templates.ts';
  import type { Form } from './form.svelte.ts';
  import { getTypedAhead } from '../text/typed-ahead.ts';
  import { t } from './messages.ts';

  interface Props {
    form: Form;
  }
  let { form }: Props = $props();

  const app = getApp();
  const typedAhead = getTypedAhead();
  onMount(() => void typedAhead.end());
  const begin = (kind: 'checklist' | 'record'): void => form.edit('all', () => FIRST_TEXTS[kind]);
</script>

<EmptyState title={t('blankTitle')} {...!app.isReader && { text: t('blankText') }}>
  {#snippet icon()}<Shapes />{/snippet}
  {#snippet action()}
    <div class="choices">
      {#if !app.isReader}
        <Button
          variant="primary"
          disabled={form.entry.readOnly}
          data-testid="begin-checklist"
          onclick={() => begin('checklist')}
        >
          {t('checklist')}
        </Button>
        <Button disabled={form.entry.readOnly} data-testid="begin-record" onclick={() => begin('record')}>
          {t('record')}
        </Button>
      {/if}
      <Button onclick={() => form.show('source')}>{t('source')}</Button>
    </div>
  {/snippet}
</EmptyState>

<style>
  .choices {
    display: flex;
    gap: var(--space-2);
  }
</style>
