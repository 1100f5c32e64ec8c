<script lang="ts">
  /** Chooses an existing subfolder. Each choice adds its own subfolders to the list. */
  import { SvelteSet } from 'svelte/reactivity';
  import { withSlashes } from '../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { displayMessageOf } from '../../client/client.ts';
  import { toFolderEntries, isFolder } from '../../client/key-tree.ts';
  import { parentOf } from '../../../main/shared/links/resolve.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { movableContains, type Movable } from '../../context/movable.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { compareNames } from '../../ui/format/name-order.ts';
  import SelectField from '../../ui/controls/SelectField.svelte';
  import { NOTHING_LISTED, withPage } from './loaded-pages.ts';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
    /** Empty, or with a trailing slash. */
    path: string;
    /** The items that move. A folder cannot move into itself. */
    without: readonly Movable[];
  }
  let { bucket, path = $bindable(), without }: Props = $props();
  const { client, emptySubfolders } = getApp();
  const PAGE_KEYS = 1_000;
  /** A subfolder beyond these pages can still be typed. */
  const PAGES_MAX = 20;

  const listed = new Set<string>();
  const found = new SvelteSet<string>();
  let error = $state<string | null>(null);
  const offered = $derived(
    [...new Set([path, ...found])]
      .filter((key) => key !== '' && !without.some((item) => item.isFolder && movableContains(item, { bucket, key })))
      .sort(compareNames),
  );

  $effect(() => {
    for (let folder = path; !listed.has(folder); folder = parentOf(folder)) {
      listed.add(folder);
      list(bucket, folder).catch((thrown: unknown) => (error = displayMessageOf(thrown)));
    }
  });

  async function list(of: string, prefix: string): Promise<void> {
    for (const empty of emptySubfolders.pathsIn({ bucket: of, key: prefix })) found.add(empty);
    let after: string | undefined;
    for (let pages = 0; pages < PAGES_MAX; pages += 1) {
      const page = await client.keys({
        bucket: of,
        prefix,
        limit: PAGE_KEYS,
        here: true,
        ...(after !== undefined && { after }),
      });
      for (const entry of toFolderEntries(page.keys, prefix, false).filter(isFolder)) found.add(entry.path);
      after = withPage(NOTHING_LISTED, page, prefix).next;
      if (after === undefined) return;
    }
  }
</script>

<SelectField label={t('subfolder')} bind:value={path} data-testid="move-path">
  <option value="">{t('noSubfolder')}</option>
  {#each offered as key (key)}
    <option value={key}>{visible(withSlashes(key.slice(0, -1).replaceAll('/', ' › ')))}</option>
  {/each}
</SelectField>
<ErrorText {error} small />
