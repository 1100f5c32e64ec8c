<script lang="ts">
  import type { LocalTeam } from '../../../main/contract/index.ts';
  import { messageOf } from '../../client/client.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { t } from './messages.ts';
  import { nameOf } from './teams.svelte.ts';

  let { team, onClose }: { team: LocalTeam; onClose: () => void } = $props();
  const app = getApp();
  let isBusy = $state(false);
  let error = $state<string | null>(null);

  /** The window goes to the first team when its own is gone from the list. */
  async function remove(): Promise<void> {
    isBusy = true;
    try {
      await app.client.removeTeam({ team: team.id });
    } catch (thrown) {
      [error, isBusy] = [messageOf(thrown), false];
    }
  }
</script>

<Dialog
  open
  title={t('removeTitle', { team: nameOf(team) })}
  description={team.name === null ? t('removeEmptyText') : t('removeText')}
  testid="remove-team-dialog"
  {onClose}
>
  <code>{team.dataDir}</code>
  {#if error !== null}<p role="alert">{error}</p>{/if}
  {#snippet footer()}
    <Button onclick={onClose}>{t('cancel')}</Button>
    <Button variant="primary" busy={isBusy} data-testid="confirm-remove-team" onclick={() => void remove()}>
      {t('confirmRemove')}
    </Button>
  {/snippet}
</Dialog>

<style>
  code {
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  p {
    color: var(--danger);
  }
</style>
