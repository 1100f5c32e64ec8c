<script lang="ts">
  /** Searches the linked folder in the member, because it may have too many records to list. */
  import { visible } from '../../../../main/shared/visible.ts';
  import { messageOf } from '../../../client/client.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { oneAtATime } from '../../../ui/one-at-a-time.ts';
  import { t } from './messages.ts';
  import OptionList from './OptionList.svelte';
  import { RECORDS_MAX, recordsAmong, type Commit, type Option } from './options.ts';

  interface Props {
    folder: string;
    text: string;
    /** The key of the record that is linked now. */
    linked: string | undefined;
    onChoose: (key: string) => void;
    onCommit: (commit: Commit) => void;
  }
  let { folder, text = $bindable(), linked, onChoose, onCommit }: Props = $props();

  const { client } = getApp();
  let options = $state.raw<readonly Option[]>([]);
  let hint = $state<string | undefined>(t('searching'));

  const search = oneAtATime(async () => {
    try {
      options = await recordsAmong(client, folder, text);
      hint = options.length === 0 ? t('noRecords') : options.length === RECORDS_MAX ? t('moreRecords') : undefined;
    } catch (error) {
      [options, hint] = [[], messageOf(error)];
    }
  });

  $effect(() => {
    void [folder, text];
    void search();
  });
</script>

<OptionList
  label={t('findRecord', { folder: visible(folder) })}
  bind:text
  {options}
  {hint}
  isChosen={(key) => key === linked}
  onChoose={({ value }) => onChoose(value)}
  {onCommit}
>
  {#snippet option({ value })}{visible(value)}{/snippet}
</OptionList>
