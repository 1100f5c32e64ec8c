/** Binds the names in a folder's formulas to its columns and to functions, and finds errors that need no record. */
import type { KeyName } from '../../contract/data/records.ts';
import { columnsNamed, fieldNamed } from '../meaning/columns.ts';
import { titleOfRow } from '../meaning/rows.ts';
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { formerNames } from '../columns/choices.ts';
import { titleColumn } from '../columns/roles.ts';
import { holdsSeveral } from '../fields/column-types.ts';
import { renamedText, type ComparedText } from './compared-texts.ts';
import type { CompiledFormula, Evaluation, Folder, FormulaSources, LinkedRecord } from './evaluation.ts';
import { FormulaError } from './formula-error.ts';
import type { Span } from '../span.ts';
import { functionName, functionNamed, signatureOf } from './functions/all.ts';
import type { Evaluate } from './functions/definition.ts';
import { AGGREGATES } from './functions/numbers.ts';
import { CHAIN_MAX, TABLE_STEPS_MAX } from './limits.ts';
import { t } from './messages.ts';
import { OPERATORS, type Operator } from './operators.ts';
import { parseFormula, type Expression, type RollupExpression } from './parse.ts';
import {
  type FormulaRecord,
  isTitleName,
  MissingField,
  readDeclared,
  readUndeclared,
  storedValue,
} from './references.ts';
import { errorInRow, type Rollup } from './rollups.ts';
import { tablesIn } from './table-names.ts';
import { tokenize, type Token } from './tokens.ts';
import { inRange, isBlankValue, NO_DATE, toNumber, toText, type Value } from './values.ts';

type Compiled = Evaluate<Evaluation>;
type Reader = (record: FormulaRecord, evaluation: Evaluation) => ReturnType<Compiled>;

type RowFinder = (evaluation: Evaluation) => KeyName | undefined;

/**
 * The field under which a query's `where` is compiled. Programs filter by parts and ranges of keys, so this formula
 * reads a row as its key, except in `=` and `<>`.
 */
export const WHERE = '\0where';

const ORDERINGS: readonly Operator[] = ['<', '<=', '>', '>='];

/** The findings of compiling one formula. */
interface Findings {
  readonly label: string;
  readonly readsKeys: boolean;
  /** The first error in the formula's text. */
  error: FormulaError | undefined;
  /** The formula columns that it names. */
  readonly uses: { readonly column: ColumnSpec; readonly span: Span }[];
}

export class FolderFormulas implements Folder {
  readonly #columns: readonly ColumnSpec[];
  readonly #found = new Map<string, ColumnSpec | undefined>();
  readonly #readers = new Map<string, Reader>();
  readonly #bound = new Map<ColumnSpec, Findings & Pick<CompiledFormula, 'evaluate' | 'steps'>>();
  readonly #formulas = new Map<string, CompiledFormula>();
  readonly #texts = new WeakMap<ComparedText, string>();
  readonly #bucket: string;
  #rollupCount: number | undefined;

  constructor(columns: readonly ColumnSpec[], bucket: string) {
    this.#bucket = bucket;
    this.#columns = columns;
  }

