<script lang="ts">
  /** Starts a folder's mirror, shows its state, takes the answer to its question, and stops it. */
  import type { MirrorAnswer } from '../../../main/contract/index.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { messageOf } from '../../client/client.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import DiskFolderField from '../../context/DiskFolderField.svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { notify } from '../../ui/notices.ts';
  import { t } from './messages.ts';
  import { errorText, examplesText, questionText } from './mirror-text.ts';
  import MirrorLine from './MirrorLine.svelte';
  import { Mirrors } from './mirrors.svelte.ts';

  /** The first pass goes on in the member, and the dialog shows its progress. */
  const START_WAIT_MS = 300;
  const PROBLEMS_SHOWN = 10;

  const app = getApp();
  const bucket = app.overlays.mirrorBucket;
  const folder = visible(bucket);
  const mirrors = new Mirrors(app);
  const mirror = $derived(mirrors.of(bucket));
  let dir = $state('');
  let busy = $state<'start' | 'stop' | MirrorAnswer | null>(null);
  let error = $state<string | null>(null);

  async function run(action: NonNullable<typeof busy>, call: () => Promise<unknown>): Promise<void> {
    if (busy !== null) return;
    [busy, error] = [action, null];
    await call().catch((thrown: unknown) => (error = messageOf(thrown)));
    await mirrors.refresh();
    busy = null;
  }

  function start(event: SubmitEvent): void {
    event.preventDefault();
    void run('start', () => app.client.startMirror({ bucket, dir: dir.trim(), waitMs: START_WAIT_MS }));
  }

  function answer(given: MirrorAnswer): void {
    void run(given, () => app.client.answerMirror({ bucket, answer: given }));
  }

  async function stop(): Promise<void> {
    await app.client.stopMirror({ bucket });
    app.overlays.close();
    notify('success', t('stopped', { folder }));
  }
</script>

{#if mirrors.all !== undefined}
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
        <DiskFolderField label={t('diskFolder')} bind:value={dir} {error} />
        {#if !app.isReader}
          <p class="quiet">{t('joinHint', { folder })}</p>
        {/if}
      </form>
    {:else}
      {@const { question, problems, problemCount, conflicts } = mirror}
      <div class="rows">
        <MirrorLine {mirror} />
        {#if question !== undefined}
          {@const { title, hint } = questionText(mirror, question)}
          <p><strong>{title}</strong> {hint}</p>
          {#if question.files > 0}<p class="quiet">{examplesText(question)}</p>{/if}
          <div class="answers">
            <Button variant="primary" busy={busy === 'restore'} onclick={() => answer('restore')}>
              {t(question.files > 0 ? 'restore' : 'resume')}
            </Button>
            {#if question.files > 0 && !app.isReader}
              <Button variant="danger" busy={busy === 'delete'} onclick={() => answer('delete')}>{t('delete')}</Button>
            {/if}
          </div>
        {/if}
        {#if mirror.error !== undefined}<p class="error">{errorText(mirror.error)}</p>{/if}
        {#if conflicts > 0}<p>{t('conflicts', { count: conflicts })}</p>{/if}
        {#if problemCount > 0}
          <ul aria-label={t('problems')}>
            {#each problems.slice(0, PROBLEMS_SHOWN) as problem, index (index)}
              <li><strong>{visible(problem.name || bucket)}</strong><br />{errorText(problem)}</li>
            {/each}
            {#if problemCount > PROBLEMS_SHOWN}<li>{t('more', { count: problemCount - PROBLEMS_SHOWN })}</li>{/if}
          </ul>
        {/if}
        <p class="quiet">{t('stopHint')}</p>
        {#if error !== null}<p class="error" role="alert">{error}</p>{/if}
      </div>
    {/if}
    {#snippet footer()}
      {#if mirror === undefined}
        <Button onclick={() => app.overlays.close()}>{t('cancel')}</Button>
        <Button variant="primary" type="submit" form="mirror-start" busy={busy === 'start'}>{t('start')}</Button>
      {:else}
        <Button busy={busy === 'stop'} onclick={() => void run('stop', stop)}>{t('stop')}</Button>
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
  .answers {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
  .error {
    color: var(--danger);
  }
</style>
