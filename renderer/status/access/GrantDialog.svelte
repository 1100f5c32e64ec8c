<script lang="ts">
  /** Confirms a change of access that cannot be taken back on this device. */
  import type { Params } from '../../../main/contract/index.ts';
  import { messageOf } from '../../client/client.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { t } from './messages.ts';

  interface Props {
    change: Params<'setAccess'>;
    title: string;
    description: string;
    action: string;
    onClose: () => void;
  }
  let { change, title, description, action, onClose }: Props = $props();

  const app = getApp();
  let busy = $state(false);
  let error = $state<string | null>(null);

  async function confirm(): Promise<void> {
    [busy, error] = [true, null];
    try {
      await app.client.setAccess(change);
      onClose();
      await app.refreshTeam();
    } catch (failure) {
      error = messageOf(failure);
    }
    busy = false;
  }
</script>

<Dialog open {title} {description} testid="grant-dialog" {onClose}>
  {#if error !== null}<p role="alert">{error}</p>{/if}
  {#snippet footer()}
    <Button onclick={onClose}>{t('cancel')}</Button>
    <Button variant="danger" {busy} data-testid="confirm-grant" onclick={() => void confirm()}>{action}</Button>
  {/snippet}
</Dialog>

<style>
  p {
    color: var(--danger);
  }
</style>
