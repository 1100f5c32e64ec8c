<script lang="ts">
  import { List, Table2 } from '@lucide/svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import type { FolderView } from '../table/folder-view.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    folder: FolderView;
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
