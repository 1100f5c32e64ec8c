<script lang="ts">
  /** The notes with a tag or with one nested in it, most recently changed first. */
  import type { TitlePage } from '../../../main/contract/index.ts';
  import { titleOf } from '../../../main/shared/links/targets.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { keyLocationText } from '../../client/key-place.ts';
  import { indexQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import { hrefOf } from '../../context/router.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { t } from './messages.ts';

  interface Props {
    tag: string;
  }
  let { tag }: Props = $props();
  const app = getApp();

  let pages = 1;
  const query = indexQuery(app, async (): Promise<TitlePage> => {
    let all = await app.client.tagged({ tag });
    for (let read = 1; read < pages && all.next !== undefined; read += 1) {
      const page = await app.client.tagged({ tag, after: all.next });
      all = { ...page, ...(all.partial && { partial: true }), keys: [...all.keys, ...page.keys] };
    }
    return all;
  });

  function showMore(): void {
    pages += 1;
    void query.refresh();
  }
</script>

<section aria-labelledby="tagged-title" data-testid="tagged">
  <h2 id="tagged-title">#{visible(tag)}</h2>
  <ul>
    {#each query.value?.keys ?? [] as { bucket, key, writtenAt }, index (index)}
      <li>
        <a href={hrefOf({ screen: 'keys', bucket, key })}>
          <strong>{visible(titleOf(key))}</strong>
          <span class="place">{keyLocationText({ bucket, key })}</span>
          <span><RelativeTime at={writtenAt} /></span>
        </a>
      </li>
    {/each}
  </ul>
  {#if query.error !== null}
    <p role="alert">{t('notesFailed', { reason: query.error })}</p>
  {:else if query.value?.complete !== true}
    <p role="status">{t('notesLoading')}</p>
  {:else if query.value.partial}
    <p role="status">{t('notesPartial')}</p>
  {:else if query.value.keys.length === 0}
    <p>{t('noNotes')}</p>
  {/if}
  {#if query.value?.next !== undefined}<Button onclick={showMore}>{t('showMore')}</Button>{/if}
</section>

<style>
  section {
    max-width: 52rem;
  }
  h2 {
    padding-bottom: var(--space-2);
    font-size: var(--size-l);
    overflow-wrap: anywhere;
  }
  a {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-3);
    min-height: calc(var(--control-height) + 0.25rem);
    margin-inline: calc(-1 * var(--space-2));
    padding: var(--space-1) var(--space-2);
    border-radius: var(--radius-m);
    color: var(--text);
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  a:hover {
    background: var(--surface-hover);
  }
  strong {
    font-weight: var(--weight-medium);
  }
  span,
  p {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .place {
    flex-grow: 1;
  }
</style>
