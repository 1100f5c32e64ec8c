<script lang="ts" module>
  import { chunk } from '../../../ui/lazy-import.ts';

  const threadView = chunk(() => import('./ThreadView.svelte'));
</script>

<script lang="ts">
  /** Loads the thread of a saved key. It shows no spinner, because the page is usable meanwhile. */
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import type { Entry } from '../entry/entry.svelte.ts';
  import { t } from '../messages.ts';

  let { entry, isDocked = false }: { entry: Entry; isDocked?: boolean } = $props();
</script>

{#if !entry.isNew}
  {#await threadView() then { default: ThreadView }}
    <ThreadView {entry} {isDocked} leadsToMerge={entry.inConflict} />
  {:catch}
    <ErrorText small error={t('commentsNotLoaded')} />
  {/await}
{/if}
