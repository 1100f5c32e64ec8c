<script lang="ts">
  /** Offers the version of each author of the selected conflicts. */
  import { X } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import type { ConflictRow } from '../../../../main/contract/index.ts';
  import { writerShort } from '../../../client/writer.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { compareNames } from '../../../ui/format/name-order.ts';
  import MenuContent from '../../../ui/MenuContent.svelte';
  import MenuTrigger from '../../../ui/MenuTrigger.svelte';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import { BULK_MAX } from './bulk-merge.svelte.ts';
  import { isAutoMergeable } from './conflict-summary.ts';
  import { t } from './messages.ts';
  import type { ConflictSummaries } from './summaries.svelte.ts';

  interface Props {
    rows: readonly ConflictRow[];
    summaries: ConflictSummaries;
    ownName: string | undefined;
    /** `null` merges automatically. */
    onResolve: (person: string | null) => void;
    onClear: () => void;
    /** Receives the bar's height in pixels. */
    height: number;
  }
  let { rows, summaries, ownName, onResolve, onClear, height = $bindable() }: Props = $props();

  const BUTTONS_MAX = 3;
  const batch = $derived(rows.slice(0, BULK_MAX));
  const loaded = $derived(batch.flatMap((row) => summaries.get(row) ?? []));
  const people = $derived.by(() => {
    const authors = loaded.flatMap((one) => (one !== 'unavailable' && one.questions.length > 0 ? one.authors : []));
    return [...new Set(authors.map(writerShort))].toSorted(
      (a, b) => Number(b === ownName) - Number(a === ownName) || compareNames(a, b),
    );
  });

  $effect(() => summaries.watch(batch));
</script>

{#snippet use(name: string)}
  <Avatar {name} size="small" />
  <span class="label truncate">{name === ownName ? t('useMine') : t('useTheirs', { name })}</span>
{/snippet}

<div
  class="bar outlined"
  bind:offsetHeight={height}
  role="group"
  aria-label={t('selection')}
  data-testid="conflict-selection"
>
  <p class="inline-s">
    {t('selectedCount', { count: rows.length })}
    {#if loaded.length < batch.length}<Spinner />{/if}
  </p>
  <div class="button-row">
    {#each people.slice(0, BUTTONS_MAX) as name (name)}
      <Button aria-haspopup="dialog" onclick={() => onResolve(name)}>{@render use(name)}</Button>
    {:else}
      {#if loaded.some(isAutoMergeable)}<Button onclick={() => onResolve(null)}>{t('bulkOpen')}</Button>{/if}
    {/each}
    {#if people.length > BUTTONS_MAX}
      <DropdownMenu.Root>
        <MenuTrigger label={t('morePeople')} />
        <MenuContent>
          {#each people.slice(BUTTONS_MAX) as name (name)}
            <DropdownMenu.Item class="menu-item" onSelect={() => onResolve(name)}>
              {@render use(name)}
            </DropdownMenu.Item>
          {/each}
        </MenuContent>
      </DropdownMenu.Root>
    {/if}
  </div>
  <IconButton label={t('clearSelection')} onclick={onClear}><X aria-hidden="true" /></IconButton>
</div>

<style>
  .bar {
    position: sticky;
    bottom: var(--space-4);
    display: grid;
    grid-template-columns: auto 1fr auto;
    align-items: center;
    justify-self: center;
    gap: var(--space-1) var(--space-3);
    padding: var(--space-2) var(--space-2) var(--space-2) var(--space-4);
    background: var(--surface-raised);
    box-shadow: var(--shadow-l);
  }
  p {
    font-weight: var(--weight-medium);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .label {
    max-width: 14rem;
  }
  @media (max-width: 34rem) {
    .bar {
      bottom: var(--space-2);
      grid-template-columns: 1fr auto;
      justify-self: stretch;
      padding: var(--space-1) var(--space-2) var(--space-3) var(--space-3);
    }
    .button-row {
      grid-area: 2 / 1 / auto / -1;
    }
  }
</style>
