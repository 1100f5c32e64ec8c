<script lang="ts">
  /** Lets the user select among the items of an archived store that the team may have deleted. */
  import type { KeyName, OlderItems } from '../../../main/contract/index.ts';
  import { keyId } from '../../../main/shared/same-key.ts';
  import { visiblePlace } from '../../client/folder-names.ts';
  import { t } from './messages.ts';

  interface Props {
    older: OlderItems;
    selection: 'all' | readonly KeyName[];
  }
  let { older, selection = $bindable() }: Props = $props();
  const id = $props.id();
  const selected = $derived(new Set((selection === 'all' ? older.first : selection).map(keyId)));
  const isAll = $derived(selection === 'all' || selected.size === older.count);
  const GROUPS = {
    columns: 'olderColumns',
    comments: 'olderComments',
    expiry: 'olderExpiry',
    people: 'olderPeople',
    titles: 'olderTitles',
  } as const;

  function select(item: KeyName, isSelected: boolean): void {
    selection = older.first
      .filter((one) => (one === item ? isSelected : selected.has(keyId(one))))
      .map(({ bucket, key }) => ({ bucket, key }));
  }
</script>

<div class="stack-s" role="group" aria-labelledby="{id}-title" aria-describedby="{id}-hint">
  <p id="{id}-title" class="title">{t('olderItems', { count: older.count })}</p>
  <p id="{id}-hint" class="small-print">{t('olderHint')}</p>
  <div class="list">
    <label class="all">
      <input
        type="checkbox"
        checked={isAll}
        indeterminate={!isAll && selected.size > 0}
        data-testid="import-older-all"
        onchange={({ currentTarget }) => (selection = currentTarget.checked ? 'all' : [])}
      />
      {t('olderSelectAll')}
    </label>
    {#each older.first as item (keyId(item))}
      <label data-testid="import-older">
        <input
          type="checkbox"
          checked={selected.has(keyId(item))}
          onchange={({ currentTarget }) => select(item, currentTarget.checked)}
        />
        <span>
          {item.group === undefined ? visiblePlace(item.bucket, item.key) : t(GROUPS[item.group])}
          {#if item.becomes !== undefined && item.becomes !== 'added' && item.becomes !== 'back'}
            <span class="small-print">{t(item.becomes === 'deleted' ? 'olderDeletes' : 'olderChanges')}</span>
          {/if}
        </span>
      </label>
    {/each}
    {#if older.count > older.first.length}
      <p class="small-print">{t('andMore', { count: older.count - older.first.length })}</p>
    {/if}
  </div>
</div>

<style>
  .title {
    font-weight: var(--weight-strong);
  }
  .list {
    max-height: 11rem;
    padding: var(--space-2) var(--space-3);
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--size-s);
  }
  label {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    padding: var(--space-1) 0;
    overflow-wrap: anywhere;
  }
  input {
    flex: none;
  }
  .all {
    font-weight: var(--weight-medium);
  }
</style>
