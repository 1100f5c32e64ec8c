<script lang="ts">
  /** Confirms a change of access that cannot be taken back on this device. */
  import type { Params } from '../../../main/contract/index.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ConfirmDialog from '../../ui/ConfirmDialog.svelte';

  interface Props {
    change: Params<'setAccess'>;
    title: string;
    description: string;
    label: string;
    onClose: () => void;
  }
  let { change, title, description, label, onClose }: Props = $props();

  const app = getApp();
  const grant = action(async () => {
    await app.client.setAccess(change);
    onClose();
    await app.refreshTeam();
  });
</script>

<ConfirmDialog
  {title}
  {description}
  {label}
  variant="danger"
  busy={grant.isBusy}
  error={grant.error}
  testid="grant-dialog"
  confirmTestid="confirm-grant"
  onConfirm={() => grant.run()}
  {onClose}
/>
