<script lang="ts">
  /** Shows `CopiesCard` beside a row in a list. */
  import { Popover } from 'bits-ui';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
    entryKey: string;
    /** CSS selector of the element to attach to. */
    anchor: string;
    onClose: () => void;
  }
  let { bucket, entryKey, anchor, onClose }: Props = $props();
</script>

<Popover.Root bind:open={() => true, (next) => !next && onClose()}>
  <Popover.Portal>
    <Popover.Content
      class="popover"
      role="dialog"
      aria-label={t('copiesOf', { key: visibleTitle(entryKey) })}
      customAnchor={anchor}
      side="right"
      align="start"
      sideOffset={8}
      collisionPadding={12}
      strategy="fixed"
      data-testid="copies-popover"
    >
      {#await import('./CopiesCard.svelte') then { default: CopiesCard }}<CopiesCard {bucket} {entryKey} />{/await}
    </Popover.Content>
  </Popover.Portal>
</Popover.Root>
