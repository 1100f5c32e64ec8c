<script lang="ts">
  /** Home's section "Changes", which lists recent events seen by this device. */
  import { Download } from '@lucide/svelte';
  import type { ComponentProps } from 'svelte';
  import { daysOf, buildActivityLines, TOPICS, toJsonLines, type Names } from './activity-lines.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import SearchField from '../../ui/controls/SearchField.svelte';
  import { saveFile } from '../../ui/platform/save-file.ts';
  import type { ActivityScreen } from './activity.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import { isForScreen } from '../../context/shortcuts.ts';
  import { writerParts, writerText } from '../../client/writer.ts';
  import { fileWriteError } from '../../client/transfer-text.ts';
  import ActivityLine from './ActivityLine.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
  import { t } from './messages.ts';

  interface Props extends Pick<ComponentProps<typeof ActivityLine>, 'changes'> {
    screen: ActivityScreen;
    titleOf: NonNullable<Names['titleOf']>;
  }
  let { screen, titleOf, changes }: Props = $props();

  const app = getApp();

  const names = $derived({
    nameOf: (member: string) => app.nameOf(member),
    writerOf: (member: string) => writerText(app.writerOf(member)),
    personOf: (member: string) => writerParts(app.writerOf(member)).who,
    titleOf,
    self: app.status?.memberId ?? '',
  });
  const lines = $derived(buildActivityLines(screen.shown, names, screen.topics, screen.query));
  const days = $derived(daysOf(lines, app.clock.nowMs));
  let field = $state<HTMLInputElement>();

  function onkeydown(event: KeyboardEvent): void {
    if (shortcutKey(event) !== 'f' || !isForScreen(app, event)) return;
    event.preventDefault();
    field?.focus();
    field?.select();
  }

  function onfieldkey(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    if (screen.query === '') field?.blur();
    else screen.find('');
  }

  /** Exports all entries, ignoring the filters. */
  async function download(): Promise<void> {
    const saved = await saveFile(
      'ringleaf-activity.jsonl',
      new Blob([toJsonLines(screen.entries ?? [])], { type: 'application/x-ndjson' }),
    );
    if (saved.outcome !== 'failed') return;
    const { title, text } = fileWriteError(saved.path);
    notify('error', `${title}. ${text}`);
  }

  $effect(() =>
    app.actions.offer([
      {
        id: 'activity-export',
        label: t('exportAction'),
        detail: t('changes'),
        can: () => (screen.entries?.length ?? 0) > 0,
        run: () => void download(),
      },
    ]),
  );
</script>

<svelte:window {onkeydown} />

<div class="stack one-column" data-testid="activity">
  <header>
    <h2>{t('changes')}</h2>
    <Button
      variant="ghost"
      disabled={(screen.entries?.length ?? 0) === 0}
      title={t('exportHint')}
      data-testid="activity-export"
      onclick={download}
    >
      <Download aria-hidden="true" />{t('export')}
    </Button>
  </header>
  {#if screen.entries?.length !== 0}
    <div class="tools" role="search" aria-label={t('filterLabel')}>
      <div class="field">
        <SearchField
          label={t('filterField')}
          bind:field
          bind:value={() => screen.query, (query) => screen.find(query)}
          onkeydown={onfieldkey}
          placeholder={t('filter')}
          data-testid="activity-search"
        >
          <Kbd keys={['f']} />
        </SearchField>
      </div>
      <div class="topics" role="group" aria-label={t('showOnly')}>
        {#each TOPICS as topic (topic)}
          <button
            type="button"
            aria-pressed={screen.topics.has(topic)}
            data-testid="activity-topic"
            data-topic={topic}
            onclick={() => screen.toggle(topic)}
          >
            {t('topic', { topic })}
          </button>
        {/each}
      </div>
    </div>
  {/if}
  {#if screen.updates.error !== null && screen.entries !== null && app.connection === 'open'}
    <Banner tone="warn" testid="activity-stale">
      {t('activityStale', { error: screen.updates.error })}
      {#snippet actions()}<Button onclick={() => void screen.updates.refresh()}>{t('refresh')}</Button>{/snippet}
    </Banner>
  {/if}
  <div class="stack one-column">
    {#if screen.entries === null}
      <Unanswered
        waiting={t('activityLoading')}
        title={t('activityUnknown')}
        trouble={screen.updates.error}
        onRetry={() => void screen.updates.refresh()}
        testid="activity-retry"
      />
    {:else if lines.length === 0 && screen.isFiltered}
      <p data-testid="empty-state">{t('noMatches')}</p>
      <div><Button data-testid="activity-show-all" onclick={() => screen.showAll()}>{t('showAll')}</Button></div>
    {:else if lines.length === 0}
      <p data-testid="empty-state">{t('noActivity')}</p>
    {:else}
      {#each days as { day, lines: ofDay } (day)}
        <section aria-label={day}>
          <h3>{day}</h3>
          <ul>
            {#each ofDay as line (line.id)}<ActivityLine {line} {changes} />{/each}
          </ul>
        </section>
      {/each}
    {/if}
  </div>
  {#if screen.entries !== null}<p class="small-print">{t('activityScope')}</p>{/if}
</div>

<style>
  header,
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
  }
  .field {
    width: 16rem;
  }
  .topics {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
  }
  .topics button {
    height: 1.75rem;
    padding: 0 var(--space-3);
    border: 1px solid transparent;
    border-radius: var(--radius-round);
    background: none;
    color: var(--text-muted);
    font-size: var(--size-s);
    cursor: pointer;
  }
  .topics button:hover {
    background: var(--surface-hover);
  }
  .topics button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--surface-selected);
    color: var(--text);
    font-weight: var(--weight-medium);
  }
  h2 {
    flex: 1;
    font-size: var(--size-l);
  }
  h3 {
    padding-block: var(--space-2);
    color: var(--text-faint);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
  }
</style>
