<script lang="ts">
  /** The changed fields of one row, such as "Price €89 → €95". */
  import { untrack } from 'svelte';
  import type { KeyName } from '../../../main/contract/index.ts';
  import { isSameKey } from '../../../main/shared/same-key.ts';
  import { isChange } from '../../client/client.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { provideFieldLabels } from '../../content/columns/field-labels.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import type { Saves } from '../../status/diagnostics/activity-lines.ts';
  import ChangedFields from '../../workspace/history/ChangedFields.svelte';
  import { readRowChanges } from './row-changes.ts';

  let { name, saves }: { name: KeyName; saves: Saves } = $props();

  const app = getApp();
  const logged = untrack(() => ({ bucket: name.bucket, key: name.key }));
  const labels = provideFieldLabels(app, logged.bucket);
  let watched = logged;
  let asked: Saves | undefined;
  const changes = liveQuery(
    app,
    () => {
      asked = saves;
      return readRowChanges(app.client, logged, saves);
    },
    {
      when: (event) => isChange(event) && isSameKey(event, watched),
      throttleMs: 500,
      onValue: (value) => (watched = value.name),
    },
  );
  $effect(() => {
    if (saves.until !== asked?.until || saves.count !== asked.count) changes.outdate();
  });
  // After a failed read, the row may have been erased.
  const fields = $derived(
    (changes.error === null && labels.schema?.isLoaded === true ? (changes.value?.fields ?? []) : []).filter(
      ({ path }) => !labels.isDeleted(path),
    ),
  );
</script>

{#if fields.length > 0}
  <div data-testid="row-changes"><ChangedFields save={{ fields, cut: 0, spansSeveralSaves: false }} /></div>
{/if}
