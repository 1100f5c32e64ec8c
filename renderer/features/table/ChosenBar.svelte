<script lang="ts">
  /** What can be done with all records that are chosen. */
  import Button from '../../ui/Button.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import type { ChosenRecords } from './chosen-records.svelte.ts';
  import TableBar from './TableBar.svelte';

  interface Props {
    bucket: string;
    records: ChosenRecords;
  }
  let { bucket, records }: Props = $props();

  const app = getApp();
</script>

<TableBar testid="many">
  <p role="status" data-testid="many-count">
    {records.count.toLocaleString()} records are chosen{records.sum === null
      ? ''
      : `, together ${records.sum.toLocaleString()}`}
  </p>
  {#if !app.isPhone}<Button
      variant="ghost"
      data-testid="save-chosen"
      onclick={() => app.overlays.showExport('xlsx', records.keys)}
    >
      Save them as Excel…
    </Button>{/if}
  <Button data-testid="many-open" onclick={() => records.change()}>Change a field of all…</Button>
  {#if !app.isPhone}<Button data-testid="many-back" onclick={() => app.overlays.showBack(bucket, records.keys)}>
      Go back to a time…
    </Button>{/if}
  <Button data-testid="many-move" onclick={() => records.move()}>Move…</Button>
  <Button data-testid="many-delete" onclick={() => records.delete(false)}>Delete…</Button>
</TableBar>
