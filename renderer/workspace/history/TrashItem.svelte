<script lang="ts">
  import { History, RotateCcw, Trash2 } from '@lucide/svelte';
  import Avatar from '../../ui/people/Avatar.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { writerName, writerShort, writerText } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import type { DeletedRow, TeamTrash } from './team-trash.svelte.ts';
  import { t as tSpace } from '../../status/space/messages.ts';
  import { t as deletionText } from './deletion/messages.ts';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    row: DeletedRow;
    trash: TeamTrash;
    isSelected: boolean;
    /** True if the list contains several folders. */
    showsFolder: boolean;
    onLook: () => void;
    onEmpty: () => void;
  }
  let { row, trash, isSelected, showsFolder, onLook, onEmpty }: Props = $props();
  const app = getApp();
  const refusal = $derived(trash.refusalOf(row));
  const writer = $derived(row.writtenBy === undefined ? null : app.writerOf(row.writtenBy));
  const by = $derived.by(() => {
    if (writer === null) return t('titleReused');
    return row.writtenBy === app.status?.memberId ? t('deletedByYou') : t('deletedBy', { name: writerName(writer) });
  });
</script>

{#snippet hidden(text: string)}<span class="visually-hidden">{text}</span>{/snippet}

<div
  class={['row', { selected: isSelected }]}
  aria-current={isSelected ? 'true' : undefined}
  data-testid="trash-row"
  data-key={row.key}
>
  <Avatar name={writer === null ? '?' : writerShort(writer)} />
  <div class="words">
    <span class="name truncate">{visibleTitle(row.key)}</span>
    <span class="by fine-print" title={writer === null ? undefined : writerText(writer)}>
      {showsFolder ? `${visibleFolder(row.bucket)} · ` : ''}{row.expired === true ? deletionText('deletedByRule') : by}
      ·
      <RelativeTime at={row.writtenAt} />
    </span>
  </div>
  <Button variant="ghost" data-testid="trash-history" onclick={onLook}>
    <History aria-hidden="true" /><Message parts={t.rich('rowHistory', { name: visibleTitle(row.key) })} {hidden} />
  </Button>
  {#if !app.isReader}
    <Button
      busy={trash.isUndeleting(row)}
      disabled={trash.isBusy}
      data-testid="trash-undelete"
      onclick={() => void trash.undelete(row)}
    >
      <RotateCcw aria-hidden="true" /><Message
        parts={t.rich('rowUndelete', { name: visibleTitle(row.key) })}
        {hidden}
      />
    </Button>
    <IconButton
      label={tSpace('deleteItem', { name: visibleTitle(row.key) })}
      data-testid="trash-for-good"
      onclick={onEmpty}
    >
      <Trash2 />
    </IconButton>
  {/if}
  {#if refusal !== null}<p class="refusal" role="alert" data-testid="trash-refusal">{refusal}</p>{/if}
</div>

<style>
  .row {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto auto auto;
    gap: var(--space-1) var(--space-3);
    align-items: center;
    padding: var(--space-3) var(--space-5);
    border-bottom: 1px solid var(--line);
  }
  .selected {
    background: var(--surface-selected);
    box-shadow: inset 3px 0 0 var(--accent);
  }
  .words {
    display: grid;
    min-width: 0;
  }
  .name {
    font-weight: var(--weight-medium);
  }
  .by {
    font-variant-numeric: tabular-nums;
  }
  .refusal {
    grid-column: 2 / -1;
    color: var(--warn);
    font-size: var(--size-s);
  }
  @media (max-width: 37.4375rem) {
    .row {
      grid-template-columns: auto minmax(0, 1fr);
    }
    .row > :global(button) {
      grid-column: 2;
      justify-self: start;
    }
  }
</style>
