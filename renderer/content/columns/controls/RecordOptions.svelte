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
  import { linkRefusal } from './typed-link.ts';

  interface Props {
    folder: string;
    text: string;
    /** The text that could not be linked. The next Enter takes the highlighted option. */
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
  /** `undefined` also while the listed rows are those of an earlier text. */
  const refusal = $derived(query.value?.typed === text ? linkRefusal(query.value, text) : undefined);
  const options = $derived(query.error === null && query.value !== null ? withNewRow(query.value.options, text) : []);
  const hint = $derived.by(() => {
    if (query.error !== null || query.value === null) return query.error ?? t('searching');
    if (refusal !== undefined && refusedText === text) return refusal;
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

  /** Enter keeps the picker open if the typed text is known to be ambiguous or uncertain. Tab always leaves. */
  function commit({ event, option, isTyped }: Commit): void {
    if (!isTyped || refusal === undefined || event.key === 'Tab') return onCommit({ event, option, isTyped });
    if (refusedText === text && option !== undefined && !event.repeat)
      return onCommit({ event, option, isTyped: false });
    refusedText = text;
    void query.refresh();
  }
</script>

<OptionList
  label={t('findRecord', { folder: visibleFolder(folder) })}
  bind:text
  {options}
  {hint}
  isChosen={(key) => key === linked}
  {onChoose}
  onCommit={commit}
>
  {#snippet option({ value, title, detail, isNew })}
    {#if isNew}
      {t('createRow', { text: visible(value) })}
    {:else}
      {title === undefined ? visibleTitle(value) : visible(title)}
    {/if}
    {#if detail !== undefined}<span class="small-print">{visibleText(detail)}</span>{/if}
  {/snippet}
</OptionList>