  /** Compiles a column on first use. Returns `undefined` if it is not a formula column. */
  formula(field: string): CompiledFormula | undefined {
    const known = this.#formulas.get(field);
    if (known !== undefined) return known;
    const column = this.#column(field);
    if (column?.kind !== 'formula' || column.field !== field) return undefined;
    const { evaluate, steps, error = this.#cycleOf(column) } = this.#bind(column);
    const formula = {
      label: column.label,
      columns: this.#columns,
      steps,
      evaluate: error === undefined ? evaluate : () => error,
    };
    this.#formulas.set(field, formula);
    return formula;
  }

  read(name: string, record: FormulaRecord, evaluation: Evaluation): ReturnType<Compiled> {
    return this.#reader(name)(record, evaluation);
  }

  follow(name: string, record: FormulaRecord, { sources }: Evaluation): LinkedRecord | FormulaError | null {
    const column = this.#column(name);
    if (column?.kind !== 'link' || column.deleted === true) return linkError(name, column);
    const id = storedValue(record, column.field) ?? '';
    if (id === '') return null;
    if (typeof id !== 'string') return linkError(name, column);
    const linked = sources.linked(id);
    if (linked === null) return new FormulaError('deleted-record', () => t('deletedRecord', { name: column.label }));
    return linked ?? new FormulaError('unavailable-record', () => t('unavailableRecord', { name: column.label }));
  }

  titleOf({ key, values }: FormulaRecord): string {
    return titleOfRow(key, this.#columns, values);
  }

  titleName(record: FormulaRecord): string | undefined {
    const isNameFree = this.#column('Name') === undefined && meansTitle('Name', record);
    return isNameFree ? 'Name' : titleColumn(this.#columns)?.field;
  }

  rowNamed(name: string, record: FormulaRecord, evaluation: Evaluation): KeyName | undefined {
    const column = this.#column(name);
    if (column === undefined) return meansTitle(name, record) ? { bucket: this.#bucket, key: record.key } : undefined;
    const linked = column.kind === 'link' ? this.follow(name, record, evaluation) : null;
    return linked === null || linked instanceof FormulaError ? undefined : linked;
  }

  currentText(compared: ComparedText, { person }: FormulaSources): string {
    const column = this.#column(compared.path.at(-1) ?? '');
    if (column?.kind === 'person' && (!compared.isSought || holdsSeveral(column)))
      return person?.(compared.text) ?? compared.text;
    if (column?.formerChoices === undefined) return compared.text;
    const text = this.#texts.get(compared) ?? renamedText(compared, column, formerNames(column)) ?? compared.text;
    this.#texts.set(compared, text);
    return text;
  }

  linkField(name: string): string | FormulaError {
    const column = this.#column(name);
    return column?.kind === 'link' && column.deleted !== true ? column.field : linkError(name, column);
  }

  #column(name: string): ColumnSpec | undefined {
    if (!this.#found.has(name)) this.#found.set(name, columnsNamed(name, this.#columns)[0]);
    return this.#found.get(name);
  }

  #reader(name: string): Reader {
    const reader = this.#readers.get(name) ?? this.#newReader(name);
    this.#readers.set(name, reader);
    return reader;
  }

  #newReader(name: string): Reader {
    const column = this.#column(name);
    if (column === undefined)
      return (record) => (meansTitle(name, record) ? this.titleOf(record) : readUndeclared(record, name));
    if (column.deleted === true) return () => deletedColumn(column);
    if (column.kind === 'formula')
      return (record, evaluation) => {
        const formula = this.formula(column.field);
        const value = formula === undefined ? null : evaluation.run(formula, record);
        // The span of an error, and a missing field, belong to the other formula.
        const isForeign = value instanceof FormulaError && (value.span !== undefined || value instanceof MissingField);
        return isForeign ? new FormulaError(value.code, value.message) : value;
      };
    if (column.kind === 'person') return (record, { sources }) => readDeclared(record, column, sources.person);
    if (column.kind !== 'link') return (record) => readDeclared(record, column);
    return (record, evaluation) => {
      const linked = this.follow(name, record, evaluation);
      return linked === null || linked instanceof FormulaError
        ? linked
        : evaluation.folderOf(linked.bucket).titleOf(linked);
    };
  }

  #bind(column: ColumnSpec): Findings & Pick<CompiledFormula, 'evaluate' | 'steps'> {
    const known = this.#bound.get(column);
    if (known !== undefined) return known;
    const { formula = '' } = column;
    const findings: Findings = { label: column.label, readsKeys: column.field === WHERE, error: undefined, uses: [] };
    const parsed = parseFormula(formula);
    const isInvalid = parsed instanceof FormulaError;
    // A column whose formula is not written yet is empty.
    if (isInvalid && (parsed.code !== 'syntax' || tokenize(formula).length > 0)) findings.error = parsed;
    const evaluate = isInvalid ? () => null : this.#compile(parsed.root, findings);
    const bound = { ...findings, evaluate, steps: isInvalid ? 1 : parsed.size };
    this.#bound.set(column, bound);
    return bound;
  }

  /** Searches breadth-first for the shortest path from a column back to itself. */
  #cycleOf(start: ColumnSpec): FormulaError | undefined {
    const seen = new Set<ColumnSpec>();
    const queue = this.#bind(start).uses.map(({ column, span }) => ({ column, span, labels: [start.label] }));
    for (const { column, span, labels } of queue) {
      if (seen.has(column) || labels.length > CHAIN_MAX) continue;
      seen.add(column);
      const path = [...labels, column.label];
      if (column === start) return new FormulaError('cycle', () => t('cycle', { path: path.join(' → ') }), span);
      for (const next of this.#bind(column).uses) queue.push({ column: next.column, span, labels: path });
    }
    return undefined;
  }

  /** @param isOptional A missing field is empty instead of an error, as within `ISBLANK`. */
  #compile(expression: Expression, findings: Findings, isOptional = false): Compiled {
    const read =
      this.#compileRowEquality(expression, findings, isOptional) ??
      this.#compileValue(expression, findings, isOptional);
    const findRow = findings.readsKeys ? this.#rowFinder(expression) : undefined;
    if (findRow === undefined) return read;
    return (evaluation) => {
      const value = read(evaluation);
      const row = findRow(evaluation);
      if (row === undefined || value instanceof FormulaError) return value;
      evaluation.hasReadKey ||= !isOptional && value !== row.key;
      return row.key;
    };
  }

