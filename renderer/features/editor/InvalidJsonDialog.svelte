<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import type { Entry } from './entry.svelte.ts';

  interface Props {
    entry: Entry;
  }
  let { entry }: Props = $props();
  const close = (): null => (entry.jsonFault = null);
</script>

{#if entry.jsonFault !== null}
  <Dialog
    open
    title="This is not valid JSON"
    description="Go on editing, or save it as plain text for now."
    testid="invalid-json"
    onClose={close}
  >
    <p class="fault">{entry.jsonFault}</p>
    {#snippet footer()}
      <Button data-testid="save-as-text" onclick={() => void entry.saveAsText()}>Save as plain text</Button>
      <Button variant="primary" onclick={close}>Go on editing</Button>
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
