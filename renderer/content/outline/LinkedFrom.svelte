<script lang="ts">
  /** The rows and notes that link to a page, by folder. It renders nothing if there are certainly none. */
  import { onDestroy } from 'svelte';
  import type { KeyName } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { LinkedRecords } from '../columns/linked-records.svelte.ts';
  import { backlinksQuery } from './backlinks.ts';
  import LinkedGroup from './LinkedGroup.svelte';
  import { unindexedText } from '../../client/folder-names.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
  }
  let { name }: Props = $props();
  const id = $props.id();
  const app = getApp();

  const links = new LinkedRecords(app);
  onDestroy(() => links.close());
  const query = backlinksQuery(app, () => name);
  const { groups, complete, partial } = $derived(query.value ?? { groups: [], complete: true, partial: false });
  const omitted = $derived(unindexedText(query.value?.unindexed, app.buckets));
</script>

{#if groups.length > 0 || query.error !== null || !complete || partial || omitted !== ''}
  <section class="stack-s one-column" aria-labelledby={id} data-testid="linked-from">
    <h3 class="fine-print" {id}>{t('linkedFrom')}</h3>
    {#each groups as group (group.bucket)}<LinkedGroup {group} {links} isWhole={complete && !partial} />{/each}
    <ErrorText small error={query.error && t('linksFailed', { reason: query.error })} />
    {#if !complete || partial}<p class="fine-print">{complete ? t('linksPartial') : t('linksLoading')}</p>{/if}
    {#if omitted !== ''}<p class="fine-print">{omitted}</p>{/if}
  </section>
{/if}

<style>
  section {
    padding: var(--space-3);
    border-top: 1px solid var(--line);
    font-size: var(--size-s);
  }
  h3 {
    font-weight: var(--weight-strong);
  }
</style>
