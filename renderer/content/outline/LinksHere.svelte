<script lang="ts">
  /** The notes and records that link to a key, or show it as a picture. */
  import type { KeyName } from '../../../main/contract/index.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { keyLocationText } from '../../client/key-place.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { backlinksQuery } from './backlinks.ts';
  import { unindexedText } from '../../client/folder-names.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
  }
  let { name }: Props = $props();
  const app = getApp();

  const query = backlinksQuery(app, () => name);
  const groups = $derived(query.value?.groups ?? []);
  const omitted = $derived(unindexedText(query.value?.unindexed, app.buckets));
</script>

<nav aria-labelledby="links-here-title" data-testid="links-here">
  <h3 id="links-here-title">{t('linkedFrom')}</h3>
  {#if groups.length > 0}
    <ul>
      {#each groups as { bucket, sources, count } (bucket)}
        {#each sources as { key, title } (key)}
          <li>
            <a href={hrefOf({ screen: 'keys', bucket, key })}>
              {visible(title)}<span class="fine-print">{keyLocationText({ bucket, key })}</span>
            </a>
          </li>
        {/each}
        {#if sources.length < count}
          <li>
            <a href={hrefOf({ screen: 'keys', bucket })}>
              {t('moreIn', { count: count - sources.length, table: keyLocationText({ bucket, key: '' }) })}
            </a>
          </li>
        {/if}
      {/each}
    </ul>
  {/if}
  {#if query.error !== null}
    <p>{t('linksFailed', { reason: query.error })}</p>
  {:else if query.value?.complete !== true}
    <p>{t('linksLoading')}</p>
  {:else if query.value.partial}
    <p>{t('linksPartial')}</p>
  {:else if omitted !== ''}
    <p>{omitted}</p>
  {:else if groups.length === 0}
    <p>{t('noLinks')}</p>
  {/if}
</nav>
