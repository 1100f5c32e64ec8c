<script lang="ts">
  /** Actions for the selected records. */
  import Button from '../../ui/Button.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import type { ChosenRecords } from './chosen-records.svelte.ts';
  import TableBar from './TableBar.svelte';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
    records: ChosenRecords;
  }
  let { bucket, records }: Props = $props();

  const app = getApp();
</script>

<TableBar testid="many">
  <p role="status" data-testid="many-count">
    {records.sum === null
      ? t('selected', { count: records.count })
      : t('selectedWithSum', { count: records.count, sum: records.sum })}
  </p>
  {#if !app.isPhone}<Button
      variant="ghost"
      data-testid="save-chosen"
      onclick={() => app.overlays.showExport('xlsx', records.keys)}
    >
      {t('exportSelected')}
    </Button>{/if}
  <Button data-testid="many-open" onclick={() => records.change()}>{t('changeAll')}</Button>
  {#if !app.isPhone}<Button data-testid="many-back" onclick={() => app.overlays.showBack(bucket, records.keys)}>
      {t('restoreSelected')}
    </Button>{/if}
  <Button data-testid="many-move" onclick={() => records.move()}>{t('move')}</Button>
  <Button data-testid="many-delete" onclick={() => records.delete(false)}>{t('delete')}</Button>
</TableBar>
