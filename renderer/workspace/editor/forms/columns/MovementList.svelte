<script lang="ts">
  /** Lists who took from or added to the record's counts, newest first. */
  import { numberFormat } from '../../../../../main/shared/fields/kinds/number.ts';
  import { visible } from '../../../../../main/shared/visible.ts';
  import { liveQuery } from '../../../../client/live-query.svelte.ts';
  import { getApp } from '../../../../context/app.svelte.ts';
  import RelativeTime from '../../../../context/RelativeTime.svelte';
  import Button from '../../../../ui/controls/Button.svelte';
  import type { FolderSchema } from '../../../../content/columns/folder-schema.svelte.ts';
  import type { Entry } from '../../entry/entry.svelte.ts';
  import { t } from '../messages.ts';

  interface Props {
    entry: Entry;
    schema: FolderSchema;
  }
  let { entry, schema }: Props = $props();

  /** One more than is shown is fetched, and the call lists at most 1,000. */
  const LIMITS = [10, 100, 999] as const;
  const app = getApp();
  const id = $props.id();
  const format = numberFormat({});
  let step = $state(0);
  const limit = $derived(LIMITS[step] ?? LIMITS[0]);
  const context = $derived(entry.read?.context);

  // After a failure the list stays as it is until the next refresh.
  const query = liveQuery(app, () => app.client.movements({ bucket: entry.bucket, key: entry.key, limit: limit + 1 }));
  const movements = $derived(query.value?.movements ?? []);

  /** The clock repeats the call, because a ledger entry can arrive after its record and causes no event. */
  $effect(() => {
    void [context, limit, app.clock.nowMs];
    void query.refresh();
  });
</script>

{#if movements.length > 0}
  <section aria-labelledby={id} data-testid="movements">
    <h3 class="form-label small-print" {id}>{t('movements')}</h3>
    <ol>
      {#each movements.slice(0, limit) as { field, amount, byName, byPerson, at }, index (index)}
        <li data-testid="movement">
          <span data-testid="movement-text">
            {t(amount < 0 ? 'took' : 'added', { who: visible(byPerson ?? byName), amount: format(Math.abs(amount)) })}
          </span>
          <span class="small-print">{visible(schema.column(field)?.label ?? field)}</span>
          <span class="when small-print"><RelativeTime {at} /></span>
        </li>
      {/each}
    </ol>
    {#if movements.length > limit && step < LIMITS.length - 1}
      <Button variant="ghost" data-testid="more-movements" onclick={() => (step += 1)}>{t('moreMovements')}</Button>
    {/if}
  </section>
{/if}

<style>
  section {
    margin-top: var(--space-6);
    padding: 0 0.6875rem;
  }
  h3 {
    padding-bottom: var(--space-2);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--space-3);
    padding: 0.375rem 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .when {
    margin-left: auto;
  }
</style>
