<script lang="ts">
  /** Asks whether to keep a key that one person deleted while another edited it. */
  import { languageOf } from '../../../main/shared/content-type.ts';
  import type { Decision } from '../../../main/shared/merge/decision.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { writersShort } from '../../client/writer-lists.ts';
  import Button from '../../ui/controls/Button.svelte';
  import BytesShown from './BinaryPreview.svelte';
  import { getMerge } from './merge.svelte.ts';
  import type { MergeModel } from './model/merge-model.ts';
  import NoteText from './passages/NoteText.svelte';
  import RecordFields from './RecordFields.svelte';
  import VersionKey from './VersionKey.svelte';
  import { t } from './messages.ts';

  interface Props {
    model: MergeModel;
    decision: Decision;
  }
  let { model, decision }: Props = $props();
  const merge = getMerge();

  const chosen = $derived(merge.cellOf(decision));
  const own = $derived(model.columns[merge.ownColumn]);
  const namesOf = (isDeletion: boolean): string =>
    writersShort(model.columns.filter(({ deleted }) => deleted === isDeletion).flatMap(({ authors }) => authors));
  const story = $derived.by(() => {
    if (own === undefined || model.columns.length > 2)
      return t('deletedAndEdited', { deleters: namesOf(true), editors: namesOf(false) });
    return own.deleted ? t('youDeleted', { names: namesOf(false) }) : t('youEdited', { names: namesOf(true) });
  });
  /** The first edit and the first deletion, in the order of their number keys. */
  const answers = $derived(
    [...model.columns.entries()].filter(
      ([index, { deleted }]) => model.columns.findIndex((column) => column.deleted === deleted) === index,
    ),
  );
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (the question is a stop for the arrow keys and for Tab) -->
<section
  class="one-column outlined"
  tabindex="0"
  aria-labelledby="keep-or-delete"
  data-testid="keep-or-delete"
  data-decision={decision.id}
  data-place={decision.id}
  onfocusin={() => (merge.focused = decision.id)}
>
  <h2 id="keep-or-delete">{t('keepOrDelete')}</h2>
  <p>{story}</p>
  <div class="button-row">
    {#each answers as [index, { deleted, authors }] (index)}
      {const isChosen = $derived(chosen !== undefined && (chosen.is === 'deleted') === deleted)}
      <Button
        variant={!isChosen ? 'secondary' : deleted ? 'danger' : 'primary'}
        aria-pressed={isChosen}
        disabled={merge.phase !== 'merging'}
        data-testid={deleted ? 'merge-delete' : 'merge-keep'}
        onclick={() => merge.choose(decision.id, { take: 'sibling', dot: authors[0].dot })}
      >
        {t(deleted ? 'deleteIt' : 'keepIt')}<VersionKey number={index + 1} />
      </Button>
    {/each}
  </div>
  {#if merge.onlyEdit !== undefined}
    {const base = $derived(model.base?.deleted === false ? model.base : undefined)}
    <div class="text" data-testid="merge-edited">
      {#if model.kind === 'binary'}
        <BytesShown column={merge.onlyEdit} name={visibleTitle(merge.name.key)} />
      {:else if model.kind === 'json'}
        <RecordFields json={merge.onlyEdit.value} against={base?.value} />
      {:else}
        <NoteText
          text={merge.onlyEdit.value}
          against={base?.value}
          isMarkdown={languageOf(merge.onlyEdit.contentType) === 'markdown'}
        />
      {/if}
    </div>
  {/if}
</section>

<style>
  section {
    gap: var(--space-2);
    max-width: 46rem;
    margin-block: var(--space-2) var(--space-4);
    padding: var(--space-4);
  }
  h2 {
    font-size: var(--size-l);
  }
  p {
    color: var(--text-muted);
  }
  .text {
    margin-top: var(--space-2);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }
</style>
