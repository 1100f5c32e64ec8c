<script lang="ts">
  /** Says whether the team's files open while most devices are off, and what to do if they may not. */
  import { visible } from '../../../main/shared/visible.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { t } from './messages.ts';

  /** Other devices' progress causes no event. */
  const POLL_MS = 10_000;
  const THROTTLE_MS = 1_000;
  const TEXTS = { complete: 'filesKept', fetching: 'filesBeingKept', 'disk-full': 'filesKeeperFull' } as const;

  const app = getApp();
  const query = liveQuery(app, () => app.client.keepers({}), {
    when: ({ type }) => type === 'members' || type === 'local',
    throttleMs: THROTTLE_MS,
    everyMs: POLL_MS,
  });
  const best = $derived(query.value?.keepers[0]);
</script>

{#if query.value !== null}
  <p data-testid="file-availability">
    {#if best !== undefined}
      {t(TEXTS[best.state], { name: visible(best.name) })}
    {:else if query.value.isEverywhere}
      {t('filesEverywhere')}
    {:else}
      {t('filesNotKept')} <a href={hrefOf({ screen: 'space' })}>{t('filesKeepHere')}</a>
    {/if}
  </p>
{/if}

<style>
  p {
    max-width: 60rem;
    padding-top: var(--space-4);
    overflow-wrap: anywhere;
  }
  a {
    text-decoration: underline;
  }
</style>
