<script lang="ts">
  /** Offers that can wait: keeping everything on every device, and a newer release. */
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { newerRelease } from '../../manage/team/updates.ts';
  import { getIsolation } from '../../status/copies/isolated.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import { formatSize } from '../../ui/format/size.ts';
  import { getEverywhere } from '../../workspace/folders/everywhere.svelte.ts';
  import { t } from '../messages.ts';

  const app = getApp();
  const everywhere = getEverywhere();
  const isolation = getIsolation();
  const { offer } = $derived(everywhere);
  const newer = $derived(app.status === null ? null : newerRelease(app.members, app.status.version));
  const answer = action(async (isWanted: boolean) => {
    await everywhere.answer(isWanted);
    if (isWanted) notify('success', t('everywhereAccepted'));
  });
</script>

<!-- The offer is pointless while no other device is reachable to receive copies. -->
{#if offer !== null && app.isAdmin && !isolation.isIsolated}
  <section data-testid="everywhere">
    <strong>
      {t(offer.isWhole ? 'everywhereOffer' : 'everywhereOfferAtLeast', { size: formatSize(offer.bytes) })}
    </strong>
    <p>{t('everywhereHint')}</p>
    <ErrorText error={answer.error} />
    <div class="button-row">
      <Button disabled={everywhere.isAnswering} data-testid="everywhere-yes" onclick={() => void answer.run(true)}>
        {t('everywhereAccept')}
      </Button>
      <Button disabled={everywhere.isAnswering} data-testid="everywhere-no" onclick={() => void answer.run(false)}>
        {t('everywhereDecline')}
      </Button>
      <Button variant="ghost" onclick={() => everywhere.dismiss()}>{t('askLater')}</Button>
    </div>
  </section>
{/if}
{#if newer !== null}<p data-testid="newer-release">{t('newerRelease', { summary: newer.words })}</p>{/if}

<style>
  div {
    padding-top: var(--space-2);
  }
</style>
