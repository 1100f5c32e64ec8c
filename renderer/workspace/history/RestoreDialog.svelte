<script lang="ts">
  /** Dialog for restoring a folder or some of its records to a time: preview, progress and undo. */
  import { onDestroy, untrack } from 'svelte';
  import type { Job, RestoreDetails } from '../../../main/contract/index.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { formatTimestampInline, formatTimestamp } from '../../client/timestamps.ts';
  import { compareNames } from '../../ui/format/name-order.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { visibleText } from '../../../main/shared/visible.ts';
  import { writerShort } from '../../client/writer.ts';
  import { provideFieldLabels } from '../../content/columns/field-labels.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { FolderRestore, type RestorePhase } from './restore.svelte.ts';
  import { notComparedText } from '../../client/offline-text.ts';
  import { followJob } from '../../client/follow-job.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';
  import { preventDefault } from '../../ui/prevent-default.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    bucket: string;
    /** `null` for the whole folder. */
    keys: readonly string[] | null;
  }
  let { bucket, keys }: Props = $props();

  const app = getApp();
  const labels = provideFieldLabels(
    app,
    untrack(() => bucket),
  );
  const back = untrack(
    () => new FolderRestore(app.client, (job, onChange) => followJob(app, job.id, onChange), bucket, keys),
  );
  const SHOWN_STEP = 6;
  const HOUR_MS = 3_600_000;
  const AGO: readonly (readonly [string, number])[] = [
    [t('hourAgo'), HOUR_MS],
    [t('dayAgo'), 24 * HOUR_MS],
    [t('weekAgo'), 168 * HOUR_MS],
  ];
  const BECOMES = { earlier: t('becomesEarlier'), back: t('becomesBack'), deleted: t('becomesDeleted') } as const;
  const COUNTS = { earlier: 'countEarlier', back: 'countBack', deleted: 'countDeleted' } as const;
  const what = $derived(
    keys === null
      ? visibleFolder(bucket)
      : keys.length === 1
        ? visibleTitle(keys[0] ?? '')
        : t('records', { count: keys.length }),
  );
  const TITLES: Readonly<Record<RestorePhase, string>> = {
    choose: t('titleChoose'),
    looking: t('titleLooking'),
    review: t('titleReview'),
    running: t('titleRunning'),
    done: t('titleDone'),
    undoing: t('titleUndoing'),
    undone: t('titleUndone'),
  };
  const {
    restored = 0,
    unchanged = 0,
    unknown = [],
    unknowns = 0,
    skipped = [],
    skips = 0,
    columns = [],
    away,
  }: Partial<RestoreDetails> = $derived(back.details ?? {});
  const { done = 0, total = 0, failed = 0, kept = 0, canUndo = false }: Partial<Job> = $derived(back.job ?? {});
  const beside = $derived(notComparedText(away, (member) => app.nameOf(member)));
  const columnNames = $derived(columns.map((field) => visibleText(labels.label(field))).join(', '));
  let most = $state(SHOWN_STEP);
  const shown = $derived([...back.found].sort((a, b) => compareNames(a.key, b.key)).slice(0, most));
  const counts = $derived(
    (['earlier', 'back', 'deleted'] as const)
      .map((becomes) => ({ becomes, number: back.found.filter((one) => one.becomes === becomes).length }))
      .filter(({ number }) => number > 0)
      .map(({ becomes, number }) => t(COUNTS[becomes], { count: number })),
  );

  function named(first: readonly string[], count: number): string {
    const names = first.map((key) => visibleTitle(key)).join(', ');
    return count > first.length ? t('namesAndMore', { names, count: count - first.length }) : names;
  }

  const summary = $derived.by(() => {
    const [time, count] = [wordsAt(back.at), back.found.length];
    if (count + columns.length === 0) return t.rich('nothingDifferent', { time });
    if (counts.length <= 1) return t.rich('wouldChange', { time, count });
    return t.rich('wouldChangeInDetail', { time, count, detail: counts.join(', ') });
  });

  void back.suggest();
  $effect(() => void (back.phase === 'review' && untrack(() => back.describe(shown))));
  onDestroy(() => back.close());
  $effect(() => (back.isRunning ? app.overlays.hold() : undefined));

  function close(): void {
    if (back.isRunning && app.connection === 'open') back.stop();
    else app.overlays.close();
  }

  function wordsAt(ms: number, say = formatTimestamp): string {
    return say(new Date(ms).toISOString(), app.clock.nowMs);
  }

  function showMore(): void {
    most += 8 * SHOWN_STEP;
    void back.describe(shown);
  }
</script>

