<script lang="ts">
  import { List, Table2 } from '@lucide/svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import type { ViewChoice } from './view-choice.ts';
  import { t } from './messages.ts';

  interface Props {
    folder: ViewChoice;
  }
  let { folder }: Props = $props();
</script>

{#if folder.view === 'table'}
  <IconButton label={t('showList')} data-testid="show-list" onclick={() => folder.choose('list')}><List /></IconButton>
{:else}
  <IconButton label={t('showTable')} data-testid="show-table" onclick={() => folder.choose('table')}>
    <Table2 />
  </IconButton>
{/if}
