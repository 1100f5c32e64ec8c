<script lang="ts">
  /** The one indicator for sync, backups and jobs. */
  import {
    ArchiveRestore,
    CloudAlert,
    CloudUpload,
    HardDrive,
    Hourglass,
    LoaderCircle,
    Lock,
    MonitorSmartphone,
    Pause,
    Pencil,
    ShieldCheck,
  } from '@lucide/svelte';
  import { Popover } from 'bits-ui';
  import { getUploads } from '../content/files/uploads.svelte.ts';
  import { getApp } from '../context/app.svelte.ts';
  import { newerRelease } from '../manage/team/updates.ts';
  import { getIsolation } from '../status/copies/isolated.svelte.ts';
  import { getOfflineDevices } from '../status/copies/offline-devices.svelte.ts';
  import Lazy from '../ui/Lazy.svelte';
  import Spinner from '../ui/feedback/Spinner.svelte';
  import { getEverywhere } from '../workspace/folders/everywhere.svelte.ts';
  import { progressText, safetyOf, toneOf } from './indicator/indicator-state.ts';
  import { t } from './indicator/messages.ts';
  import { t as common } from './messages.ts';

  const ICONS = {
    safe: ShieldCheck,
    covered: ShieldCheck,
    connected: ShieldCheck,
    saving: LoaderCircle,
    waiting: Hourglass,
    'here-only': HardDrive,
    'one-copy': HardDrive,
    alone: MonitorSmartphone,
    unstored: CloudAlert,
    'read-only': Lock,
    'upload-running': CloudUpload,
    'upload-paused': Pause,
    'upload-failed': CloudAlert,
    unsaved: Pencil,
    lost: CloudAlert,
  };

  const app = getApp();
  const offlineDevices = getOfflineDevices();
  const everywhere = getEverywhere();
  const isolation = getIsolation();
  const uploads = getUploads();
  // A browser cannot fetch the panel once the member has stopped, so it is fetched right after the start.
  const panel = import('./indicator/StatusPanel.svelte');
  panel.catch(() => undefined);
  const loadPanel = () => panel;
  const importNotices = () => import('../exchange/transfer/imports/ImportNotices.svelte').catch(() => null);

  let isOpen = $state(false);
  let content = $state<HTMLElement | null>(null);
  const safety = $derived(safetyOf(app));
  const tone = $derived(toneOf(safety, app.status?.backup?.warning !== undefined));
  const Icon = $derived(tone === 'warn' ? ArchiveRestore : ICONS[safety.verdict]);
  /** A job of one key ends too soon to be read. */
  const running = $derived(safety.verdict === 'lost' ? [] : app.moves.jobs.running.filter(({ total }) => total !== 1));
  const devices = $derived.by(() => {
    const [away, other] = offlineDevices.all;
    const indirect = app.members.filter((member) => member.indirect === true);
    if (away !== undefined && other === undefined) {
      const name = app.nameOf(away);
      if (indirect.some(({ memberId }) => memberId === away)) return t('indirect', { name });
      return t(tone === 'ok' ? 'catchUp' : 'away', { name });
    }
    const { alive = 0, members = 0 } = app.status?.counts ?? {};
    return common('devicesOnline', { online: alive + indirect.length, count: members });
  });
  const suggestion = $derived.by(() => {
    if (app.isPhone || app.status === null) return null;
    if (everywhere.offer !== null && app.isAdmin && !isolation.isIsolated) return t('keepEverywhere');
    return newerRelease(app.members, app.status.version) === null ? null : t('updateAvailable');
  });

  $effect(() =>
    app.actions.offer([{ id: 'status', label: t('title'), detail: t('status'), run: () => (isOpen = true) }]),
  );

  /** The first button may be an Undo, which a second Enter must not press. */
  function focusPanel(event: Event): void {
    event.preventDefault();
    requestAnimationFrame(() => content?.focus());
  }
</script>

{#if !app.isPhone && !app.isReader}
  {#await importNotices() then notices}
    {#if notices !== null}<notices.default />{/if}
  {/await}
{/if}

<div class="indicator">
  <Popover.Root bind:open={isOpen}>
    <Popover.Trigger
      class="status-trigger"
      title={t('title')}
      data-testid="status-footer"
      data-safety={safety.verdict}
      data-tone={tone}
    >
      <span class={['icon', tone]} aria-hidden="true">
        {#if running.length > 0}<Spinner />{:else}<Icon size={16} />{/if}
      </span>
      <span class="words">
        <span class="first" role="status" data-testid="safety">{safety.text}</span>
        {#if running[0] !== undefined}
          <span class="fine-print" data-testid="job-progress">{progressText(running[0], running.length - 1)}</span>
        {:else}
          <span class="fine-print" role="status" data-testid="members-alive">
            {safety.inTeam ?? (uploads.added > 0 ? t('filesAdded', { count: uploads.added }) : devices)}
          </span>
        {/if}
        {#if tone === 'warn'}
          <span class="fine-print warn" role="status" data-testid="status-hint">{t('checkBackup')}</span>
        {:else if !app.isPhone && app.status?.copies?.isUrgent}
          <span class="fine-print warn" role="status" data-testid="status-hint">{t('checkDevices')}</span>
        {:else if suggestion !== null}
          <span class="fine-print" data-testid="status-hint">{suggestion}</span>
        {/if}
      </span>
    </Popover.Trigger>
    <Popover.Portal>
      <Popover.Content
        bind:ref={content}
        class="popover status-panel"
        role="dialog"
        aria-label={app.isPhone ? t('status') : common('safeToClose')}
        side="top"
        align="start"
        sideOffset={8}
        collisionPadding={12}
        strategy="fixed"
        onOpenAutoFocus={focusPanel}
        data-testid="closing-popover"
      >
        <Lazy load={loadPanel}>
          {#snippet children(StatusPanel)}<StatusPanel {safety} close={() => (isOpen = false)} />{/snippet}
        </Lazy>
      </Popover.Content>
    </Popover.Portal>
  </Popover.Root>
</div>

<style>
  .indicator {
    container: indicator / inline-size;
    width: 100%;
    min-width: 2.5rem;
  }
  :global(.status-trigger) {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    width: 100%;
    min-height: 2.5rem;
    padding: var(--space-2);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    text-align: left;
    cursor: pointer;
    transition: background-color var(--fast);
  }
  :global(.status-trigger:hover),
  :global(.status-trigger[data-state='open']) {
    background: var(--surface-hover);
  }
  :global(.popover.status-panel) {
    max-height: min(40rem, var(--bits-popover-content-available-height));
  }
  .icon {
    display: grid;
    flex: none;
    color: var(--text-muted);
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
  .danger {
    color: var(--danger);
  }
  .words {
    display: grid;
    font-variant-numeric: tabular-nums;
    line-height: var(--line-tight);
    overflow-wrap: anywhere;
  }
  .first {
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  @container indicator (width < 7rem) {
    .icon {
      margin-inline: auto;
    }
    /* Screen readers still get the text. */
    .words {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
