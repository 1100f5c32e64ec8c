<script lang="ts">
  /** Lists the rows and choices that a paste would create. */
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import { createMissingLabel } from './create-missing.ts';
  import { t } from './messages.ts';
  import type { Offer } from './paste-offer.svelte.ts';

  interface Props {
    offer: Offer;
  }
  let { offer }: Props = $props();

  const NAMES_SHOWN = 20;

  const accept = action(async ({ create, close }: Offer) => {
    await create();
    close(true);
  });
</script>

<ConfirmDialog
  title={t('title')}
  description={t('description')}
  label={t('create')}
  busy={accept.isBusy}
  error={accept.error}
  onConfirm={() => accept.run(offer)}
  onClose={() => offer.close(false)}
  testid="paste-offer"
>
  {#each offer.missing as missing (missing)}
    <div>
      <strong>{createMissingLabel(missing)}</strong>
      <ul>
        {#each missing.names.slice(0, NAMES_SHOWN) as name (name)}<li>{visible(name)}</li>{/each}
        {#if missing.names.length > NAMES_SHOWN}<li>{t('more', { count: missing.names.length - NAMES_SHOWN })}</li>{/if}
      </ul>
    </div>
  {/each}
  {#snippet alternative()}
    {#if offer.canSkip}
      <Button variant="ghost" disabled={accept.isBusy} onclick={() => offer.close(true)}>{t('skip')}</Button>
    {/if}
  {/snippet}
</ConfirmDialog>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
    margin: var(--space-2) 0 0;
    padding: 0;
    list-style: none;
  }
  li {
    padding: 0 var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--bg-sunken);
    overflow-wrap: anywhere;
  }
</style>
