<script lang="ts">
  /** How far the last save has come; a press shows where the copies are. */
  import { Popover } from 'bits-ui';
  import type { Entry } from './entry.svelte.ts';
  import SavedBadge from '../copies/SavedBadge.svelte';
  import CopiesCard from '../copies/CopiesCard.svelte';

  interface Props {
    entry: Entry;
  }
  let { entry }: Props = $props();
</script>

<Popover.Root>
  <Popover.Trigger class="copies-trigger" title="Where the copies are" data-testid="toggle-copies">
    <SavedBadge saved={entry.saved} /><span class="visually-hidden">Where the copies are</span>
  </Popover.Trigger>
  <Popover.Portal>
    <Popover.Content
      class="popover"
      role="dialog"
      aria-label="Where the copies are"
      sideOffset={6}
      collisionPadding={12}
      data-testid="copies-popover"
    >
      <CopiesCard bucket={entry.bucket} entryKey={entry.key} />
    </Popover.Content>
  </Popover.Portal>
</Popover.Root>

<style>
  :global(.copies-trigger) {
    padding: 0.1875rem;
    border: 0;
    border-radius: var(--radius-round);
    background: none;
    cursor: pointer;
    transition: background-color var(--fast);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    :global(.copies-trigger) {
      min-height: 2.5rem;
    }
  }
  :global(.copies-trigger:hover),
  :global(.copies-trigger[data-state='open']) {
    background: var(--surface-hover);
  }
</style>
