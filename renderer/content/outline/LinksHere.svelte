<script lang="ts">
  /** The notes and records that link to a key, or show it as a picture. */
  import type { KeyName } from '../../../main/contract/index.ts';
  import { titleOf } from '../../../main/shared/links/targets.ts';
  import { hasCode } from '../../../main/shared/reads.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { placeOf } from '../../client/key-place.ts';
  import { indexQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
  }
  let { name }: Props = $props();
  const app = getApp();

  const query = indexQuery(app, () =>
    app.client.links(name).catch((error: unknown) => {
      // A new note is not saved yet.
      if (hasCode(error, 'NOT_FOUND')) return { backlinks: [], complete: true };
      throw error;
    }),
  );
  const backlinks = $derived<readonly KeyName[]>(query.value?.backlinks ?? []);
</script>

<nav aria-labelledby="links-here-title" data-testid="links-here">
  <h3 id="links-here-title">{t('linksHere')}</h3>
  {#if backlinks.length > 0}
    <ul>
      {#each backlinks as source (JSON.stringify(source))}
        <li>
          <a href={hrefOf({ screen: 'keys', ...source })}>
            {visible(titleOf(source.key))}<span class="fine-print">{placeOf(source)}</span>
          </a>
        </li>
      {/each}
    </ul>
  {/if}
  {#if query.error !== null}
    <p>{t('linksFailed', { reason: query.error })}</p>
  {:else if query.value?.complete !== true}
    <p>{t('linksLoading')}</p>
  {:else if backlinks.length === 0}
    <p>{t('noLinks')}</p>
  {/if}
</nav>
