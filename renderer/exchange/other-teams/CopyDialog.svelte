<script lang="ts">
  /** Copies or moves items to another team: the choice, a preview, the progress and the result. */
  import { onDestroy, untrack } from 'svelte';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import type { Expiry, StartedTeamCopy, TeamCopy } from '../../../main/contract/index.ts';
  import { displayMessageOf } from '../../client/client.ts';
  import { folderTitle } from '../../client/folder-names.ts';
  import { validateName } from '../../client/key-name.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { movableTitleOf, type Movable } from '../../context/movable.ts';
  import RuleBanner from '../../status/expiry/RuleBanner.svelte';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ChoiceCard from '../../ui/controls/ChoiceCard.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import CopyReport from './CopyReport.svelte';
  import { followJob } from '../../client/follow-job.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import SelectField from '../../ui/controls/SelectField.svelte';
  import { notifyWhenCopyEnds, isRunning } from './copies.ts';
  import { targetTitle } from './copy-text.ts';
  import { t } from './messages.ts';
  import { teamDisplayName } from './teams.svelte.ts';

  let { items: given }: { items: readonly Movable[] } = $props();
  const app = getApp();
  const { client } = app;
  const items = untrack(() => given);
  const [first = { bucket: '', key: '', isFolder: false }] = items;
  /** Set if the team was chosen as the destination of a move. */
  const moveTo = untrack(() => app.moves.dialog?.team);
  const targets = untrack(() => app.copyTargets);

  const ways = app.isReader ? (['copy'] as const) : (['copy', 'move'] as const);

  let team = $state(moveTo ?? targets[0]?.id ?? '');
  let toTitle = $state(folderTitle(first.bucket));
  let move = $state(moveTo !== undefined);
  /** Has no default, because one answer leaves the items readable here, and the other loses their history. */
  let erase = $state<boolean>();
  let isEraseMissing = $state(false);
  let eraseChoices = $state<HTMLElement>();
  let copy = $state.raw<TeamCopy | null>(null);
  let rule = $state.raw<Expiry>();
  let isTargetPlain = $state(false);
  let isBusy = $state(false);
  let error = $state<string | null>(null);
  let isOpen = true;
  const bucketError = $derived(validateName('bucket', toTitle));
  const step = $derived(copy === null ? 'choice' : isRunning(copy) ? 'running' : copy.state);

  /** A preview is discarded with the dialog. A running copy goes on, and reports its end in a toast. */
  function leave(last: TeamCopy | null): void {
    if (last?.state === 'reading' || last?.state === 'preview')
      client.stopTeamCopy({ id: last.id }).catch(() => undefined);
    else if (last !== null && isRunning(last)) notifyWhenCopyEnds(app, last);
  }
  let latest: TeamCopy | null = null;
  onDestroy(() => {
    isOpen = false;
    leave(latest);
  });

  async function run(start: () => Promise<StartedTeamCopy>): Promise<void> {
    [isBusy, error] = [true, null];
    try {
      const started = await start().finally(() => (isBusy = false));
      if (!isOpen) return leave(started);
      copy = latest = started;
      rule = started.expiryWarnings?.[0];
      isTargetPlain = started.encryptionWarning !== undefined;
      if (!isRunning(started)) return;
      await followJob<'copy'>(app, started.id, ({ details }) => {
        if (isOpen && latest?.id === details.id) copy = latest = details;
      });
    } catch (thrown) {
      if (copy !== null || latest === null) error = displayMessageOf(thrown);
    }
  }

  function preview(event: SubmitEvent): void {
    event.preventDefault();
    isEraseMissing = move && erase === undefined;
    if (isEraseMissing) eraseChoices?.querySelector('input')?.focus();
    if (bucketError !== null || isEraseMissing || isBusy) return;
    const keysOf = (areFolders: boolean): string[] =>
      items.filter(({ isFolder }) => isFolder === areFolders).map(({ key }) => key);
    const selected = { bucket: first.bucket, keys: keysOf(false), folders: keysOf(true) };
    void run(() =>
      client.startTeamCopy({
        team,
        ...selected,
        toTitle,
        move,
        ...(move && erase !== undefined && { erase }),
        dryRun: true,
      }),
    );
  }

  function back(): void {
    leave(copy);
    [copy, latest, error] = [null, null, null];
  }
