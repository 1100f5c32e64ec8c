<script lang="ts">
  /** The screen for merging one key: its questions, beside the key's comments. */
  import { CircleCheck } from '@lucide/svelte';
  import { onDestroy, onMount, tick, untrack, type Snippet } from 'svelte';
  import { isSameKey } from '../../../main/shared/same-key.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import { isFocusFree } from '../../ui/keyboard/focus.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { provideFieldLabels } from '../../content/columns/field-labels.ts';
  import { provideCombine } from './documents/combine.svelte.ts';
  import CombineList from './documents/CombineList.svelte';
  import { Merge, setMerge } from './merge.svelte.ts';
  import { focusPlace, mergeKeys, nextOpen, type MergeNavigation } from './merge-keys.ts';
  import MergeBanners from './frame/MergeBanners.svelte';
  import MergeBody from './MergeBody.svelte';
  import MergeFooter from './frame/MergeFooter.svelte';
  import MergeHeader from './frame/MergeHeader.svelte';
  import MergeSaved from './frame/MergeSaved.svelte';
  import { questionOfField } from './model/questions.ts';
  import RowResult from './rows/RowResult.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import { getMergePresence } from './merge-presence.svelte.ts';
  import { getConflictQueue } from './list/queue.svelte.ts';
  import { t } from './messages.ts';
  import { isTourMerge } from './tour.ts';
  import { windowStorage } from '../../client/window-storage.ts';

  interface Props {
    bucket: string;
    key: string;
    comments: Snippet<[onHidden: () => void]>;
    onAsk: (mentions: string) => void;
  }
  let { bucket, key, comments, onAsk }: Props = $props();
  const app = getApp();
  const mergingNow = getMergePresence();

  const merge = untrack(
    () =>
      new Merge(
        { bucket, key },
        {
          api: app.client,
          undo: app.undo,
          storage: windowStorage,
          onEvent: (handler) => app.onEvent(handler),
          team: app.status?.team?.teamId ?? '',
          self: app.status?.memberId ?? '',
        },
      ),
  );
  setMerge(merge);
  const combine = provideCombine(app, merge);
  provideFieldLabels(
    app,
    untrack(() => bucket),
  );

  const queue = getConflictQueue();
  const { rows } = $derived(queue);
  const place = $derived(rows.findIndex((row) => row.bucket === bucket && row.key === key));
  const waiting = $derived(rows.length - (place < 0 ? 0 : 1));
  const open = $derived(['merging', 'saving', 'saved', 'undoing'].includes(merge.phase));
  /** "Keep both rows" has led here. Until the first choice, Ctrl+Z reverts that step. */
  const followsKeptRows = $derived(
    merge.phase === 'merging' &&
      merge.resolution.past.length === 0 &&
      app.moves.jobs.get(app.undo.last?.job ?? '')?.kind === 'keep-both',
  );
  let root = $state<HTMLElement>();

  onMount(() => void begin());
  onMount(() => app.onReconnect(() => void (merge.phase === 'failed' && begin())));
  onDestroy(() => merge.close());

  /** Teammates see that this key is being merged until the merge is saved. */
  const merges = $derived(merge.phase === 'merging' || merge.phase === 'saving');
  $effect(() => (merges ? mergingNow.announce({ bucket, key }) : undefined));

  /** Loads the merge and focuses the clicked cell's question or the first open one, unless something else has the focus. */
  async function begin(): Promise<void> {
    const target = app.overlays.mergeTarget;
    app.overlays.mergeTarget = null;
    await merge.load();
    if (target !== null && isSameKey(target, merge.name) && merge.model !== null)
      merge.focused = questionOfField(merge.model, target.field)?.id ?? merge.focused;
    await tick();
    if (isFocusFree() && merge.focused !== null) focusPlace(root, merge.focused);
  }

  function loadNewer(): void {
    merge.loadNewer();
    if (merge.focused !== null) void focus(merge.focused);
  }

  function leave(): void {
    app.router.go({ screen: 'inbox' });
  }

  function next(step: 1 | -1): void {
    if (step === 1 && merge.phase === 'saved' && isTourMerge(merge.name)) return window.close();
    const start = place < 0 && step === -1 ? 0 : place;
    const row = rows[(start + step + rows.length) % rows.length];
    if (row !== undefined) app.router.go({ screen: 'merge', bucket: row.bucket, key: row.key });
  }

  async function focus(id: string): Promise<void> {
    merge.focused = id;
    await tick();
    focusPlace(root, id);
  }

  async function focusButton(testid: string): Promise<void> {
    await tick();
    root?.querySelector<HTMLElement>(`[data-testid="${testid}"]`)?.focus();
  }

  const moves: MergeNavigation = {
    root: () => root,
    leave,
    next,
    focus: (id) => void focus(id),
    focusSave: () => void focusButton('merge-save'),
    isCovered: (event) => app.layers.wasCovered(event),
  };
  const onkeydown = mergeKeys(merge, moves);

  $effect(() =>
    app.actions.offerGroup(t('commandGroup'), [
      { id: 'merge-save', label: t('commandSave'), can: () => merge.canSave, run: () => void merge.save() },
      {
        id: 'merge-question',
        label: t('nextQuestion'),
        can: () => merge.openCount > 0,
        run: () => nextOpen(merge, moves),
      },
      {
        id: 'merge-undo',
        label: t('undo'),
        can: () => open && !followsKeptRows,
        run: () => void (merge.phase === 'saved' ? merge.undoSave() : merge.undoChoice()),
      },
      { id: 'merge-previous', label: t('commandPrevious'), can: () => rows.length > 1, run: () => next(-1) },
      { id: 'merge-next', label: t('commandNext'), can: () => waiting > 0, run: () => next(1) },
    ]),
  );
