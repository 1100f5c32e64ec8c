<script lang="ts">
  /** The button at the end of a lane, which turns into an input for the names of new records. */
  import { Plus } from '@lucide/svelte';
  import { tick } from 'svelte';
  import Button from '../../../../ui/controls/Button.svelte';
  import { NewRowState } from '../../saving/new-row.svelte.ts';
  import ErrorText from '../../../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';

  interface Props {
    lane: string;
    /** Resolves to an error message, or to `null` on success. */
    onAdd: (block: readonly (readonly string[])[]) => Promise<string | null>;
  }
  let { lane, onAdd }: Props = $props();

  const card = new NewRowState({ add: (block) => onAdd(block), beyond: () => 0 });
  let isOpen = $state(false);
  let root = $state<HTMLElement>();

  async function setOpen(open: boolean): Promise<void> {
    card.cancel();
    isOpen = open;
    await tick();
    root?.querySelector<HTMLElement>('input, button')?.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.isComposing) return;
    if (event.key === 'Enter') void card.create();
    else if (event.key === 'Escape') void setOpen(false);
    else return;
    event.preventDefault();
  }
</script>

<div bind:this={root}>
  {#if isOpen}
    <input
      class="text-box"
      bind:value={card.name}
      placeholder={t('newName')}
      aria-label={t('addTo', { lane })}
      aria-invalid={card.error !== null}
      autocomplete="off"
      data-testid="new-card-name"
      {onkeydown}
      oninput={() => (card.error = null)}
      onblur={() => queueMicrotask(() => (isOpen &&= card.name !== ''))}
    />
    <ErrorText error={card.error} small />
  {:else}
    <Button variant="ghost" aria-label={t('addTo', { lane })} data-testid="new-card" onclick={() => void setOpen(true)}>
      <Plus />{t('add')}
    </Button>
  {/if}
</div>

<style>
  div {
    padding: var(--space-1) var(--space-2) var(--space-2);
  }
  input {
    width: 100%;
    padding: 0 var(--space-3);
  }
  input + :global(p) {
    padding-top: var(--space-1);
  }
</style>
