<script lang="ts">
  /** The Ring tab of Team. It shows partition ownership as a diagram or as tables, and can locate one key. */
  import { CircleDashed, Table2 } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import { coverageOf, coverageText, groupPartitionsByOwners, ringMembers } from './ownership.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { RingScreen } from './ring.svelte.ts';
  import { isForScreen } from '../../context/shortcuts.ts';
  import LookupAnswer from './LookupAnswer.svelte';
  import LookupForm from './LookupForm.svelte';
  import MemberLegend from './MemberLegend.svelte';
  import RepairSection from './RepairSection.svelte';
  import RingDrawing from './RingDrawing.svelte';
  import RingTables from './RingTables.svelte';
  import Traffic from './Traffic.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
  import { t } from './messages.ts';

  interface Props {
    bucket: string | undefined;
    entryKey: string | undefined;
  }
  let { bucket, entryKey }: Props = $props();

  const app = getApp();
  const screen = new RingScreen(app);
  onDestroy(() => screen.close());
  // Only the route triggers a lookup. Without `untrack`, each response would trigger another.
  $effect(() => {
    const name = bucket === undefined || entryKey === undefined ? null : { bucket, key: entryKey };
    untrack(() => void screen.lookUp(name));
  });

  const ring = $derived(screen.ring.value);
  const members = $derived(ringMembers(app.members));
  const here = $derived(
    new Set(members.filter(({ liveness }) => liveness === 'alive').map(({ memberId }) => memberId)),
  );
  const groups = $derived(groupPartitionsByOwners(ring?.owners ?? [], (member) => here.has(member)));
  const coverage = $derived(coverageOf(groups));
  const isWhole = $derived(coverage.lacking.every((count) => count === 0));

  let root = $state<HTMLElement>();
  $effect(() => {
    const section = app.overlays.ringSection;
    if (section === null || ring === null || members.length === 0) return;
    // The closing palette first returns the focus to its opener.
    const frame = requestAnimationFrame(() => {
      root?.querySelector<HTMLElement>(`[data-section=${section}]`)?.focus();
      app.overlays.ringSection = null;
    });
    return () => cancelAnimationFrame(frame);
  });

  function onkeydown(event: KeyboardEvent): void {
    if (shortcutKey(event) !== 't' || !isForScreen(app, event)) return;
    event.preventDefault();
    screen.showsTable = !screen.showsTable;
  }

  $effect(() =>
    app.actions.offer([
      {
        id: 'ring-table',
        label: t('ringToggleAction'),
        detail: t('ring'),
        run: () => (screen.showsTable = !screen.showsTable),
      },
    ]),
  );
</script>

<svelte:window {onkeydown} />

<div class={['ring', { 'has-lookup': screen.lookup !== null }]} bind:this={root} data-testid="ring">
  <header class="inline">
    <div class="words">
      {#if ring !== null}
        <p class={{ lacking: !isWhole }} data-testid="ring-coverage">
          {coverageText(coverage)}
        </p>
      {/if}
    </div>
    <LookupForm {bucket} {entryKey} />
    <Button
      aria-pressed={screen.showsTable}
      data-testid="ring-table-toggle"
      title={t('ringToggleHint')}
      onclick={() => (screen.showsTable = !screen.showsTable)}
    >
      {#if screen.showsTable}
        <CircleDashed aria-hidden="true" />{t('drawing')}
      {:else}
        <Table2 aria-hidden="true" />{t('table')}
      {/if}
      <Kbd keys={['t']} />
    </Button>
  </header>
  {#if screen.ring.error !== null && ring !== null && app.connection === 'open'}
    <Banner tone="warn" testid="ring-stale">
      {t('ringStale', { error: screen.ring.error })}
      {#snippet actions()}<Button onclick={() => void screen.ring.refresh()}>{t('refresh')}</Button>{/snippet}
    </Banner>
  {/if}
  {#if ring === null || members.length === 0}
    <Unanswered
      waiting={t('ringLoading')}
      title={t('ringUnknown')}
      trouble={screen.ring.error}
      onRetry={() => void screen.ring.refresh()}
      testid="ring-retry"
    />
  {:else}
    <div class="body">
      <div class="shown">
        <LookupAnswer {screen} {members} />
        {#if screen.showsTable}
          <RingTables {ring} {members} {groups} />
        {:else}
          <RingDrawing {screen} {ring} {members} />
        {/if}
      </div>
      <aside class="pane-column" aria-label={t('aboutRing')}>
        <MemberLegend {screen} {ring} {members} />
        <Traffic {members} />
        <RepairSection {members} onRepaired={() => screen.refreshLookup()} />
      </aside>
    </div>
  {/if}
</div>

<style>
  .ring {
    display: flex;
    flex-direction: column;
    flex: 1 0 0;
    min-height: 24rem;
  }
  header {
    flex-wrap: wrap;
    padding: var(--space-3) var(--space-5);
  }
  .words {
    flex: 1;
    min-width: 16rem;
  }
  p {
    color: var(--text-muted);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  .lacking {
    color: var(--warn);
  }
  .body {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) 21rem;
    min-height: 0;
    border-top: 1px solid var(--line);
  }
  .shown {
    display: flex;
    flex-wrap: wrap;
    align-content: flex-start;
    align-items: flex-start;
    gap: var(--space-4);
    min-width: 0;
    min-height: 0;
    padding: var(--space-4) var(--space-5);
    overflow: auto;
  }
  aside {
    gap: var(--space-5);
    padding: var(--space-4);
    overflow: auto;
    border-left: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  aside > :global([data-section]) {
    border-radius: var(--radius-m);
    outline-offset: var(--space-2);
  }
  /* The side pane moves down, so that the drawing fits beside the key's table. */
  @media (max-width: 100rem) {
    .has-lookup {
      flex-basis: auto;
    }
    .has-lookup .body {
      flex: 1 0 auto;
      grid-template: auto 1fr / minmax(0, 1fr);
    }
    .has-lookup aside {
      display: grid;
      grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
      align-items: start;
      border-top: 1px solid var(--line);
      border-left: 0;
    }
  }
  @media (max-width: 64rem) {
    .ring {
      flex-basis: auto;
    }
    .body {
      grid-template-columns: minmax(0, 1fr);
      flex: none;
    }
    aside {
      border-top: 1px solid var(--line);
      border-left: 0;
    }
  }
  @media (max-width: 40rem) {
    .words {
      min-width: 10rem;
    }
    .shown {
      padding-inline: var(--space-3);
    }
  }
</style>
