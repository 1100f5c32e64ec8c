<script lang="ts">
  /** Starts a folder's mirror, shows its state, takes the answer to its question, and stops it. */
  import type { MirrorAnswer } from '../../../main/contract/index.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import DiskFolderField from '../../context/DiskFolderField.svelte';
  import ExpiryNotice from '../../status/expiry/ExpiryNotice.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import { t } from './messages.ts';
  import { mirrorErrorText, examplesText, questionText } from './mirror-text.ts';
  import MirrorLine from './MirrorLine.svelte';
  import { liveMirrors } from './mirrors.ts';
  import WaitingFiles from './WaitingFiles.svelte';

  /** The first pass goes on in the member, and the dialog shows its progress. */
  const START_WAIT_MS = 300;
  const PROBLEMS_SHOWN = 10;

  const app = getApp();
  const bucket = app.overlays.mirrorBucket;
  const folder = $derived(visibleFolder(bucket));
  const mirrors = liveMirrors(app);
  const mirror = $derived(mirrors.value?.find((one) => one.bucket === bucket));
  let dir = $state('');
  const change = action((_button: 'start' | 'stop' | MirrorAnswer, call: () => Promise<unknown>) =>
    call().finally(mirrors.refresh),
  );
  const busy = $derived(change.running?.[0]);

  function start(event: SubmitEvent): void {
    event.preventDefault();
    void change.run('start', () =>
      app.client.startMirror({ bucket, dir: dir.trim(), waitMs: START_WAIT_MS, keepDates: true }),
    );
  }

  function answer(given: MirrorAnswer): void {
    void change.run(given, () => app.client.answerMirror({ bucket, answer: given }));
  }

  function openTrash(): void {
    app.overlays.close();
    app.router.go({ screen: 'trash', bucket });
  }

  async function stop(): Promise<void> {
    await app.client.stopMirror({ bucket });
    app.overlays.close();
    notify('success', t('stopped', { folder }));
  }
</script>

{#if mirrors.value !== null || mirrors.error !== null}
  <Dialog
    open
    title={t('title', { folder })}
    testid="mirror-dialog"
    step={mirror === undefined ? 'start' : mirror.question === undefined ? 'state' : 'question'}
    onClose={() => app.overlays.close()}
  >
    {#if mirror === undefined}
      <form id="mirror-start" class="rows" onsubmit={start}>
        <p>{t(app.isReader ? 'introReader' : 'intro')}</p>
        <DiskFolderField label={t('diskFolder')} bind:value={dir} error={change.error} />
        {#if !app.isReader}
          <p class="quiet">{t('joinHint', { folder })}</p>
        {/if}
        <ExpiryNotice {bucket} use="mirror" />
      </form>
    {:else}
      {const { question, conflicts } = $derived(mirror)}
      {const waiting = $derived(mirror.problems.filter(({ releasable }) => releasable))}
      {const problems = $derived(mirror.problems.filter(({ releasable }) => !releasable).slice(0, PROBLEMS_SHOWN))}
      {const more = $derived(mirror.problemCount - waiting.length - problems.length)}
      <div class="rows">
        <MirrorLine {mirror} />
        <ExpiryNotice {bucket} use="mirror" />
        {#if question !== undefined}
          {const { title, hint } = $derived(questionText(mirror, question))}
          <p><strong>{title}</strong> {hint}</p>
          {#if question.files > 0}<p class="quiet">{examplesText(question)}</p>{/if}
          <div class="answers button-row">
            {#if question.reason === 'folder-deleted'}
              <Button onclick={openTrash}>{t('openTrash')}</Button>
            {:else if question.reason === 'new-files'}
              <Button busy={busy === 'keep'} onclick={() => answer('keep')}>{t('keep')}</Button>
              {#if !app.isReader}
                <Button busy={busy === 'share'} onclick={() => answer('share')}>{t('share')}</Button>
              {/if}
            {:else}
              <Button variant="primary" busy={busy === 'restore'} onclick={() => answer('restore')}>
                {t(question.files > 0 ? 'restore' : 'resume')}
              </Button>
              {#if question.files > 0 && question.reason !== 'reset' && !app.isReader}
                <Button variant="danger" busy={busy === 'delete'} onclick={() => answer('delete')}>
                  {t('delete')}
                </Button>
              {/if}
            {/if}
          </div>
        {/if}
        {#if mirror.error !== undefined}<p class="error">{mirrorErrorText(mirror.error)}</p>{/if}
        {#if conflicts > 0}<p>{t('conflicts', { count: conflicts })}</p>{/if}
        {#if waiting.length > 0}<WaitingFiles {bucket} files={waiting} />{/if}
        {#if problems.length + more > 0}
          <ul aria-label={t('problems')}>
            {#each problems as problem, index (index)}
              <li><strong>{visible(problem.name) || folder}</strong><br />{mirrorErrorText(problem)}</li>
            {/each}
            {#if more > 0}<li>{t('more', { count: more })}</li>{/if}
          </ul>
        {/if}
        <p class="quiet">{t('stopHint')}</p>
        <ErrorText error={change.error} />
      </div>
    {/if}
    {#snippet footer()}
      {#if mirror === undefined}
        <Button onclick={() => app.overlays.close()}>{t('cancel')}</Button>
        <Button variant="primary" type="submit" form="mirror-start" busy={busy === 'start'}>{t('start')}</Button>
      {:else}
        <Button busy={busy === 'stop'} onclick={() => void change.run('stop', stop)}>{t('stop')}</Button>
        <Button onclick={() => app.overlays.close()}>{t('done')}</Button>
      {/if}
    {/snippet}
  </Dialog>
{/if}

<style>
  .rows,
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    overflow-wrap: anywhere;
  }
  ul,
  .quiet {
    font-size: var(--size-s);
  }
  .quiet {
    color: var(--text-muted);
  }
  .error {
    color: var(--danger);
  }
</style>
