<script lang="ts">
  /** Confirms a change of access that affects several devices, or that this device cannot take back. */
  import type { Snippet } from 'svelte';
  import type { Params } from '../../../main/contract/index.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import RevokesWords from './RevokesWords.svelte';

  interface Props {
    change: Params<'setMembersAccess'>;
    title: string;
    description: string;
    label: string;
    variant?: 'primary' | 'danger';
    onClose: () => void;
    children?: Snippet;
  }
  let { change, title, description, label, variant = 'danger', onClose, children }: Props = $props();

  const app = getApp();
  const grant = action(async () => {
    await app.client.setMembersAccess(change);
    onClose();
    await app.refreshTeam();
  });
</script>

<ConfirmDialog
  {title}
  {description}
  {label}
  {variant}
  busy={grant.isBusy}
  error={grant.error}
  testid="grant-dialog"
  confirmTestid="confirm-grant"
  onConfirm={() => grant.run()}
  {onClose}
>
  {@render children?.()}
  {#if change.access !== 'admin'}<RevokesWords memberIds={change.members ?? []} />{/if}
</ConfirmDialog>