</script>

<svelte:window {onkeydown} />

<div class="merge pane-column" bind:this={root} data-testid="merge-view">
  <MergeHeader place={place + 1} count={rows.length} onNext={next} {onAsk} />
  {#if open && merge.model !== null}
    <div class="middle pane-column">
      <MergeBanners onLoadNewer={loadNewer} />
      <div class="panes">
        <div class="comments" data-scrolls>
          <h2 class="visually-hidden">{t('askText')}</h2>
          {@render comments(() => void focusButton('merge-ask'))}
        </div>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
        <div class="work scroll-region" tabindex="0" role="region" aria-label={t('differences')}>
          {#if combine.checklist === null}
            <MergeBody model={merge.model} />
          {:else}
            <CombineList checklist={combine.checklist} />
          {/if}
          <RowResult model={merge.model} />
        </div>
      </div>
    </div>
    {#if merge.phase === 'saved' || merge.phase === 'undoing'}
      <MergeSaved {waiting} onNext={() => next(1)} onLeave={leave} />
    {:else}
      <MergeFooter onLeave={leave} onQuestion={() => nextOpen(merge, moves)} />
    {/if}
  {:else}
    <MergeBanners onLoadNewer={loadNewer} />
    {#if merge.phase === 'calm'}
      <EmptyState title={t('noConflict')} text={t('noConflictText')}>
        {#snippet icon()}<CircleCheck />{/snippet}
        {#snippet action()}<Button variant="primary" onclick={leave}>{t('backToList')}</Button>{/snippet}
      </EmptyState>
    {:else}
      <Unanswered
        waiting={t('mergeLoading')}
        title={t('mergeFailed')}
        trouble={merge.error}
        onRetry={() => void merge.load()}
      />
    {/if}
  {/if}
</div>

<style>
  .merge {
    --column: 56rem;
    /* Each part centres itself by this inset, so the margins beside the column scroll it too. */
    --gutter: max(var(--space-5), (100% - var(--column)) / 2);
    height: 100%;
    overflow: auto;
    min-width: 0;
  }
  /* Save follows the last question, and stays in view if the questions scroll. */
  .middle {
    flex: 0 1 auto;
    overflow: auto;
  }
  .work {
    position: relative;
    container: merge / inline-size;
    flex: 1;
    padding: 0 var(--gutter) var(--space-4);
    overflow: auto;
  }
  .panes {
    display: flex;
    flex: 0 1 auto;
    flex-direction: row-reverse;
    min-height: 8rem;
  }
  .comments {
    position: relative;
    width: calc(18rem + var(--gutter));
    padding: var(--space-1) var(--gutter) var(--space-4) 0;
    overflow: auto;
  }
  .comments:not(:has(:global(:is(ol, form)))) {
    display: none;
  }
  .comments > :global(section[data-comments]) {
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
  }
  @media (width > 64rem) {
    .merge:has(.comments :global(:is(ol, form))) {
      --column: 75.5rem;
    }
    .comments:has(:global(:is(ol, form))) + .work {
      padding-right: var(--space-5);
    }
  }
  @media (max-width: 64rem) {
    .panes {
      display: block;
      overflow: auto;
    }
    .comments {
      width: auto;
      padding-left: var(--gutter);
    }
  }
  @media (max-width: 52rem) {
    .merge {
      --gutter: var(--space-4);
    }
    .middle {
      flex: 1;
    }
    .work {
      padding-top: var(--space-3);
    }
  }
  /* In small windows everything below the title scrolls together, because separate panes would be too short. */
  @media (max-height: 40rem), (max-width: 37.4375rem) {
    .middle {
      display: block;
    }
    .panes,
    .work {
      overflow: visible;
    }
  }
</style>
