<script lang="ts">
  /** The Inbox's section "Due": the reminders of all folders. */
  import { getApp } from '../../context/app.svelte.ts';
  import LoadingState from '../../context/LoadingState.svelte';
  import { hrefOf } from '../../context/router.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import { DAYS_AHEAD, DUE_ROWS_MAX, type DueScreen } from './due-screen.svelte.ts';
  import DueRow from './DueRow.svelte';
  import UnindexedNote from '../../context/UnindexedNote.svelte';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  let { screen }: { screen: DueScreen } = $props();

  const app = getApp();
  const { query } = $derived(screen);

  /** The index is the sign of a row's `inDays`, plus one. */
  const GROUPS = ['overdue', 'today', 'coming'] as const;
  const groups = $derived(
    GROUPS.map((name, at) => ({
      name,
      rows: screen.rows.filter(({ item }) => Math.sign(item.inDays) + 1 === at),
    })).filter(({ rows }) => rows.length > 0),
  );
</script>

<div class="due stack one-column" data-testid="due">
  <header class="inline-s">
    <h2>{t('title')}</h2>
    {#if query.value?.hasReminders === true}
      <select
        aria-label={t('whom')}
        bind:value={() => screen.whom, (whom) => screen.show({ whom })}
        data-testid="due-for"
      >
        <option value="me">{t('forMe')}</option>
        <option value="all">{t('forAll')}</option>
      </select>
      <select
        aria-label={t('ahead')}
        bind:value={() => screen.days, (days) => screen.show({ days })}
        data-testid="due-days"
      >
        {#each DAYS_AHEAD as days (days)}<option value={days}>{t('nextDays', { count: days })}</option>{/each}
      </select>
    {/if}
  </header>

  {#each query.value?.partial ?? [] as bucket (bucket)}
    <Banner tone="warn" testid="due-partial">
      {t('partial', { folder: visibleFolder(bucket) })}
      {#if !app.isPhone}<a href={hrefOf({ screen: 'folder', bucket })}>{t('partialLink')}</a>{/if}
    </Banner>
  {/each}
  <UnindexedNote answer={query.value} />

  {#if query.value === null || (groups.length === 0 && (!query.value.complete || query.error !== null))}
    <LoadingState
      waiting={t('loading')}
      title={t('failed')}
      trouble={query.error}
      onRetry={() => void query.refresh()}
    />
  {:else if groups.length === 0 && query.value.partial.length === 0}
    <p>{t(screen.whom, { count: screen.days })}</p>
  {:else}
    {const { total, items, complete } = $derived(query.value)}
    {#each groups as { name, rows } (name)}
      <section aria-labelledby="due-{name}" data-testid="due-{name}">
        <h3 id="due-{name}">{t(name)}</h3>
        <ul>
          {#each rows as row (row.id)}<DueRow {row} onToggle={() => void screen.toggle(row)} />{/each}
        </ul>
      </section>
    {/each}
    {#if query.error !== null}
      <p role="alert">{t('notRefreshed', { reason: query.error })}</p>
    {:else if !complete}
      <p role="status">{t('loading')}</p>
    {/if}
    {#if total > items.length}
      <p>{t('shownOf', { shown: items.length, total })}</p>
      {#if screen.limit < DUE_ROWS_MAX}
        <div><Button onclick={() => screen.show({ limit: DUE_ROWS_MAX })}>{t('showMore')}</Button></div>
      {/if}
    {/if}
  {/if}
</div>

<style>
  .due {
    container-type: inline-size;
  }
  header {
    flex-wrap: wrap;
  }
  h2 {
    flex: 1;
    font-size: var(--size-l);
  }
  @container (max-width: 26rem) {
    h2 {
      flex-basis: 100%;
    }
  }
  select {
    max-width: 100%;
  }
  h3 {
    padding-bottom: var(--space-2);
    color: var(--text-faint);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
  }
  p {
    color: var(--text-muted);
  }
</style>
