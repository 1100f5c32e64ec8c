<script lang="ts">
  import { untrack } from 'svelte';
  import type { TeamNames } from '../../../main/contract/index.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { action } from '../../client/action.svelte.ts';
  import { validateName } from '../../client/key-name.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { t as common } from '../../context/messages.ts';
  import { changedNotice } from '../../context/undo/own-writes.ts';
  import Field from '../../ui/controls/Field.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import { preventDefault } from '../../ui/prevent-default.ts';
  import { t } from './messages.ts';

  let { names, onClose }: { names: TeamNames; onClose: () => void } = $props();

  const app = getApp();
  const form = $props.id();
  const { name, title: shown } = untrack(() => names);
  let typed = $state(shown);
  const wanted = $derived(typed.trim().normalize());
  const nameError = $derived(wanted === '' ? null : validateName('team', wanted));
  const rename = action(async () => {
    if (wanted === shown) return onClose();
    const { title: before } = await app.client.teamTitle({});
    const { title } = await app.client.setTeamTitle({ title: wanted });
    app.undo.announce({
      label: common('renamed', { from: visible(before), to: visible(title) }),
      async undo() {
        const { title: current } = await app.client.teamTitle({});
        if (current !== title) return changedNotice(visible(current));
        await app.client.setTeamTitle({ title: before });
        return null;
      },
    });
    onClose();
  });
</script>

<ConfirmDialog
  title={t('renameTitle')}
  label={t('rename')}
  {form}
  disabled={wanted === '' || nameError !== null}
  busy={rename.isBusy}
  error={rename.error}
  testid="rename-team-dialog"
  {onClose}
>
  <form id={form} onsubmit={preventDefault(() => rename.run())}>
    <Field
      label={t('teamName')}
      hint={t('renameHint', { name: visible(name) })}
      error={nameError}
      dir="auto"
      bind:value={typed}
      onfocus={(event) => event.currentTarget.select()}
    />
  </form>
</ConfirmDialog>

<style>
  form {
    overflow-wrap: anywhere;
  }
</style>