</script>

<Dialog
  open
  title={
    items.length > 1
      ? t('copyManyTitle', { count: items.length })
      : t('copyTitle', { name: visibleTitle(movableTitleOf(first)) })
  }
  testid="team-copy-dialog"
  {step}
  onClose={() => app.moves.cancel()}
>
  {#if copy === null}
    <form class="stack" id="team-copy" onsubmit={preview}>
      <SelectField label={t('toTeam')} bind:value={team} data-testid="team-copy-team">
        {#each targets as target (target.id)}<option value={target.id}>{teamDisplayName(target)}</option>{/each}
      </SelectField>
      <Field label={t('toFolder')} bind:value={toTitle} error={bucketError} data-testid="team-copy-folder" />
      <fieldset class="stack">
        <legend class="visually-hidden">{t('how')}</legend>
        {#each ways as way (way)}
          <ChoiceCard
            name="way"
            value={way}
            checked={move === (way === 'move')}
            words={t(way)}
            detail={t(`${way}Detail`)}
            testid="team-copy-{way}"
            onChoose={() => (move = way === 'move')}
          />
        {/each}
      </fieldset>
      {#if move}
        <fieldset class="stack" bind:this={eraseChoices}>
          <legend class="form-label">{t('eraseQuestion', { team: app.teamTitle })}</legend>
          <ErrorText
            error={isEraseMissing && erase === undefined ? t('eraseMissing') : null}
            small
            testid="team-copy-unanswered"
          />
          {#each ['erase', 'keep'] as const as choice (choice)}
            <ChoiceCard
              name="erase"
              value={choice}
              checked={erase === (choice === 'erase')}
              words={t(choice)}
              detail={t(`${choice}Detail`)}
              testid="team-copy-{choice}"
              onChoose={() => (erase = choice === 'erase')}
            />
          {/each}
        </fieldset>
      {/if}
    </form>
  {:else}
    <CopyReport {copy} />
    {#if rule !== undefined}<RuleBanner {rule} />{/if}
    {#if isTargetPlain}
      <Banner tone="warn" testid="team-copy-plain">
        {t('plainTarget', { team: targetTitle(copy, app.otherTeams) })}
      </Banner>
    {/if}
  {/if}
  <ErrorText {error} small />
  {#snippet footer()}
    {#if copy === null}
      <Button onclick={() => app.moves.cancel()}>{t('cancel')}</Button>
      <Button variant="primary" type="submit" form="team-copy" busy={isBusy} data-testid="team-copy-next">
        {t('next')}
      </Button>
    {:else if copy.state === 'reading' || copy.state === 'preview'}
      {const { id } = $derived(copy)}
      <Button onclick={back}>{t('back')}</Button>
      {#if copy.state === 'preview'}
        <Button
          variant="primary"
          busy={isBusy}
          data-testid="team-copy-run"
          onclick={() => void run(() => client.runTeamCopy({ id }))}
        >
          {move ? t('move') : t('copy')}
        </Button>
      {/if}
    {:else}
      {const { id, state, written, removed } = $derived(copy)}
      {#if state === 'copying' || state === 'removing'}
        <Button busy={isBusy} onclick={() => void run(() => client.stopTeamCopy({ id }))}>{t('stop')}</Button>
      {:else if state !== 'undoing' && state !== 'undone' && written + removed > 0}
        <Button busy={isBusy} data-testid="team-copy-undo" onclick={() => void run(() => client.undoTeamCopy({ id }))}>
          {t('undo')}
        </Button>
      {/if}
      <Button variant="primary" data-testid="team-copy-close" onclick={() => app.moves.cancel()}>{t('close')}</Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  fieldset {
    gap: var(--space-2);
  }
  .form-label {
    margin-bottom: var(--space-2);
    overflow-wrap: anywhere;
  }
</style>
