<script lang="ts">
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import type { Entry } from './entry/entry.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    entry: Entry;
  }
  let { entry }: Props = $props();
  const close = (): void => entry.dismissJsonError();
</script>

{#if entry.jsonError !== null}
  <Dialog open title={t('invalidJson')} description={t('invalidJsonAdvice')} testid="invalid-json" onClose={close}>
    <p class="fault">{entry.jsonError}</p>
    {#snippet footer()}
      <Button data-testid="save-as-text" onclick={() => void entry.saveAsText()}>{t('saveAsText')}</Button>
      <Button variant="primary" onclick={close}>{t('continueEditing')}</Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  .fault {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--danger-soft);
    font-family: var(--font-mono);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
</style>
