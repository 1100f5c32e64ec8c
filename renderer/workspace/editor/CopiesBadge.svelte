<script lang="ts">
  /** Shows the state of the last save. A click opens the list of copies. */
  import { Popover } from 'bits-ui';
  import type { Entry } from './entry/entry.svelte.ts';
  import SavedBadge from '../../status/copies/SavedBadge.svelte';
  import { t } from './messages.ts';

  interface Props {
    entry: Entry;
  }
  let { entry }: Props = $props();
</script>

<Popover.Root>
  <Popover.Trigger class="copies-trigger" title={t('whereCopiesAre')} data-testid="toggle-copies">
    <SavedBadge saved={entry.saved} /><span class="visually-hidden">{t('whereCopiesAre')}</span>
  </Popover.Trigger>
  <Popover.Portal>
    <Popover.Content
      class="popover"
      role="dialog"
      aria-label={t('whereCopiesAre')}
      sideOffset={6}
      collisionPadding={12}
      data-testid="copies-popover"
    >
      {#await import('../../status/copies/CopiesCard.svelte') then { default: CopiesCard }}
        <CopiesCard bucket={entry.bucket} entryKey={entry.key} />
      {/await}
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
