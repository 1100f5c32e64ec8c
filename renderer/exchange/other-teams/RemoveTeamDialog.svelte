<script lang="ts">
  import type { LocalTeam } from '../../../main/contract/index.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import { t } from './messages.ts';
  import { teamDisplayName } from './teams.svelte.ts';

  let { team, onClose }: { team: LocalTeam; onClose: () => void } = $props();
  const app = getApp();
  let isRemoved = $state(false);
  /** The window goes to the first team when its own is gone from the list. */
  const remove = action(async () => {
    await app.client.removeTeam({ team: team.id });
    isRemoved = true;
  });
</script>

<ConfirmDialog
  title={t('removeTitle', { team: teamDisplayName(team) })}
  description={team.name === null ? t('removeEmptyText') : t('removeText')}
  testid="remove-team-dialog"
  label={t('confirmRemove')}
  confirmTestid="confirm-remove-team"
  busy={remove.isBusy || isRemoved}
  error={remove.error}
  onConfirm={() => remove.run()}
  {onClose}
>
  <code>{team.dataDir}</code>
</ConfirmDialog>

<style>
  code {
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
</style>
