<script lang="ts">
  /** A file of records, or what was set aside on this device: looked through first, then imported, with numbers all the way. */
  import { FileInput } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Progress from '../../ui/Progress.svelte';
  import { sizeWords } from '../../ui/size.ts';
  import { isSpreadsheet } from '../files/kinds.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { FileImport, type ImportStage } from './file-import.svelte.ts';
  import { changesOf, linesWords } from '../../client/transfer-messages.ts';
  import ReportFigures from './ReportFigures.svelte';
  import TroubleCard from './TroubleCard.svelte';

  const app = getApp();
  const file = new FileImport(app.client);
  const setAside = untrack(() => app.overlays.setAside);
  if (setAside !== null) void file.check(setAside);
  let input = $state<HTMLInputElement>();
  const changes = $derived(file.report === null ? 0 : changesOf(file.report));

  const TITLES: Readonly<Record<ImportStage, string>> = {
    choose: 'Import records',
    checking: 'Looking through the file',
    preview: 'Import this file?',
    importing: 'Importing',
    done: 'Imported',
    stopped: 'Stopped',
    failed: 'Not imported',
  };
  const OWN_TITLES: Readonly<Partial<Record<ImportStage, string>>> = {
    checking: 'Looking through the records',
    preview: 'Bring these records back?',
    importing: 'Bringing them back',
    done: 'They are back',
  };
  const ownTitle = $derived(setAside === null ? undefined : OWN_TITLES[file.stage]);
  const title = $derived(
    ownTitle ??
      (file.stage === 'failed' && changes > 0 && file.report?.dryRun === false
        ? 'Not wholly imported'
        : TITLES[file.stage]),
  );
  const OWN_TEXTS: Readonly<Partial<Record<ImportStage, string>>> = {
    preview: 'Nothing is written yet. What the team has changed since stays as it is.',
  };
  const TEXTS: Readonly<Partial<Record<ImportStage, string>>> =
    setAside !== null
      ? OWN_TEXTS
      : {
          choose:
            'A spreadsheet (CSV, Excel), or an export of Ringleaf. It is looked through before anything is written.',
          checking: 'Nothing is written yet.',
          preview: 'Nothing is written yet.',
          done: 'Importing the same file again changes nothing.',
        };

  onDestroy(() => file.stop());
  $effect(() => (file.isRunning ? app.overlays.hold() : undefined));
  $effect(() => (file.stage === 'choose' ? app.overlays.giveWay() : undefined));

  function take({ currentTarget }: Event & { readonly currentTarget: HTMLInputElement }): void {
    const chosen = currentTarget.files?.[0];
    if (chosen !== undefined && isSpreadsheet(chosen.name)) app.overlays.showSheet('', chosen);
    else if (chosen !== undefined) void file.check(chosen);
    // The same file may be chosen again.
    currentTarget.value = '';
  }

  /** While it runs, closing stops it first, and says what came of it. */
  function close(): void {
    if (file.isRunning) file.stop();
    else app.overlays.close();
  }
</script>

{#snippet other()}
  {#if setAside === null}<Button data-testid="import-other" onclick={() => input?.click()}>Another file…</Button>{/if}
{/snippet}

<Dialog
  open
  {title}
  {...TEXTS[file.stage] === undefined ? {} : { description: TEXTS[file.stage] }}
  step={file.stage}
  testid="import-dialog"
  onClose={close}
>
  <input
    bind:this={input}
    type="file"
    accept=".csv,.tsv,.xlsx,.jsonl,.ndjson,.json,application/x-ndjson"
    tabindex="-1"
    aria-hidden="true"
    data-testid="import-file"
    onchange={take}
  />
  {#if file.stage !== 'choose'}
    <p class="file" data-testid="import-name">
      <FileInput size={16} aria-hidden="true" /><span class="name">
        {visible(file.name)}
      </span>{#if setAside === null}<span class="size">{sizeWords(file.bytes)}</span>{/if}
    </p>
  {/if}
  {#if file.isRunning}
    <div class="progress">
      {#if setAside === null}<Progress label={TITLES[file.stage]} done={file.sent} of={file.bytes} />{/if}
      <!-- Not announced at each step: the bar above says it to whoever asks. -->
      <p data-testid="import-progress">
        {linesWords(file.report?.lines ?? 0)}{#if setAside === null}, {sizeWords(file.sent)} of {sizeWords(
            file.bytes,
          )}{/if}{#if file.stage === 'importing'}&nbsp;· {(file.report?.written ?? 0).toLocaleString()} written{/if}
      </p>
    </div>
  {:else if file.trouble !== null}
    <TroubleCard trouble={file.trouble} testid="import-trouble" />
  {/if}
  {#if file.report !== null && !file.isRunning && (file.stage !== 'failed' || changes > 0)}
    <ReportFigures id="import-figures" report={file.report} stopped={file.stage === 'stopped'} />
  {/if}
  {#if file.stage === 'preview' && (file.bringsBack || (file.report?.superseded ?? 0) > 0)}
    <label class="back">
      <input
        type="checkbox"
        checked={file.bringsBack}
        data-testid="import-back"
        onchange={({ currentTarget }) => void file.bringBack(currentTarget.checked)}
      />
      Bring back what was changed or deleted since. What is there now stays in the history.
    </label>
  {/if}
  {#if file.stage === 'preview' && changes === 0}
    <p data-testid="import-nothing">There is nothing in it to write.</p>
  {/if}
  {#snippet footer()}
    {#if file.isRunning}
      <Button data-testid="import-stop" onclick={() => file.stop()}>Stop</Button>
    {:else if file.stage === 'choose'}
      <Button onclick={close}>Cancel</Button>
      <Button variant="primary" data-testid="import-choose" onclick={() => input?.click()}>Choose a file…</Button>
    {:else if file.stage === 'preview' && changes > 0}
      {@render other()}
      <Button
        variant="primary"
        aria-describedby="import-figures"
        data-testid="import-now"
        onclick={() => void file.importNow()}
      >
        Import
      </Button>
    {:else if file.stage === 'failed' || file.stage === 'stopped'}
      {@render other()}
      <Button data-testid="import-again" onclick={() => void file.checkAgain()}>Check it again</Button>
      <Button variant="primary" aria-describedby="import-figures" data-testid="import-close" onclick={close}>
        Close
      </Button>
    {:else}
      {@render other()}
      <Button variant="primary" aria-describedby="import-figures" data-testid="import-close" onclick={close}>
        Close
      </Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  input[type='file'] {
    display: none;
  }
  .back {
    display: flex;
    gap: var(--space-2);
    align-items: baseline;
  }
  .file {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  .file :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  .name {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .size,
  .progress p {
    color: var(--text-muted);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  .progress {
    display: grid;
    gap: var(--space-2);
  }
</style>
