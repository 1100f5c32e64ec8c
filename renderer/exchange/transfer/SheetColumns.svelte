<script lang="ts">
  /** Shows the detected sheet, separator, heading row, key column and column kinds, and lets the user override them. */
  import { visible } from '../../../main/shared/visible.ts';
  import type { SheetColumnPreview } from '../../../main/contract/index.ts';
  import type { SheetWarning } from '../../../main/contract/exchange/sheet-report.ts';
  import { LINK_OPTION, type SheetImport } from './sheet-import.svelte.ts';
  import { kindLabel, STORED_KINDS } from '../../../main/shared/fields/column-types.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    sheet: SheetImport;
    /** The folders that a column can link to. */
    folders: readonly string[];
    rowText: (warning: SheetWarning) => string;
  }
  let { sheet, folders, rowText }: Props = $props();

  const KINDS = STORED_KINDS.filter((name) => name !== 'link');
  const SEPARATORS = { ',': 'comma', ';': 'semicolon', '\t': 'tab', '|': 'verticalBar', ' ': 'space' } as const;
  const linkable = $derived([
    ...new Set([...folders, sheet.folder, ...sheet.columns.map(({ spec }) => spec?.folder ?? '')].filter(Boolean)),
  ]);

  function optionOf({ kind, spec }: SheetColumnPreview): string {
    return spec?.kind === 'link' ? LINK_OPTION + (spec.folder ?? '') : (spec?.kind ?? kind);
  }

  let hasRevealed = false;

  /** Scrolls to the first warning only, so that the list stays in place while the user chooses kinds. */
  function revealFirst(warning: HTMLElement): void {
    // The values that will be replaced must stay in view.
    if (!hasRevealed && sheet.preview?.replaced === undefined) warning.scrollIntoView({ block: 'nearest' });
    hasRevealed = true;
  }
</script>

<div class="key source">
  {#if sheet.sheets.length > 1}
    <label class="key">
      {t('sheet')}<select
        bind:value={() => sheet.sheet, (name) => void sheet.chooseSheet(name)}
        data-testid="sheet-name"
      >
        {#each sheet.sheets as name, at (at)}<option value={name}>{visible(name)}</option>{/each}
      </select>
    </label>
  {/if}
  {#if sheet.separator !== ''}
    <label class="key">
      {t('separator')}<select
        bind:value={() => sheet.separator, (separator) => void sheet.chooseSeparator(separator)}
        data-testid="sheet-separator"
      >
        {#each Object.entries(SEPARATORS) as [value, name] (name)}<option {value}>{t(name)}</option>{/each}
        {#if !(sheet.separator in SEPARATORS)}<option value={sheet.separator}>{visible(sheet.separator)}</option>{/if}
      </select>
    </label>
  {/if}
  <div class="key">
    <label class="key">
      <input
        type="checkbox"
        checked={sheet.hasHeadings}
        onchange={({ currentTarget }) => void sheet.setHeadings(currentTarget.checked)}
        data-testid="sheet-headings"
      />
      {t('headings')}
    </label>
    {#if sheet.hasHeadings}
      <label class="key">
        {t('headingRow')}<input
          type="number"
          min="1"
          required
          value={sheet.headerRow}
          onchange={({ currentTarget }) =>
            currentTarget.reportValidity() && void sheet.chooseHeaderRow(currentTarget.valueAsNumber)
          }
          data-testid="sheet-header-row"
        />
      </label>
    {/if}
  </div>
</div>
<label class="key">
  {t('keyColumn')}<select
    bind:value={
      () => sheet.key,
      (key) => {
        sheet.key = key;
        void sheet.checkAgain();
      }
    }
    data-testid="sheet-key"
  >
    <option value="">{t('keyFirstCell')}</option>
    {#each sheet.columns as { name } (name)}<option value={name}>{visible(name)}</option>{/each}
  </select>
</label>
<ul class={{ lower: sheet.charsets.length > 0 }} aria-label={t('columns')} data-testid="sheet-columns">
  {#each sheet.columns as column (column.name)}
    {const { name, spec, isEitherDate, examples } = $derived(column)}
    <li class="inline">
      <div class="column">
        <span class="title truncate">{visible(name)}</span>
        <span class="examples truncate fine-print">{examples.map(visible).join(' · ')}</span>
        {#if isEitherDate}<span class="ask">{t('dayOrderUnknown')}</span>{/if}
        {#each sheet.preview?.warnings.filter((warning) => warning.column === name) ?? [] as warning, at (at)}
          <span class="ask" {@attach revealFirst}>{rowText(warning)}</span>
        {/each}
      </div>
      {#if spec?.deleted === true || spec?.kind === 'formula'}
        <span class="skipped small-print">{t(spec.deleted === true ? 'deletedColumn' : 'formulaColumn')}</span>
      {:else}
        <select
          aria-label={t('columnKind', { name: visible(name) })}
          data-testid="sheet-kind"
          data-column={name}
          bind:value={() => sheet.choices.get(name) ?? optionOf(column), (word) => void sheet.choose(name, word)}
        >
          {#each KINDS as option (option)}
            {const currency = $derived(option === 'money' && spec?.kind === 'money' ? spec.currency : undefined)}
            <option value={option}>
              {currency === undefined ? kindLabel(option) : t('moneyIn', { kind: kindLabel(option), currency })}
            </option>
            {#if option === 'date'}
              <option value="day-first">{t('dayFirst')}</option>
              <option value="month-first">{t('monthFirst')}</option>
            {/if}
          {/each}
          {#each linkable as folder (folder)}
            <option value={LINK_OPTION + folder}>{t('linkTo', { folder: visibleFolder(folder) })}</option>
          {/each}
        </select>
      {/if}
    </li>
  {/each}
</ul>

<style>
  .key {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  .source {
    column-gap: var(--space-4);
  }
  ul {
    /* Keeps the dialog's buttons visible. */
    max-height: clamp(8rem, 76vh - 28rem, 18rem);
    overflow-y: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
  }
  .lower {
    max-height: clamp(8rem, 76vh - 32rem, 18rem);
  }
  li {
    padding: var(--space-2) var(--space-3);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .column {
    display: grid;
    flex: 1;
    min-width: 0;
  }
  .title {
    font-weight: var(--weight-medium);
  }
  .examples {
    min-height: 1.125rem;
  }
  .skipped {
    max-width: 50%;
    text-align: end;
  }
  .ask {
    color: var(--warn);
    overflow-wrap: anywhere;
    font-size: var(--size-xs);
  }
  select,
  [type='number'] {
    flex: none;
    max-width: min(13rem, 55vw);
    height: var(--control-height);
    padding: 0 var(--space-2);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  [type='number'] {
    width: 4.5rem;
  }
  .key select {
    max-width: 100%;
  }
</style>
