<script lang="ts">
  /** A virtualized list of the rows in the trash. */
  import { Virtualizer } from 'virtua/svelte';
  import { keyId } from '../../../main/shared/same-key.ts';
  import Button from '../../ui/controls/Button.svelte';
  import type { DeletedRow, TeamTrash } from './team-trash.svelte.ts';
  import TrashItem from './TrashItem.svelte';
  import { t } from './messages.ts';

  interface Props {
    trash: TeamTrash;
    showsFolder: boolean;
    onLook: (row: DeletedRow) => void;
    onEmpty: (row: DeletedRow) => void;
  }
  let { trash, showsFolder, onLook, onEmpty }: Props = $props();

  const NEAR_END_PX = 400;
  const idOf = (row: DeletedRow): string => `${keyId(row)}\0${row.version ?? ''}`;
  let list = $state<Virtualizer<DeletedRow>>();

  function loadNearEnd(): void {
    if (list === undefined) return;
    const left = list.getScrollSize() - list.getScrollOffset() - list.getViewportSize();
    if (left < NEAR_END_PX) void trash.loadMore();
  }

  /** Scrolls the selected row into view. */
  $effect(() => {
    if (trash.selected < trash.rows.length) list?.scrollToIndex(trash.selected, { align: 'nearest' });
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
<div class="list-frame" tabindex="0" role="region" aria-label={t('trash')} data-testid="trash-rows">
  <Virtualizer bind:this={list} data={trash.rows} getKey={idOf} as="ul" item="li" onscroll={loadNearEnd}>
    {#snippet children(row: DeletedRow, index: number)}
      <TrashItem
        {row}
        {trash}
        isSelected={index === trash.selected}
        {showsFolder}
        onLook={() => onLook(row)}
        onEmpty={() => onEmpty(row)}
      />
    {/snippet}
  </Virtualizer>
  {#if trash.hasMore}
    <p class="more small-print inline">
      <span>{t('scannedSoFar', { count: trash.seen })}{#if trash.error !== null}&nbsp;{trash.error}{/if}</span>
      <Button busy={trash.loading} data-testid="trash-more" onclick={() => void trash.loadMore()}>
        {t('lookFurther')}
      </Button>
    </p>
  {/if}
</div>

<style>
  .more {
    justify-content: center;
    padding: var(--space-4);
  }
</style>
