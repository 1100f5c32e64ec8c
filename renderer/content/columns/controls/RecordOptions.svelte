<script lang="ts">
  /** Searches the linked folder in the member, because it may have too many records to list. */
  import { visible, visibleText } from '../../../../main/shared/visible.ts';
  import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
  import { liveQuery } from '../../../client/live-query.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { unindexedText, visibleFolder } from '../../../client/folder-names.ts';
  import { t } from './messages.ts';
  import OptionList from './OptionList.svelte';
  import { RECORDS_MAX, titledRecordsAmong, withNewRow, type Commit, type Option } from './options.ts';
  import { matchLink } from './typed-link.ts';

  interface Props {
    folder: string;
    text: string;
    /** The text that Enter or Tab could not link. The next Enter takes the highlighted option. */
    refusedText: string | undefined;
    /** The key of the record that is linked now. */
    linked: string | undefined;
    onChoose: (option: Option) => void;
    onCommit: (commit: Commit) => void;
  }
  let { folder, text = $bindable(), refusedText = $bindable(), linked, onChoose, onCommit }: Props = $props();

  const app = getApp();
  const search = async (typed: string) => ({ typed, ...(await titledRecordsAmong(app.client, folder, typed)) });
  const query = liveQuery(app, () => search(text), { isPartial: ({ isPartial }) => isPartial });
  /** `undefined` while the listed rows are those of an earlier text. */
  const match = $derived(query.value?.typed === text ? matchLink(query.value, folder, text) : undefined);
  const refusal = $derived(refusedText === text && match !== undefined && 'error' in match ? match : undefined);
  const options = $derived(query.error === null && query.value !== null ? withNewRow(query.value.options, text) : []);
  const hint = $derived.by(() => {
    if (query.error !== null || query.value === null) return query.error ?? t('searching');
    if (refusal !== undefined) return refusal.isMissing ? t('confirmCreate') : refusal.error;
    if (query.value.isPartial) return t('rowsPartial');
    if (query.value.isUnindexed) return unindexedText([folder]);
    if (options[0]?.isNew) return t('noMatch');
    if (options.length === 0) return t('noRecords');
    return query.value.options.length === RECORDS_MAX ? t('moreRecords') : undefined;
  });

  $effect(() => {
    void [folder, text];
    void query.refresh();
  });

  /** Keeps the picker open if the typed text is known to name no single row. */
  function commit({ event, option, isTyped }: Commit): void {
    const mayMatch = match === undefined ? refusedText !== text : 'key' in match;
    if (!isTyped || mayMatch) return onCommit({ event, option, isTyped });
    if (refusal !== undefined && option !== undefined && event.key === 'Enter' && !event.repeat)
      return onCommit({ event, option, isTyped: false });
    event.preventDefault();
    refusedText = text;
    void query.refresh();
  }
</script>

<OptionList
  label={t('findRecord', { folder: visibleFolder(folder) })}
  bind:text
  {options}
  {hint}
  skipsNew={refusal?.isMissing !== true}
  isChosen={(key) => key === linked}
  {onChoose}
  onCommit={commit}
>
  {#snippet option({ value, title, detail, isNew })}
    {#if isNew}{t('createRow', { text: visible(value) })}{:else}{title === undefined
        ? visibleTitle(value)
        : visible(title)}{/if}
    {#if detail !== undefined}<span class="small-print">{visibleText(detail)}</span>{/if}
  {/snippet}
</OptionList>
