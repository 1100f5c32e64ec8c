<script lang="ts">
  /** The age of the last backup, in the menu's footer. */
  import { ArchiveRestore } from '@lucide/svelte';
  import type { BackupSummary } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { relativeTime } from '../../ui/time.ts';
  import { t } from './messages.ts';

  const { backup }: { backup: BackupSummary } = $props();
  const app = getApp();
  const text = $derived.by(() => {
    if (backup.at !== null) return t('last', { time: relativeTime(Date.parse(backup.at), app.clock.nowMs) });
    if (backup.isRunning) return t('running');
    return t(backup.problem === 'failed' ? 'failed' : 'none');
  });
</script>

<a
  href={hrefOf({ screen: 'settings' })}
  class={{ problem: backup.problem !== undefined }}
  title={text}
  aria-label={text}
  data-testid="backup-line"
>
  <ArchiveRestore size={16} aria-hidden="true" /><span>{text}</span>
</a>

<style>
  a {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-1) var(--space-2);
    border-radius: var(--radius-m);
    color: var(--text-muted);
    font-size: var(--size-xs);
    text-decoration: none;
  }
  a:hover {
    background: var(--surface-hover);
  }
  a :global(svg) {
    flex: none;
  }
  .problem :global(svg) {
    color: var(--warn);
  }
  @media (max-width: 52rem) {
    span {
      display: none;
    }
  }
</style>
