<script lang="ts">
  /** Dialog for restoring a folder or some of its records to a time: preview, progress and undo. */
  import { onDestroy, untrack } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Field from '../../ui/Field.svelte';
  import Progress from '../../ui/Progress.svelte';
  import { formatTimestampInline, formatTimestamp, formatFullTimestamp } from '../../client/timestamps.ts';
  import { parsePastTime } from './parse-time.ts';
  import { compareNames } from '../../ui/name-order.ts';
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import { writerShort } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { FolderRestore, type RestorePhase } from './restore.svelte.ts';
  import { notComparedText } from '../../client/offline-text.ts';
  import type { Restore } from '../../context/restores.svelte.ts';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';

  interface Props {
    bucket: string;
    /** `null` for the whole folder. */
    keys: readonly string[] | null;
    /** A finished restore or import to offer for undo. */
    gone?: Restore;
  }
  let { bucket, keys, gone }: Props = $props();

  const app = getApp();
  const back = untrack(() => (gone instanceof FolderRestore ? gone : new FolderRestore(app.client, bucket, keys)));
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
    keys === null ? visible(bucket) : keys.length === 1 ? visible(keys[0] ?? '') : t('records', { count: keys.length }),
  );
  const TITLES: Readonly<Record<RestorePhase, string>> = {
    choose: t('titleChoose'),
    looking: t('titleLooking'),
    review: t('titleReview'),
    running: t('titleRunning'),
    done: untrack(() => gone?.file ?? null) === null ? t('titleDone') : t('titleImported'),
    undoing: t('titleUndoing'),
    undone: t('titleUndone'),
  };
  /** Shows how the typed text is interpreted, including the implied time of day. */
  const hint = $derived.by(() => {
    const at = parsePastTime(back.time, app.clock.nowMs);
    return typeof at === 'number' ? formatFullTimestamp(at) : t('timeHint');
  });
  const beside = $derived(notComparedText(back.away, (member) => app.nameOf(member)));
  let most = $state(SHOWN_STEP);
  const shown = $derived([...back.found].sort((a, b) => compareNames(a.key, b.key)).slice(0, most));
  const counts = $derived(
    (['earlier', 'back', 'deleted'] as const)
      .map((becomes) => ({ becomes, number: back.found.filter((one) => one.becomes === becomes).length }))
      .filter(({ number }) => number > 0)
      .map(({ becomes, number }) => t(COUNTS[becomes], { count: number })),
  );
  const NAMES_MAX = 20;

  function named(all: readonly string[]): string {
    const names = all.slice(0, NAMES_MAX).map(visible).join(', ');
    return all.length > NAMES_MAX ? t('namesAndMore', { names, count: all.length - NAMES_MAX }) : names;
  }

  const summary = $derived.by(() => {
    const [time, count] = [wordsAt(back.at), back.found.length];
    if (count === 0) return t.rich('nothingDifferent', { time });
    if (counts.length === 1) return t.rich('wouldChange', { time, count });
    return t.rich('wouldChangeInDetail', { time, count, detail: counts.join(', ') });
  });

  untrack(() => void (back.phase === 'choose' && back.suggest()));
  $effect(() => void (back.phase === 'review' && untrack(() => back.describe(shown))));
  onDestroy(() => back.stop());
  $effect(() => (back.isRunning ? app.overlays.hold() : undefined));

  function close(): void {
    if (back.isRunning) back.stop();
    else app.overlays.close();
  }

  function wordsAt(ms: number, say = formatTimestamp): string {
    return say(new Date(ms).toISOString(), app.clock.nowMs);
  }

  function showMore(): void {
    most += 8 * SHOWN_STEP;
    void back.describe(shown);
  }

  function run(): void {
    app.restores.add(back);
    void back.run();
  }

  function look(event: SubmitEvent): void {
    event.preventDefault();
    void back.preview();
  }
</script>

