<script lang="ts">
  /** The virtualized list of conflicts. */
  import { tick } from 'svelte';
  import { Virtualizer } from 'virtua/svelte';
  import type { ConflictRow } from '../../../../main/contract/index.ts';
  import { rowId } from './conflict-summary.ts';
  import type { ConflictInbox } from './inbox.svelte.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { isForScreen } from '../../../context/shortcuts.ts';
  import ConflictItem from './ConflictItem.svelte';
  import { t } from './messages.ts';

  interface Props {
    inbox: ConflictInbox;
  }
  let { inbox }: Props = $props();
  const app = getApp();

  const NEAR_END_PX = 600;
  const STEPS: Readonly<Record<string, number>> = {
    j: 1,
    ArrowDown: 1,
    k: -1,
    ArrowUp: -1,
    PageDown: 8,
    PageUp: -8,
    Home: -Infinity,
    End: Infinity,
  };
  let list = $state<Virtualizer<ConflictRow>>();
  let box = $state<HTMLElement>();

  async function onkeydown(event: KeyboardEvent): Promise<void> {
    const by = STEPS[event.key];
    if (by === undefined || !isForScreen(app, event)) return;
    // In the Inbox's other sections these keys scroll the page.
    if (event.target instanceof Element && event.target.closest('section')?.contains(box ?? null) === false) return;
    event.preventDefault();
    const stop = (): HTMLElement | null => box?.querySelector(`[data-index="${inbox.selected}"]`) ?? null;
    const here = stop() !== null && stop() === document.activeElement;
    if (here || Math.abs(by) > 1) inbox.selected = Math.max(0, Math.min(inbox.rows.length - 1, inbox.selected + by));
    list?.scrollToIndex(inbox.selected, { align: 'nearest' });
    await tick();
    requestAnimationFrame(() => stop()?.focus({ preventScroll: true }));
  }

  async function loadNearEnd(): Promise<void> {
    if (list === undefined || inbox.next === undefined) return;
    if (list.getScrollSize() - list.getScrollOffset() - list.getViewportSize() > NEAR_END_PX) return;
    await inbox.loadMore().catch((error: unknown) => notify('error', displayMessageOf(error)));
  }

  /** Load the next page if the rows do not fill the window. */
  $effect(() => {
    if (inbox.rows.length > 0 && !inbox.loading) void loadNearEnd();
  });
</script>

<svelte:window {onkeydown} />

<!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
<div class="list-frame" bind:this={box} tabindex="0" role="region" aria-label={t('title')} data-testid="conflict-list">
  <Virtualizer
    bind:this={list}
    data={inbox.rows}
    getKey={rowId}
    as="ul"
    item="li"
    keepMounted={[Math.min(inbox.selected, inbox.rows.length - 1)]}
    onscroll={() => void loadNearEnd()}
  >
    {#snippet children(row: ConflictRow, index: number)}
      <ConflictItem {row} {index} {inbox} />
    {/snippet}
  </Virtualizer>
</div>

<style>
  /* A long list scrolls by itself, so that the next section stays in sight. */
  div {
    max-height: 55vh;
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
  }
</style>
