/** The state of the dialog that adds or edits a column. Each kind's options survive a detour to another kind. */
import type { AutoValue, ChoiceRename, ColumnSpec, DeclaredKind, Reminder } from '../../../../main/contract/index.ts';
import { fittingValue } from '../../../../main/shared/columns/auto-values.ts';
import { choiceColour, hasChoices, ownerOfName, withCurrentChoices } from '../../../../main/shared/columns/choices.ts';
import { holdsSeveral, mayBeMultiple, mayBeNumeric } from '../../../../main/shared/fields/column-types.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { rowFieldValue, type TableRow } from '../../../../main/shared/table/rows.ts';
import { localCurrency } from '../../../ui/format/local-currency.ts';
import { distinctChoices, currencyIn, filledRows, freeField } from './column-values.ts';
import { t } from './messages.ts';

/** A column with more distinct values is not a list of choices, so its values are not proposed. */
export const CHOICES_PROPOSED_MAX = 200;

export interface DraftChoice {
  readonly id: number;
  readonly name: string;
  /** The name and the colour that the column has for this choice. A new choice has neither. */
  readonly was?: string;
  readonly colour?: number | undefined;
}

interface Table {
  readonly bucket: string;
  readonly rows: readonly TableRow[];
  /** The heading of the name column. */
  readonly nameTitle: string;
}

export class ColumnDraft {
  readonly #table: Table;
  readonly #others: readonly ColumnSpec[];
  readonly #before: ColumnSpec | undefined;

  label = $state('');
  kind = $state<DeclaredKind>('text');
  /** `null` shows numbers as they are stored, or as their currency has them. */
  decimals = $state<number | null>(null);
  currency = $state('');
  folder = $state('');
  formula = $state('');
  reminder = $state.raw<Reminder | undefined>();
  default = $state.raw<AutoValue | undefined>();
  onDone = $state.raw<ColumnSpec['onDone']>();
  typedChoice = $state('');
  /** `undefined` until the column has choices of its own. */
  #choices = $state.raw<readonly DraftChoice[] | undefined>();
  /** The user's setting for each kind. */
  #multiple = $state.raw<Partial<Record<DeclaredKind, boolean>>>({});

  readonly field = $derived.by(
    () => this.#before?.field ?? freeField(this.label.trim(), this.#table.rows, this.#others),
  );
  /** The column's stored values, without the empty ones. */
  readonly values = $derived.by((): readonly unknown[] => {
    const field = this.#before?.field;
    return field === undefined ? [] : filledRows(this.#table.rows, field).map((row) => rowFieldValue(row, field));
  });
  /** The choices that the stored values suggest. The ids of a link column suggest none. */
  readonly valueChoices = $derived.by(() =>
    this.#before?.kind === 'link' ? [] : distinctChoices(this.values, this.kind === 'choices'),
  );
  readonly hasDecimals = $derived(mayBeNumeric(this.kind));
  /** The column without its label, so that typing a label does not check all values again. */
  readonly options = $derived.by(() => this.#options());

  /** @param columns All columns of the table, including deleted ones. */
  constructor(table: Table, columns: readonly ColumnSpec[], before?: ColumnSpec) {
    [this.#table, this.#before] = [table, before];
    this.#others = columns.filter(({ field }) => field !== before?.field);
    const { label = '', kind = 'text', decimals = null, folder = table.bucket, formula = '' } = before ?? {};
    [this.label, this.kind, this.decimals, this.folder, this.formula] = [label, kind, decimals, folder, formula];
    ({ reminder: this.reminder, default: this.default, onDone: this.onDone } = before ?? {});
    this.#choices = before?.choices?.map((name, id) => ({
      id,
      name,
      ...(hasChoices(before) && { was: name, colour: choiceColour(before, name) }),
    }));
    this.currency = before?.currency ?? this.#likelyCurrency();
  }

