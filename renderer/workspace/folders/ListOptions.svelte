<script lang="ts">
  /** The order of a list, and the mode for choosing several entries. */
  import { ArrowUpDown, Check, CircleCheck } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import { LIST_ORDERS, type ListOrder } from './list-order.ts';
  import { t } from './messages.ts';
  import MenuContent from '../../ui/MenuContent.svelte';
  import MenuTrigger from '../../ui/MenuTrigger.svelte';

  interface Props {
    current: ListOrder;
    onSort: (order: ListOrder) => void;
    onChoose: () => void;
  }
  let { current, onSort, onChoose }: Props = $props();
</script>

<DropdownMenu.Root>
  <MenuTrigger label={t('listOptions')} icon={ArrowUpDown} data-testid="list-options" />
  <MenuContent>
    <DropdownMenu.RadioGroup value={current} aria-label={t('sortOrder')}>
      {#each LIST_ORDERS as order (order)}
        <DropdownMenu.RadioItem
          class="menu-item"
          value={order}
          data-testid="sort-{order}"
          onSelect={() => onSort(order)}
        >
          <span class="tick">
            {#if order === current}<Check size={16} aria-hidden="true" />{/if}
          </span>{t('sortBy', { order })}
        </DropdownMenu.RadioItem>
      {/each}
    </DropdownMenu.RadioGroup>
    <DropdownMenu.Separator class="menu-line" />
    <DropdownMenu.Item class="menu-item" data-testid="choose-several" onSelect={onChoose}>
      <CircleCheck size={16} aria-hidden="true" />{t('chooseSeveral')}
    </DropdownMenu.Item>
  </MenuContent>
</DropdownMenu.Root>

<style>
  .tick {
    display: grid;
    width: 16px;
  }
</style>
