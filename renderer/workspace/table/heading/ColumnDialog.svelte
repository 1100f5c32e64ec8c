<script lang="ts">
  /** The dialog that adds, edits or renames a column. A conversion of its values is a bulk edit of its own. */
  import { TriangleAlert } from '@lucide/svelte';
  import { tick, untrack } from 'svelte';
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { liveQuery, type LiveQuery } from '../../../client/live-query.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import AbsentColumns from './AbsentColumns.svelte';
  import { getColumnCommands } from './column-commands.svelte.ts';
  import { ColumnDraft } from './column-draft.svelte.ts';
  import { misfitsIn, type Conversion } from './column-values.ts';
  import ColumnOptions from './ColumnOptions.svelte';
  import KindChoice from './KindChoice.svelte';
  import { loadKeyFinder } from '../cells/pasted-links.ts';
  import { withIds } from './link-targets.ts';
  import { t } from './messages.ts';

  interface Props {
    /** The column to edit. Without it, the dialog adds one. */
    before?: ColumnSpec;
    /** The visible column to the left of a new one. */
    after?: string | undefined;
    /** Shows only the label. */
    isRenaming?: boolean;
    onClose: () => void;
  }
  let { before, after, isRenaming = false, onClose }: Props = $props();

  const LABEL_CHARS_MAX = 200;
  const id = $props.id();
  const app = getApp();
  const commands = getColumnCommands();
  const { table, specs } = commands;
  const draft = untrack(() => new ColumnDraft(table, specs, before));
  const columns = $derived([...specs.filter(({ field }) => field !== draft.field), draft.spec]);
  const title = $derived(
    before === undefined ? t('add') : t(isRenaming ? 'renameTitle' : 'editTitle', { column: visible(before.label) }),
  );
  let isSubmitted = $state(false);
  const saving = action(save);
  let isConverting = $state(true);
  let form = $state<HTMLFormElement>();

  const linkedFolder = $derived(draft.kind === 'link' && draft.values.length > 0 ? draft.folder : undefined);
  let finder = $state.raw<LiveQuery<(title: string) => string | undefined>>();
  $effect(() => {
    const folder = linkedFolder;
    finder = folder === undefined ? undefined : liveQuery(app, () => loadKeyFinder(app.client, folder));
  });
  /** `undefined` while the linked folder is read. After a failure, it finds no record. */
  const keyOf = $derived(finder?.value ?? (finder?.error ? () => undefined : undefined));
  const isChecking = $derived(
    before !== undefined && !isRenaming && (table.loading || (linkedFolder !== undefined && keyOf === undefined)),
  );

  const misfits = $derived.by(() => {
    if (before === undefined || isRenaming || isChecking) return { count: 0, conversions: [] };
    const { field, label, kind } = before;
    return misfitsIn(
      table.rows,
      { field, label, ...draft.storedOptions },
      {
        ...(keyOf !== undefined && { keyOf }),
        ...(kind === 'link' && { titleOf: (record: string) => table.links.get(record)?.key }),
      },
    );
  });

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    isSubmitted = true;
    if (draft.labelError !== null) return form?.querySelector('input')?.focus();
    if (draft.choiceError !== undefined) {
      await tick();
      return form?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
    }
    await saving.run(isRenaming && before !== undefined ? { ...before, label: draft.spec.label } : draft.spec);
  }

  async function save(spec: ColumnSpec): Promise<void> {
    // Props must not be read after the dialog has closed.
    const given = { before, after, onClose };
    let conversions: readonly Conversion[] = isConverting ? misfits.conversions : [];
    if (spec.folder !== undefined) conversions = await withIds(app.client, spec.folder, conversions);
    const { renames } = draft;
    let isSaved: boolean;
    if (given.before === undefined) isSaved = await commands.add(spec, given.after);
    else if (renames.length === 0) isSaved = await commands.edit(given.before, spec);
    else isSaved = await commands.renameChoices(app, given.before, spec, renames);
    if (!isSaved) return;
    // The rename has rewritten the values to convert.
    if (renames.length > 0 && conversions.length > 0) {
      await table.reload();
      ({ conversions } = misfitsIn(table.rows, spec));
    }
    if (conversions.length === 0) return given.onClose();
    const changes = conversions.map(({ row, value }) => ({
      seen: row,
      column: spec.field,
      written: JSON.stringify(value),
    }));
    commands.open({
      name: 'values',
      title: t('convertTitle', { column: visible(spec.label) }),
      plan: { changes, leftOut: 0, fault: null },
    });
  }
</script>

<ConfirmDialog
  {title}
  testid="column-dialog"
  label={t(before === undefined ? 'addColumn' : 'save')}
  confirmTestid="column-save"
  form={id}
  busy={saving.isBusy}
  returnsFocus={false}
  {onClose}
>
  <form {id} bind:this={form} onsubmit={submit}>
    <Field
      label={t('label')}
      bind:value={draft.label}
      maxlength={LABEL_CHARS_MAX}
      error={isSubmitted && !saving.isBusy ? draft.labelError : null}
      hint={
        before === undefined || before.field === draft.label
          ? undefined
          : t('fieldName', { field: visible(before.field) })
      }
      onfocus={({ currentTarget }) => currentTarget.select()}
      data-testid="column-label"
    />
    {#if !isRenaming}
      <KindChoice bind:kind={draft.kind} />
      <ColumnOptions
        {draft}
        {columns}
        sample={commands.selection.row ?? table.shown[0]}
        bucket={table.bucket}
        showsErrors={isSubmitted}
      />
    {/if}
    <div class="values stack-s" role="status" data-testid="column-misfits">
      {#if isChecking}
        <p class="inline-s">{t('stillLoading')}</p>
      {:else if misfits.count > 0}
        <p class="inline-s"><TriangleAlert size={14} aria-hidden="true" />{t('misfits', { count: misfits.count })}</p>
        {#if misfits.conversions.length > 0}
          <label class="inline-s">
            <input type="checkbox" bind:checked={isConverting} data-testid="column-convert" />
            {t('convert', { count: misfits.conversions.length })}
          </label>
        {/if}
      {:else if draft.kind === 'formula' && draft.values.length > 0 && !isRenaming}
        <p class="inline-s">
          <TriangleAlert size={14} aria-hidden="true" />{t('valuesCovered', { count: draft.values.length })}
        </p>
      {/if}
    </div>
    <ErrorText error={saving.error ?? finder?.error} />
  </form>
  {#if before === undefined && commands.absent.length > 0}
    <section aria-labelledby="{id}-absent">
      <h3 class="form-label" id="{id}-absent">{t('restoreTitle')}</h3>
      <AbsentColumns onRestored={onClose} />
    </section>
  {/if}
</ConfirmDialog>

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: var(--space-4);
  }
  .values {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
    font-size: var(--size-s);
  }
  .values:not(:has(p)) {
    position: absolute;
    padding: 0;
  }
  .values :global(svg) {
    flex: none;
    color: var(--warn);
  }
  input {
    flex: none;
  }
  section {
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }
</style>
