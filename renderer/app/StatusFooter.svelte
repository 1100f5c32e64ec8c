<script lang="ts">
  import {
    CloudAlert,
    HardDrive,
    Hourglass,
    LoaderCircle,
    Lock,
    MonitorSmartphone,
    Pencil,
    ShieldCheck,
  } from '@lucide/svelte';
  import { Popover } from 'bits-ui';
  import { closingText } from '../../main/shared/phrases.ts';
  import { visible } from '../../main/shared/visible.ts';
  import { getApp } from '../context/app.svelte.ts';
  import ClosingCard from '../status/copies/ClosingCard.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const counts = $derived(app.status?.counts);
  const own = $derived(app.connection === 'open' ? app.status?.closing : undefined);
  /** Closing the app stops every team, so another team's no replaces this team's yes. */
  const other = $derived(own?.isSafe ? app.otherTeams.find((team) => team.closing?.isSafe === false) : undefined);
  const closing = $derived(other?.closing ?? own);
  const icons = {
    safe: ShieldCheck,
    covered: ShieldCheck,
    saving: LoaderCircle,
    waiting: Hourglass,
    'here-only': HardDrive,
    alone: MonitorSmartphone,
    unstored: CloudAlert,
    'read-only': Lock,
    unsaved: Pencil,
    lost: CloudAlert,
  };
  /** Unsaved typing replaces a yes. The member's other verdicts already say no, and name a more lasting cause. */
  const isUnsaved = $derived(closing?.isSafe === true && app.unsavedTyping.isAny);
  const verdict = $derived(isUnsaved ? 'unsaved' : (closing?.verdict ?? 'lost'));
  const Icon = $derived(icons[verdict]);
</script>

<Popover.Root>
  <Popover.Trigger class="status-trigger" title={t('safeToClose')} data-testid="status-footer" data-safety={verdict}>
    <span class={['icon', verdict]}><Icon size={16} aria-hidden="true" /></span>
    <span class="words" role="status">
      <span class="first" data-testid="safety">
        {closing === undefined ? t('stopped') : isUnsaved ? t('unsavedTyping') : visible(closingText(closing).words)}
      </span>
      <span class="fine-print" data-testid="members-alive">
        {other
          ? t('inOtherTeam', { team: visible(other.name ?? '') })
          : t('devicesOnline', { online: counts?.alive ?? 0, count: counts?.members ?? 0 })}
      </span>
    </span>
    <span class="visually-hidden">{t('safeToClose')}</span>
  </Popover.Trigger>
  <Popover.Portal>
    <Popover.Content
      class="popover"
      role="dialog"
      aria-label={t('safeToClose')}
      side="top"
      align="start"
      sideOffset={8}
      collisionPadding={12}
      strategy="fixed"
      data-testid="closing-popover"
    >
      {#if closing === undefined}
        <p class="lost-words" data-testid="closing-lost">
          {t('stoppedHint')}
        </p>
      {:else if isUnsaved}
        <p class="lost-words" data-testid="closing-unsaved">{t('unsavedTypingHint')}</p>
      {:else if other}
        <p class="lost-words">{t('inOtherTeam', { team: visible(other.name ?? '') })}</p>
        <p class="lost-words">{visible(closingText(closing).detail)}</p>
      {:else}
        <ClosingCard {closing} />
      {/if}
    </Popover.Content>
  </Popover.Portal>
</Popover.Root>

<style>
  :global(.status-trigger) {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    width: 100%;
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
  .icon {
    display: grid;
    flex: none;
    color: var(--text-muted);
  }
  .safe,
  .covered {
    color: var(--ok);
  }
  .waiting,
  .here-only {
    color: var(--warn);
  }
  .unstored,
  .read-only,
  .lost {
    color: var(--danger);
  }
  .lost-words {
    font-size: var(--size-s);
  }
  .words {
    display: grid;
    font-variant-numeric: tabular-nums;
    line-height: var(--line-tight);
  }
  .first {
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  @media (max-width: 52rem) {
    .words {
      display: none;
    }
  }
</style>
