<script lang="ts">
  import type { KeyName } from '../../../main/contract/index.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Progress from '../../ui/Progress.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import type { Deletion } from '../history/deletion.svelte.ts';

  interface Props {
    deletion: Deletion;
    onDone: (name: KeyName) => void;
  }
  let { deletion, onDone }: Props = $props();
  const NAMED_MAX = 5;
</script>

{#if deletion.asked !== null}
  {@const names = deletion.asked}
  {@const isOne = names.length === 1}
  <Dialog
    open
    title={isOne ? `Delete ${visible(names[0]?.key ?? '')}?` : `Delete ${names.length.toLocaleString()} records?`}
    description={isOne
      ? 'It goes to the trash, on every device of the team. What somebody writes in it meanwhile is not lost: you are asked which of the two counts.'
      : 'They go to the trash, on every device of the team. What somebody writes in one of them meanwhile is not lost: you are asked which of the two counts.'}
    testid="delete-dialog"
    onClose={() => deletion.cancel()}
  >
    {#if !isOne}
      <p class="names">
        {names
          .slice(0, NAMED_MAX)
          .map(({ key }) => visible(key))
          .join(', ')}{names.length > NAMED_MAX ? ` and ${(names.length - NAMED_MAX).toLocaleString()} more` : ''}
      </p>
      {#if deletion.busy}<Progress label="Deleting" done={deletion.done} of={names.length} />{/if}
    {/if}
    {#if deletion.error !== null}<p class="error" role="alert">{deletion.error}</p>{/if}
    {#snippet footer()}
      {#if deletion.instead !== undefined && !deletion.busy}
        <Button variant="ghost" data-testid="delete-instead" onclick={() => deletion.doInstead()}>
          {deletion.instead.label}
        </Button>
      {/if}
      <Button onclick={() => deletion.cancel()}>{deletion.busy && !isOne ? 'Stop' : 'Cancel'}</Button>
      <Button
        variant="danger"
        busy={deletion.busy}
        data-testid="confirm-delete"
        onclick={() => void deletion.confirm(onDone)}
      >
        Delete
      </Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  .names {
    padding-bottom: var(--space-3);
    overflow-wrap: anywhere;
  }
  .error {
    color: var(--danger);
  }
</style>