<Dialog open title={TITLES[back.phase]} step={back.phase} testid="back-dialog" onClose={close}>
  {#if back.phase === 'choose'}
    <form id="back" onsubmit={look}>
      <p>{t('restoreIntro', { what })}</p>
      <Field
        label={t('time')}
        bind:value={back.time}
        error={back.timeError}
        {hint}
        data-testid="back-time"
        onfocus={({ currentTarget }) => currentTarget.select()}
      />
      <div class="ago">
        {#each AGO as [words, ms] (words)}<Button onclick={() => void back.preview(Date.now() - ms)}>
            {words}
          </Button>{/each}
      </div>
      {#if back.bulkEdits.length > 0}
        <ul class="many" aria-label={t('bulkEdits')}>
          {#each back.bulkEdits as { by, count: number, firstMs, beforeMs } (`${by} ${firstMs}`)}
            <li>
              <button type="button" data-testid="back-many" onclick={() => void back.preview(beforeMs)}>
                <span>{t('beforeBulkEdit', { name: writerShort(app.writerOf(by)), count: number })}</span><span
                  class="note"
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
      <p role="status">{t('scanned', { count: back.done })}</p>
    {:else}
      <Progress
        label={TITLES[back.phase]}
        done={back.done}
        of={back.phase === 'looking'
          ? (keys?.length ?? 0)
          : back.phase === 'running'
            ? back.found.length
            : back.written}
      />
      <p>{t('records', { count: back.done })}</p>
    {/if}
  {:else if back.phase === 'review'}
    <div data-testid="back-preview">
      <p>
        <Message parts={summary} />
      </p>
      <ul>
        {#each shown as { key, becomes } (key)}<li>
            <span class="name">{visible(key)}</span><span class="note" data-testid="back-becomes">
              {visibleText(back.descriptions.get(key) ?? BECOMES[becomes])}
            </span>
          </li>{/each}
      </ul>
      {#if back.found.length > shown.length}<button
          type="button"
          class="more"
          data-testid="back-more"
          onclick={showMore}
        >
          {t('andMore', { count: back.found.length - shown.length })}
        </button>{/if}
    </div>
  {:else if back.phase === 'done'}
    <p role="status" data-testid="back-done">
      {back.file === null
        ? t('restoredRecords', {
            count: back.written,
            folder: visible(bucket),
            time: wordsAt(back.at, formatTimestampInline),
          })
        : t('importedRecords', { count: back.written, folder: visible(bucket), file: visible(back.file) })}
    </p>
    {#if back.written > 0}<p class="note">
        {t('undoNote', { count: back.written })}
      </p>{/if}
    {#if back.undone > 0}<p>{t('undoneRecords', { count: back.undone })}</p>{/if}
    {#if back.unfinished > 0}<p data-testid="back-unfinished">
        {t('endedEarly', { count: back.unfinished })}
      </p>{/if}
    {#if back.skipped.length > 0}<p data-testid="back-passed">
        {t('changedSincePreview', { names: named(back.skipped) })}
      </p>{/if}
  {:else}
    <p role="status" data-testid="back-done">{t('undoneRecords', { count: back.undone })}</p>
  {/if}
  {#if back.left.length > 0 && (back.phase === 'done' || back.phase === 'undone')}
    <p data-testid="back-left">{t('changedSinceRestore', { names: named(back.left) })}</p>
  {/if}
  {#if back.unknown.length > 0 && (back.phase === 'review' || back.phase === 'done')}
    <p class="note" data-testid="back-unknown">
      {t('unknownThen', { names: named(back.unknown) })}
    </p>
  {/if}
  {#if beside !== '' && back.phase === 'review'}<p class="note" data-testid="back-beside">{beside}</p>{/if}
  {#if back.error !== null}<p class="fault" role="alert">{t('brokeOff', { reason: back.error })}</p>{/if}
  {#snippet footer()}
    {#if back.isRunning}
      <Button data-testid="back-stop" onclick={() => back.stop()}>{t('stop')}</Button>
    {:else if back.phase === 'choose'}
      <Button onclick={close}>{t('cancel')}</Button>
      <Button variant="primary" type="submit" form="back" data-testid="back-look">{t('preview')}</Button>
    {:else if back.phase === 'review'}
      <Button onclick={() => (back.phase = 'choose')}>{t('anotherTime')}</Button>
      <Button variant="primary" disabled={back.found.length === 0} data-testid="back-run" onclick={run}>
        {t('goBack')}
      </Button>
    {:else}
      {#if back.phase === 'done' && back.written > 0}<Button data-testid="back-undo" onclick={() => void back.undo()}>
          {t('undo')}
        </Button>{/if}
      <Button variant="primary" data-testid="back-close" onclick={close}>{t('close')}</Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--space-3);
  }
  .ago {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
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
    color: var(--text-muted);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  .fault {
    color: var(--danger);
  }
</style>