<Dialog open title={TITLES[back.phase]} step={back.phase} testid="back-dialog" onClose={close}>
  {#if back.phase === 'choose'}
    <form class="stack" id="back" novalidate onsubmit={preventDefault(() => back.preview())}>
      <p>{t('restoreIntro', { what })}</p>
      <Field
        label={t('time')}
        type="datetime-local"
        step="1"
        max="9999-12-31T23:59"
        bind:value={back.time}
        error={back.timeError}
        data-testid="back-time"
      />
      <div class="button-row">
        {#each AGO as [words, ms] (words)}
          <Button onclick={() => void back.preview(Date.now() - ms)}>
            {words}
          </Button>
        {/each}
      </div>
      {#if back.bulkEdits.length > 0}
        <ul class="many" aria-label={t('bulkEdits')}>
          {#each back.bulkEdits as { by, count: number, firstMs, beforeMs } (`${by} ${firstMs}`)}
            <li>
              <button type="button" data-testid="back-many" onclick={() => void back.preview(beforeMs)}>
                <span>{t('beforeBulkEdit', { name: writerShort(app.writerOf(by)), count: number })}</span><span
                  class="note small-print"
                >
                  {wordsAt(beforeMs)}
                </span>
              </button>
            </li>
          {/each}
        </ul>
      {/if}
    </form>
  {:else if back.isRunning}
    {#if back.phase === 'looking' && keys === null}
      <p role="status">{t('scanned', { count: restored + unchanged + unknowns })}</p>
    {:else}
      <Progress label={TITLES[back.phase]} {done} of={total} />
      <p>{t('records', { count: done })}</p>
    {/if}
  {:else if back.phase === 'review'}
    <div data-testid="back-preview">
      <p>
        <Message parts={summary} />
      </p>
      <ul>
        {#each shown as { key, becomes } (key)}
          <li>
            <span class="name">{visibleTitle(key)}</span><span class="note small-print" data-testid="back-becomes">
              {visibleText(back.descriptions.get(key)?.(labels) ?? BECOMES[becomes])}
            </span>
          </li>
        {/each}
      </ul>
      {#if back.found.length > shown.length}
        <button type="button" class="more" data-testid="back-more" onclick={showMore}>
          {t('andMore', { count: back.found.length - shown.length })}
        </button>
      {/if}
    </div>
  {:else if back.phase === 'done'}
    <p role="status" data-testid="back-done">
      {t('restoredRecords', {
        count: restored,
        folder: visibleFolder(bucket),
        time: wordsAt(back.at, formatTimestampInline),
      })}
    </p>
    {#if restored > 0}<p class="note small-print">{t('undoNote', { count: restored })}</p>{/if}
    {#if done < total}<p data-testid="back-unfinished">{t('endedEarly', { count: total - done })}</p>{/if}
    {#if skips > 0}<p data-testid="back-passed">{t('changedSincePreview', { names: named(skipped, skips) })}</p>{/if}
  {:else}
    <p role="status" data-testid="back-done">{t('undoneRecords', { count: done - kept - failed })}</p>
    {#if kept > 0}<p data-testid="back-left">{t('changedSinceRestore', { count: kept })}</p>{/if}
  {/if}
  {#if columns.length > 0 && (back.phase === 'review' || (back.phase === 'done' && back.error === null))}
    <p data-testid="back-columns">
      {t(back.phase === 'done' ? 'columnsReturned' : 'columnsReturn', { names: columnNames })}
    </p>
  {/if}
  {#if unknowns > 0 && (back.phase === 'review' || back.phase === 'done')}
    <p class="note small-print" data-testid="back-unknown">
      {t('unknownThen', { names: named(unknown, unknowns) })}
    </p>
  {/if}
  {#if beside !== '' && back.phase === 'review'}<p class="note small-print" data-testid="back-beside">{beside}</p>{/if}
  {#if back.error !== null}<ErrorText error={t('brokeOff', { reason: back.error })} />{/if}
  {#snippet footer()}
    {#if back.isRunning}
      <Button data-testid="back-stop" disabled={back.phase === 'undoing'} onclick={() => back.stop()}>
        {t('stop')}
      </Button>
    {:else if back.phase === 'choose'}
      <Button onclick={close}>{t('cancel')}</Button>
      <Button variant="primary" type="submit" form="back" data-testid="back-look">{t('preview')}</Button>
    {:else if back.phase === 'review'}
      <Button onclick={() => (back.phase = 'choose')}>{t('anotherTime')}</Button>
      <Button
        variant="primary"
        disabled={back.found.length + columns.length === 0}
        data-testid="back-run"
        onclick={() => void back.run()}
      >
        {t('confirmRestore')}
      </Button>
    {:else}
      {#if canUndo && restored + columns.length > 0}
        <Button data-testid="back-undo" onclick={() => void back.undo()}>
          {t('undo')}
        </Button>
      {/if}
      <Button variant="primary" data-testid="back-close" onclick={close}>{t('close')}</Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 5fr);
    gap: var(--space-3);
    align-items: baseline;
    padding: var(--space-1) 0;
  }
  [data-testid='back-preview'] ul {
    margin: var(--space-3) 0 var(--space-1);
    border-top: 1px solid var(--line);
  }
  [data-testid='back-preview'] li {
    border-bottom: 1px solid var(--line);
  }
  .many li {
    display: block;
    padding: 0;
  }
  .many {
    display: grid;
    gap: var(--space-1);
  }
  .many button {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--space-3);
    width: 100%;
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--text);
    text-align: left;
    cursor: pointer;
  }
  .many button:hover {
    background: var(--surface-hover);
  }
  .more {
    padding: var(--space-1) 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-size: var(--size-s);
    cursor: pointer;
  }
  .name {
    overflow-wrap: anywhere;
  }
  .note {
    overflow-wrap: anywhere;
  }
</style>