  /** Returns `undefined` if the expression never stands for a row. */
  #rowFinder(expression: Expression): RowFinder | undefined {
    if (expression.kind === 'call' && functionName(expression.name.text) === 'TITLE')
      return ({ record }) => ({ bucket: this.#bucket, key: record.key });
    if (expression.kind !== 'column') return undefined;
    const { name, linked } = expression;
    if (this.#column(name.text)?.kind !== 'link' && !isTitleName(name.text)) return undefined;
    const links = [name, ...linked].slice(0, -1);
    const last = linked.at(-1) ?? name;
    return (evaluation) => {
      const end = followAll(this, links, evaluation);
      return end === null || end instanceof FormulaError
        ? undefined
        : end.folder.rowNamed(last.text, end.record, evaluation);
    };
  }

  /**
   * A row equals both its title and its key. Two rows of one table are compared by key, so that namesakes differ. In a
   * query's filter, a text that is a key of the linked table matches no link by its title.
   */
  #compileRowEquality(expression: Expression, findings: Findings, isOptional: boolean): Compiled | undefined {
    if (expression.kind !== 'operations' || expression.rest.length > 1) return undefined;
    const [second] = expression.rest;
    if (second?.operator !== '=' && second?.operator !== '<>') return undefined;
    const [findLeft, findRight] = [this.#rowFinder(expression.first), this.#rowFinder(second.operand)];
    if (findLeft === undefined && findRight === undefined) return undefined;
    const readLeft = this.#compileValue(expression.first, findings, isOptional);
    const readRight = this.#compileValue(second.operand, findings, isOptional);
    const [isLeftLink, isRightLink] = [expression.first, second.operand].map(
      (operand) => findings.readsKeys && this.#isLink(operand),
    );
    return (evaluation) => {
      const left = readLeft(evaluation);
      if (left instanceof FormulaError) return left;
      const right = readRight(evaluation);
      if (right instanceof FormulaError) return right;
      const [a, b] = [findLeft?.(evaluation), findRight?.(evaluation)];
      const namesOtherRow = (): boolean =>
        (isLeftLink === true && b === undefined && this.#isTitleHidden(expression.first, a, right, evaluation)) ||
        (isRightLink === true && a === undefined && this.#isTitleHidden(second.operand, b, left, evaluation));
      const isEqual =
        OPERATORS['='](a?.key ?? left, b?.key ?? right) === true ||
        (a?.bucket !== b?.bucket && OPERATORS['='](left, right) === true && !namesOtherRow());
      return isEqual === (second.operator === '=');
    };
  }

  /** Whether the title of the linked `row` is exactly the key of a row in its table. Reports that as an ambiguity. */
  #isTitleHidden(link: Expression, row: KeyName | undefined, title: Value, evaluation: Evaluation): boolean {
    const { hasRow, ambiguities } = evaluation.sources;
    const key = toText(title);
    if (link.kind !== 'column' || row === undefined || typeof key !== 'string') return false;
    if (hasRow?.({ bucket: row.bucket, key }) !== true) return false;
    const end = followAll(this, [link.name, ...link.linked], evaluation);
    if (end !== null && !(end instanceof FormulaError))
      ambiguities?.addHiddenTitle(link.linked.at(-1) ?? link.name, title, end.folder.titleName(end.record));
    return true;
  }

  /** Whether the expression starts at a link column and does not ask for a title by `Name`. */
  #isLink(expression: Expression): boolean {
    if (expression.kind !== 'column' || this.#column(expression.name.text)?.kind !== 'link') return false;
    return !isTitleName(expression.linked.at(-1)?.text ?? '');
  }

  #compileValue(expression: Expression, findings: Findings, isOptional: boolean): Compiled {
    switch (expression.kind) {
      case 'constant': {
        const { value, compared } = expression;
        if (compared === undefined) return () => value;
        const links = compared.path.slice(0, -1).map((text) => ({ text }));
        return (evaluation) => {
          const end = followAll(this, links, evaluation);
          return end === null || end instanceof FormulaError
            ? value
            : end.folder.currentText(compared, evaluation.sources);
        };
      }
      case 'column': {
        const read = this.#compileColumn(expression.name, expression.linked, findings);
        return isOptional ? withMissingAsBlank(read) : read;
      }
      case 'rollup': {
        let rollup: Rollup | FormulaError | undefined;
        return (evaluation) => {
          rollup ??= this.#bindRollup(expression, findings.label, evaluation);
          return rollup instanceof FormulaError ? rollup : evaluation.rollUp(rollup, this.#bucket);
        };
      }
      case 'call': {
        const name = functionName(expression.name.text);
        const [link, surplus] = name === 'KEY' ? expression.args : [];
        if (link !== undefined && surplus === undefined) return this.#compileLinkedKey(expression.name, link, findings);
        const areOptional = name === 'ISBLANK' || (isOptional && name !== 'IFERROR' && name !== 'ISERROR');
        const args = expression.args.map((argument) => this.#compile(argument, findings, areOptional));
        return compileCall(expression.name, args, findings);
      }
      case 'operations': {
        const first = this.#compile(expression.first, findings, isOptional);
        const rest = expression.rest.map(({ operator, operand }) => ({
          operate: OPERATORS[operator],
          operand: this.#compile(operand, findings, isOptional),
        }));
        const isFilterOrdering =
          findings.readsKeys &&
          rest.length === 1 &&
          expression.rest.every(({ operator }) => ORDERINGS.includes(operator));
        return (evaluation) => {
          let left = first(evaluation);
          for (const { operate, operand } of rest) {
            if (left instanceof FormulaError) return left;
            const right = operand(evaluation);
            const result = right instanceof FormulaError ? right : inRange(operate(left, right));
            if (isFilterOrdering) evaluation.sources.ambiguities?.checkOrder(expression, left, right, result);
            left = result;
          }
          return left;
        };
      }
    }
  }

  #compileColumn(name: Token, linked: readonly Token[], findings: Findings): Compiled {
    const column = this.#column(name.text);
    const last = linked.at(-1)?.text;
    if (column?.deleted === true) findings.error ??= deletedColumn(column, name);
    if (last === undefined) {
      if (column?.kind === 'formula') findings.uses.push({ column, span: name });
      const read = this.#reader(name.text);
      return (evaluation) => evaluation.charged(read(evaluation.record, evaluation));
    }
    if (column?.kind !== 'link') findings.error ??= linkError(name.text, column, name);
    const links = [name, ...linked.slice(0, -1)];
    return (evaluation) => readThrough(this, links, last, evaluation);
  }

  #compileLinkedKey(word: Token, link: Expression, findings: Findings): Compiled {
    if (link.kind !== 'column') {
      findings.error ??= new FormulaError('type', () => t('keyNeedsLink'), word);
      return () => null;
    }
    const { name, linked } = link;
    const column = this.#column(name.text);
    if (column?.kind !== 'link' || column.deleted === true) findings.error ??= linkError(name.text, column, name);
    const links = [name, ...linked];
    return (evaluation) => {
      const end = followAll(this, links, evaluation);
      return end === null || end instanceof FormulaError ? end : evaluation.charged(end.record.key);
    };
  }

  /** Returns `undefined` while the columns of the linking table load. */
  #bindRollup(
    { name, table, link, path }: RollupExpression,
    label: string,
    evaluation: Evaluation,
  ): Rollup | FormulaError | undefined {
    const columns = evaluation.sources.columnsOf(table.text);
    if (columns === undefined) return undefined;
    if (columns.length === 0)
      return new FormulaError('unknown-column', () => t('unknownTable', { name: table.text }), table);
    const folder = evaluation.folderOf(table.text);
    const field = folder.linkField(link.text);
    if (field instanceof FormulaError) return new FormulaError(field.code, field.message, link);
    const first = path[0] && columnsNamed(path[0].text, columns)[0];
    if (first?.deleted === true) return deletedColumn(first, path[0]);
    const links = path.slice(0, -1);
    const last = path.at(-1)?.text;
    const evaluate = () => last === undefined || readThrough(folder, links, last, evaluation);
    const formula = { label, columns, steps: 1 + path.length, evaluate };
    this.#rollupCount ??= this.#columns
      .filter(({ kind, deleted }) => kind === 'formula' && deleted !== true)
      .flatMap((column) => tablesIn(column.formula ?? '')).length;
    return {
      label,
      table: table.text,
      link: field,
      steps: TABLE_STEPS_MAX / this.#rollupCount,
      read(row, budget) {
        const read = evaluation.attempt(formula, row, budget);
        const value = (name === 'SUM' || name === 'AVERAGE') && !isBlankValue(read) ? toNumber(read) : read;
        return value instanceof FormulaError ? errorInRow(value, folder.titleOf(row)) : value;
      },
      // The lowest price of no rows is empty, not 0.
      combine: (values) =>
        name !== 'SUM' && name !== 'COUNT' && values.every(isBlankValue) ? NO_DATE : inRange(AGGREGATES[name](values)),
    };
  }
}

function meansTitle(undeclared: string, { values }: FormulaRecord): boolean {
  return isTitleName(undeclared) && fieldNamed(undeclared, values) === undefined;
}

function withMissingAsBlank(read: Compiled): Compiled {
  return (evaluation) => {
    const value = read(evaluation);
    return value instanceof MissingField ? null : value;
  };
}

/** Reads a column of the record that the links lead to. */
function readThrough(
  start: Folder,
  links: readonly Token[],
  name: string,
  evaluation: Evaluation,
): ReturnType<Compiled> {
  const end = followAll(start, links, evaluation);
  if (end === null || end instanceof FormulaError) return end;
  return evaluation.charged(end.folder.read(name, end.record, evaluation));
}

/** Follows link columns from the current record, which is in `start`. Returns `null` at an empty link. */
function followAll(
  start: Folder,
  links: readonly Pick<Token, 'text'>[],
  evaluation: Evaluation,
): { readonly folder: Folder; readonly record: FormulaRecord } | FormulaError | null {
  let folder = start;
  let { record } = evaluation;
  for (const link of links) {
    const linked = folder.follow(link.text, record, evaluation);
    if (linked === null || linked instanceof FormulaError) return linked;
    record = linked;
    folder = evaluation.folderOf(linked.bucket);
  }
  return { folder, record };
}

function compileCall(word: Token, args: readonly Compiled[], findings: Findings): Compiled {
  const name = functionName(word.text);
  if (name === undefined) {
    findings.error ??= new FormulaError('unknown-function', () => t('unknownFunction', { name: word.text }), word);
    return () => null;
  }
  const definition = functionNamed(name);
  if (!definition.accepts(args.length))
    findings.error ??= new FormulaError('arguments', () => t('argumentCount', { signature: signatureOf(name) }), word);
  return (evaluation) => evaluation.charged(inRange(definition.call(args, evaluation)));
}

function deletedColumn({ label }: ColumnSpec, span?: Span): FormulaError {
  return new FormulaError('deleted-column', () => t('deletedColumn', { name: label }), span);
}

/** The reason why a name cannot be followed to a record. */
function linkError(name: string, column: ColumnSpec | undefined, span?: Span): FormulaError {
  if (column === undefined) return new FormulaError('unknown-column', () => t('unknownColumn', { name }), span);
  if (column.deleted === true) return deletedColumn(column, span);
  return new FormulaError('type', () => t('notLink', { name: column.label }), span);
}