  get choices(): readonly DraftChoice[] {
    if (this.#choices !== undefined) return this.#choices;
    return this.valueChoices.length > CHOICES_PROPOSED_MAX ? [] : this.valueChoices.map((name, id) => ({ id, name }));
  }

  set choices(choices: readonly DraftChoice[]) {
    this.#choices = choices;
  }

  /** A column that becomes a file column takes several files, so that a second photo does not replace the first. */
  get multiple(): boolean {
    const before = this.#before;
    const isNewFileColumn = this.kind === 'file' && before?.kind !== 'file';
    return this.#multiple[this.kind] ?? (isNewFileColumn || (before !== undefined && holdsSeveral(before)));
  }

  set multiple(multiple: boolean) {
    this.#multiple = { ...this.#multiple, [this.kind]: multiple };
  }

  get renames(): readonly ChoiceRename[] {
    return (hasChoices(this) ? this.choices : []).flatMap((choice) =>
      choice.was === undefined || choice.was === nameOf(choice) ? [] : { from: choice.was, to: nameOf(choice) },
    );
  }

  /** The number of rows that hold a renamed choice. */
  get renamedRows(): number {
    const names = new Set<unknown>(this.renames.map(({ from }) => from));
    const spec = this.#before ?? this;
    return this.values.filter((value) => [withCurrentChoices(spec, value)].flat().some((one) => names.has(one))).length;
  }

  /** The options by which the stored values are judged, since these still have the names from before the renames. */
  get storedOptions(): Omit<ColumnSpec, 'field' | 'label'> {
    const { options } = this;
    if (options.choices === undefined) return options;
    const choices = [...options.choices, ...this.renames.map(({ from }) => from)];
    return { ...options, choices, formerChoices: this.#before?.formerChoices ?? [] };
  }

  /** The first choice that cannot be saved. `id` is absent for the typed one. */
  get choiceError(): { readonly id?: number; readonly text: string } | undefined {
    if (!hasChoices(this)) return undefined;
    const { choices } = this;
    for (const choice of choices.filter((one) => one.name !== one.was)) {
      const { id, was } = choice;
      const name = nameOf(choice);
      if (name === '') return { id, text: t('choiceMissing') };
      if (choices.some((other) => other !== choice && nameOf(other) === name))
        return { id, text: t('choiceTaken', { name: visible(name) }) };
      const text = this.#reuseError(name, was);
      if (text !== undefined) return { id, text };
    }
    const typed = this.typedChoice.trim();
    const text = choices.some((choice) => nameOf(choice) === typed) ? undefined : this.#reuseError(typed, undefined);
    return text === undefined ? undefined : { text };
  }

  get spec(): ColumnSpec {
    const spec = { field: this.field, label: this.label.trim(), ...this.options };
    const formerChoices = this.renames.map(({ from, to }) => ({ name: from, choice: to }));
    // A link's default names a row of the folder that it was set for.
    const applies =
      this.default === this.#before?.default ? spec.folder === this.#before?.folder : spec.kind !== 'link';
    const value = applies && fittingValue({ ...spec, formerChoices }, this.default);
    return { ...spec, ...(value && { default: value }), ...(spec.reminder && this.onDone && { onDone: this.onDone }) };
  }

  /** The reason why the label cannot be saved, or `null`. Formulas and spreadsheets find a column by its label. */
  get labelError(): string | null {
    const label = this.label.trim();
    if (label === '') return t('labelMissing');
    if (label === this.#before?.label) return null;
    const labels = [
      this.#table.nameTitle,
      ...this.#others.flatMap((other) => (other.deleted === true ? [] : other.label)),
    ];
    const taken = labels.find((other) => other.toLowerCase() === label.toLowerCase());
    return taken === undefined ? null : t('labelTaken', { column: visible(taken) });
  }

  /** A name stays with its choice, also if that is renamed or being removed. */
  #reuseError(name: string, was: string | undefined): string | undefined {
    const owner = ownerOfName(this.#before ?? {}, name);
    if (owner === undefined || owner === was) return undefined;
    const choice = this.renames.find(({ from }) => from === owner)?.to ?? owner;
    if (choice !== name) return t('choiceReserved', { name: visible(name), choice: visible(choice) });
    return was === undefined ? undefined : t('choiceTaken', { name: visible(name) });
  }

  #options(): Omit<ColumnSpec, 'field' | 'label'> {
    const { kind, decimals, reminder } = this;
    const typed = this.typedChoice.trim();
    return {
      kind,
      ...(this.hasDecimals && decimals !== null && { decimals }),
      ...(kind === 'money' && { currency: this.currency }),
      ...(hasChoices(this) && {
        choices: [...new Set([...this.choices.map(nameOf), ...(typed === '' ? [] : [typed])])],
      }),
      ...(mayBeMultiple(kind) && this.multiple && { multiple: true }),
      ...(kind === 'link' && { folder: this.folder }),
      ...(kind === 'formula' && { formula: this.formula }),
      ...(kind === 'date' && reminder !== undefined && { reminder }),
    };
  }

  #likelyCurrency(): string {
    const ofOtherColumn = this.#others.find(({ currency }) => currency !== undefined)?.currency;
    return currencyIn(this.values) ?? ofOtherColumn ?? localCurrency();
  }
}

/** A name that was not edited keeps its spaces. */
function nameOf({ name, was }: DraftChoice): string {
  return name === was ? name : name.trim();
}
