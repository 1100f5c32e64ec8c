<script lang="ts">
  /** The empty state of a team without folders. */
  import { FilePlus, FileText } from '@lucide/svelte';
  import { getApp } from '../context/app.svelte.ts';
  import Button from '../ui/controls/Button.svelte';
  import EmptyState from '../ui/feedback/EmptyState.svelte';
  import { t } from './messages.ts';

  const app = getApp();
</script>

{#if app.isReader}
  <EmptyState title={t('nothingToRead')} text={t('nothingToReadHint')}>
    {#snippet icon()}<FileText />{/snippet}
  </EmptyState>
{:else}
  <EmptyState
    title={t(app.isAlone ? 'firstNoteAlone' : 'firstNote')}
    text={t(app.isAlone ? 'firstNoteHintAlone' : 'firstNoteHint')}
  >
    {#snippet icon()}<FilePlus />{/snippet}
    {#snippet action()}
      <div class="button-row">
        <Button variant="primary" data-testid="new-key" onclick={() => app.overlays.showNewKey('')}>
          {t('writeNote')}
        </Button>
        {#if !app.isPhone}
          <Button data-testid="table-first" onclick={() => app.overlays.showNew()}>
            {t('startTable')}
          </Button>
        {/if}
      </div>
      {#if !app.isPhone}
        <div class="button-row">
          {#if app.isAlone && app.canInvite}
            <Button variant="ghost" data-testid="invite-first" onclick={() => app.overlays.show('invite')}>
              {t('inviteFirst')}
            </Button>
          {/if}
          <Button variant="ghost" data-testid="import-first" onclick={() => app.overlays.show('import')}>
            {t('importFirstFile')}
          </Button>
          <Button variant="ghost" data-testid="restore-first" onclick={() => app.overlays.show('restore-backup')}>
            {t('restoreBackup')}
          </Button>
        </div>
      {/if}
    {/snippet}
  </EmptyState>
{/if}

<style>
  .button-row {
    justify-content: center;
    margin-bottom: var(--space-3);
  }
</style>
