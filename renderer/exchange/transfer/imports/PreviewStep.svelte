<script lang="ts">
  /** Shows the upload, and then what the import would write into the chosen folder. */
  import { CODE_PAGES } from '../../../../main/shared/code-pages.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ChoiceCard from '../../../ui/controls/ChoiceCard.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import Progress from '../../../ui/feedback/Progress.svelte';
  import SelectField from '../../../ui/controls/SelectField.svelte';
  import { formatSize } from '../../../ui/format/size.ts';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import ExpiryNotice from '../../../status/expiry/ExpiryNotice.svelte';
  import ErrorCard from '../ErrorCard.svelte';
  import Contents from './Contents.svelte';
  import type { ImportDraft } from './draft.svelte.ts';
  import LeftOut from './LeftOut.svelte';
  import { t } from './messages.ts';
  import { destinationText } from './run-text.ts';
  import SourceLine from './SourceLine.svelte';
  import { folderName } from '../../../client/folder-names.ts';

  interface Props {
    draft: ImportDraft;
    onImport: () => Promise<void>;
    onChooseAgain: () => void;
  }
  let { draft, onImport, onChooseAgain }: Props = $props();
  const app = getApp();
  const { preview, reading, sent, size, error } = $derived(draft);
  const step = $derived.by(() => {
    if (preview !== null) return 'confirm';
    return error === null ? 'lookingThrough' : 'notImported';
  });
  const isIdle = $derived(draft.isCurrent && preview?.written === 0);
  const hasConflicts = $derived(preview?.failures.some(({ code }) => code === 'KEY_EXISTS') === true);
  const exists = $derived(app.buckets?.map(folderName).includes(draft.name.normalize('NFC')) === true);
  const close = (): void => app.overlays.close();

  $effect(() => (step === 'lookingThrough' ? app.overlays.hold() : app.overlays.allowFileDrop()));

  function choose(into: ImportDraft['into']): void {
    draft.into = into;
    void draft.retarget();
  }

  function chooseCodePage(page: number): void {
    draft.codePage = page;
    void draft.retarget();
  }

  function chooseRestoreSuperseded(isOn: boolean): void {
    draft.restoresSuperseded = isOn;
    void draft.retarget();
  }

  function chooseOverwrite(isOn: boolean): void {
    draft.overwrites = isOn;
    void draft.retarget();
  }
</script>

{#snippet progress()}
  {const total = $derived(sent === null ? reading?.total : size)}
  <div class="progress">
    {#if total}<Progress label={t('lookingThrough')} done={sent?.bytes ?? reading?.done ?? 0} of={total} />{/if}
    <!-- Not a live region: screen readers can read the progress on demand. -->
    <p data-testid="import-progress">
      {sent === null
        ? t('read', { count: reading?.done ?? 0 })
        : t('sent', { count: sent.files, size: formatSize(sent.bytes) })}
      {#if !total}<Spinner />{/if}
    </p>
  </div>
{/snippet}

<Dialog open title={t(step)} description={t('nothingWrittenYet')} {step} testid="import-dialog" onClose={close}>
  <SourceLine items={draft.items} app={preview?.app} />
  {#if error !== null}<ErrorCard trouble={{ title: t('failed'), text: error }} testid="import-trouble" />{/if}
  {#if preview !== null}
    <form id="import-form" onsubmit={(event) => (event.preventDefault(), void onImport())}>
      {#if draft.inOpenFolder !== null}
        <div class="targets" role="radiogroup" aria-label={t('target')}>
          <ChoiceCard
            name="import-into"
            value="new"
            checked={draft.into === 'new'}
            words={t('ownFolder')}
            detail={t('ownFolderDetail')}
            testid="import-into-new"
            onChoose={() => choose('new')}
          />
          <ChoiceCard
            name="import-into"
            value="open"
            checked={draft.into === 'open'}
            words={t('openFolder')}
            detail={destinationText(draft.inOpenFolder)}
            testid="import-into-open"
            onChoose={() => choose('open')}
          />
        </div>
      {/if}
      {#if draft.into === 'new'}
        <Field
          label={t(exists ? 'existingFolder' : 'newFolder')}
          bind:value={draft.name}
          error={draft.nameError}
          data-testid="import-folder-name"
          onchange={() => void draft.retarget()}
        />
      {/if}
      {#if preview.legacyNames !== undefined}
        {const { codePage, examples } = $derived(preview.legacyNames)}
        <SelectField
          label={t('nameLanguage')}
          bind:value={() => draft.codePage ?? codePage, chooseCodePage}
          aria-describedby="import-names"
        >
          {#each CODE_PAGES as page (page)}<option value={page}>{t('codePage', { page: `cp${page}` })}</option>{/each}
        </SelectField>
        <p id="import-names" class="small-print">{t('nameExamples', { names: visible(examples.join(', ')) })}</p>
      {/if}
    </form>
    {#each new Set([preview.bucket, ...preview.tables, ...(preview.otherBuckets ?? [])]) as bucket (bucket)}
      <ExpiryNotice {bucket} />
    {/each}
    <div id="import-figures" role="status" aria-busy={!draft.isCurrent} data-testid="import-preview">
      <Contents of={preview} />
      {#if reading === null}
        {#if preview.changed > 0}
          <p class="replaces" data-testid="import-changed">{t('willReplace', { count: preview.changed })}</p>
        {/if}
        {#if preview.written === 0 && !hasConflicts}
          <p data-testid="import-nothing">{t(preview.unchanged > 0 ? 'allThere' : 'empty')}</p>
        {:else if preview.unchanged > 0}
          <p data-testid="import-unchanged">{t('thereAlready', { count: preview.unchanged })}</p>
        {/if}
        {#if preview.superseded}
          <p data-testid="import-superseded">{t('editedSince', { count: preview.superseded })}</p>
        {/if}
      {/if}
    </div>
    {#if preview.superseded || preview.bringBack}
      <label class="choice">
        <input
          type="checkbox"
          bind:checked={() => draft.restoresSuperseded, chooseRestoreSuperseded}
          data-testid="import-restore-superseded"
        />
        {t('restoreSuperseded')}
      </label>
    {/if}
    {#if reading !== null}{@render progress()}{/if}
    <LeftOut of={preview} />
    {#if hasConflicts || preview.onConflict === 'overwrite'}
      <label class="choice">
        <input type="checkbox" bind:checked={() => draft.overwrites, chooseOverwrite} data-testid="import-overwrite" />
        {t('overwrite')}
      </label>
    {/if}
  {:else if error === null}
    {@render progress()}
  {/if}
  {#snippet footer()}
    {#if step !== 'lookingThrough'}
      <Button data-testid="import-other" onclick={onChooseAgain}>{t('chooseAgain')}</Button>
    {/if}
    {#if step === 'confirm' && !isIdle}
      <Button
        variant="primary"
        type="submit"
        form="import-form"
        aria-describedby="import-figures"
        disabled={draft.nameError !== null}
        data-testid="import-now"
      >
        {t('import')}
      </Button>
    {:else}
      <Button data-testid="import-close" onclick={close}>{t(step === 'lookingThrough' ? 'cancel' : 'close')}</Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  form,
  #import-figures {
    display: grid;
    gap: var(--space-3);
  }
  .targets {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(12rem, 100%), 1fr));
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
  .choice {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }
  .replaces {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--warn-soft);
  }
  .progress {
    display: grid;
    gap: var(--space-2);
  }
  .progress p {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    color: var(--text-muted);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
</style>
