<script lang="ts">
  /** Shows a reader all versions of a key, side by side. */
  import { untrack, type Snippet } from 'svelte';
  import { languageOf } from '../../../main/shared/content-type.ts';
  import { mergeKindOf } from '../../../main/shared/merge/versions.ts';
  import { readKey } from '../../../main/shared/reads.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { isSameKey } from '../../../main/shared/same-key.ts';
  import { isChange } from '../../client/client.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { asText } from '../../client/sibling.ts';
  import { formatTimestamp } from '../../client/timestamps.ts';
  import { authorName, writerOfSibling, writerText } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import LoadingState from '../../context/LoadingState.svelte';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { provideFieldLabels } from '../../content/columns/field-labels.ts';
  import OpenVersion from '../../content/files/editing/OpenVersion.svelte';
  import Documents from './documents/Documents.svelte';
  import { columnNames } from './model/column-names.ts';
  import { columnByDot, mergeInput } from './model/siblings.ts';
  import NoteText from './passages/NoteText.svelte';
  import { setNoteName } from './passages/note-context.ts';
  import RecordFields from './values/RecordFields.svelte';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
    key: string;
    comments: Snippet;
  }
  let { bucket, key, comments }: Props = $props();

  /** A longer text is offered as a file. */
  const CHARS_MAX = 100_000;

  const app = getApp();
  const name = untrack(() => ({ bucket, key }));
  setNoteName(name);
  provideFieldLabels(app, name.bucket);
  const query = liveQuery(app, () => readKey(app.client, name, { here: true }), {
    when: (event) => isChange(event) && isSameKey(event, name),
  });
  const read = $derived(query.value);
</script>

<div class="versions" data-testid="versions-view">
  <h1><a href={hrefOf({ screen: 'keys', ...name })}>{visibleTitle(key)}</a></h1>
  {#if read === null}
    <LoadingState
      waiting={t('mergeLoading')}
      title={t('mergeFailed')}
      trouble={query.error}
      onRetry={() => void query.refresh()}
    />
  {:else}
    {const model = $derived(mergeInput(read))}
    <p>{t(read.siblings.length > 1 ? 'readerVersions' : 'noConflict')}</p>
    {#snippet versions(preview?: Snippet<[number]>)}
      <ul class="stack">
        {#each read.siblings as version (version.dot)}
          {const { value } = $derived(asText(version))}
          <li class="outlined" data-testid="version">
            <h2 title={writerText(writerOfSibling(version))}>{authorName(version, read.siblings)}</h2>
            <p>{formatTimestamp(version.writtenAt, app.clock.nowMs)}</p>
            {#if version.deleted}
              <p>{t('deleted')}</p>
            {:else if mergeKindOf([asText(version)]) !== 'binary' && (value ?? '').length <= CHARS_MAX}
              {const text = $derived(value ?? '')}
              {#if languageOf(version.contentType) === 'json'}
                <RecordFields json={text} />
              {:else}
                <NoteText {text} isMarkdown={languageOf(version.contentType) === 'markdown'} />
              {/if}
            {:else}
              {@render preview?.(columnByDot(model.columns, version.dot))}
              <OpenVersion {name} {version} />
            {/if}
          </li>
        {/each}
      </ul>
    {/snippet}
    {#if model.kind === 'binary'}
      {#key read.context}<Documents {name} {model} labels={columnNames(model.columns, '')} children={versions} />{/key}
    {:else}
      {@render versions()}
    {/if}
    <div class="comments">{@render comments()}</div>
  {/if}
</div>

<style>
  .versions {
    height: 100%;
    padding: var(--space-5) max(var(--space-5), (100% - 56rem) / 2);
    overflow: auto;
    overflow-wrap: anywhere;
  }

  h1 {
    font-size: var(--size-xl);
  }

  p {
    margin-bottom: var(--space-3);
    color: var(--text-muted);
  }

  ul {
    grid-template-columns: repeat(auto-fit, minmax(min(18rem, 100%), 1fr));
  }

  li {
    padding: var(--space-4);
  }

  .comments {
    margin-top: var(--space-4);
  }
</style>
