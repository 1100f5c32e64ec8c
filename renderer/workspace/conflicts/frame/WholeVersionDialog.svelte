<script lang="ts">
  /** Lists the versions with their devices and times, and shows what taking one of them discards. */
  import { formatNames } from '../../../client/format-names.ts';
  import { formatTimestamp } from '../../../client/timestamps.ts';
  import { writerShort } from '../../../client/writer.ts';
  import { devicesText } from '../../../client/writer-lists.ts';
  import { getFieldLabels } from '../../../content/columns/field-labels.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import ChoiceCard from '../../../ui/controls/ChoiceCard.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import { cellsText, clockEvidenceText, clockOffsetText, questionLabel } from '../labels.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { t } from '../messages.ts';
  import { clockEvidence } from '../model/clock-evidence.ts';
  import type { Column } from '../model/siblings.ts';

  let { onClose }: { onClose: () => void } = $props();
  const app = getApp();
  const merge = getMerge();
  const { links } = getFieldLabels();
  const id = $props.id();

  let chosen = $state(0);
  const discarded = $derived(
    merge.discardedBy(chosen).flatMap(({ question, options }) => options.map((option) => ({ question, ...option }))),
  );

  function detailOf({ authors, deleted }: Column): string {
    const [author] = authors;
    const { nowMs } = app.clock;
    const evidence = clockEvidence(author, merge.model?.base?.authors[0], nowMs);
    const writer = app.members.find(({ memberId }) => memberId === author.memberId);
    const clock = evidence === undefined ? clockOffsetText(writer) : clockEvidenceText(evidence);
    return [deleted && t('deleted'), devicesText(authors), formatTimestamp(author.at, nowMs), clock]
      .filter(Boolean)
      .join(' · ');
  }

  function take(): void {
    merge.takeVersion(chosen);
    onClose();
  }
</script>

<ConfirmDialog
  title={t('wholeVersion')}
  label={t('useVersion')}
  testid="merge-whole"
  confirmTestid="merge-whole-confirm"
  onConfirm={take}
  {onClose}
>
  <div class="one-column" role="radiogroup" aria-label={t('versions')}>
    {#each merge.model?.columns ?? [] as column, index (index)}
      <ChoiceCard
        name={id}
        value={String(index)}
        checked={chosen === index}
        words={merge.names[index + 1] ?? ''}
        detail={detailOf(column)}
        testid="merge-version"
        onChoose={() => (chosen = index)}
      >
        {#snippet icon()}<Avatar name={writerShort(column.authors[0])} />{/snippet}
      </ChoiceCard>
    {/each}
  </div>
  <div class="one-column" data-testid="merge-discarded">
    <p role="status">{t('discards', { count: discarded.length })}</p>
    <ul>
      {#each discarded as { question, cells, columns }, index (index)}
        {const { kind } = $derived(question.decisions[0])}
        <li>
          {#if kind === 'existence' || kind === 'whole'}
            {t(cells[0]?.is === 'deleted' ? 'deletion' : 'editedVersion')}
          {:else}
            {questionLabel(question)}: {cellsText(question, cells, links)}
          {/if}
          <span class="small-print">
            {formatNames(merge.creditsOf(columns, question.decisions).map(({ name }) => name))}
          </span>
        </li>
      {/each}
    </ul>
  </div>
</ConfirmDialog>

<style>
  div {
    gap: var(--space-2);
  }
  p {
    font-weight: var(--weight-medium);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--space-3);
    padding-block: var(--space-1);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
</style>
