/** Infers the kind of an expression's values without evaluating it. */
import type { ColumnSpec, DeclaredKind } from '../../contract/data/tables.ts';
import { isNumeric, baseOf } from '../fields/column-types.ts';
import { columnsNamed, columnsShownAs } from '../meaning/columns.ts';
import { Day, isZoned } from './day.ts';
import { FormulaError } from './formula-error.ts';
import { PRECEDENCE } from './operators.ts';
import { operandsOf, parseFormula, type Expression, type Operations } from './parse.ts';
import type { Value } from './values.ts';

type Columns = readonly ColumnSpec[];

export interface ReviewScope {
  readonly columns: Columns;
  readonly columnsOf: (bucket: string) => Columns | undefined;
  /** The formula names columns as the window shows them. */
  readonly isShown?: boolean;
  /** The kind of an undeclared field's values, or `absent` if no record has the field. */
  readonly undeclared?: (name: string) => DeclaredKind | 'absent' | undefined;
}

const RESULTS: readonly (readonly [DeclaredKind, RegExp])[] = [
  ['date', /^(?:TODAY|DATE|EDATE|EOMONTH)$/i],
  ['boolean', /^(?:AND|OR|NOT|ISBLANK|ISERROR)$/i],
  ['number', /^(?:YEAR|MONTH|DAYS?|WEEKDAY|HOUR|MINUTE|LEN|SUM|COUNT|AVERAGE|ROUND(?:UP|DOWN)?|ABS|VALUE)$/i],
];
/** The inference follows this many formula columns in a chain, which bounds its stack. */
const FOLLOWED_MAX = 4;

export class Kinds {
  readonly scope: ReviewScope;
  readonly #depth: number;
  readonly #results: Map<ColumnSpec, ColumnSpec | undefined>;

  constructor(scope: ReviewScope, outer?: Kinds) {
    this.scope = scope;
    this.#depth = outer === undefined ? 0 : outer.#depth + 1;
    this.#results = outer === undefined ? new Map<ColumnSpec, ColumnSpec | undefined>() : outer.#results;
  }

  /** A column that could hold the expression's values, or `undefined` if their kind is unknown. */
  of(expression: Expression): ColumnSpec | undefined {
    switch (expression.kind) {
      case 'constant':
        return columnOf(kindOfValue(expression.value));
      case 'column':
        return this.#ofPath([expression.name, ...expression.linked].map(({ text }) => text));
      case 'operations':
        return columnOf(this.#ofOperations(expression));
      case 'call':
      case 'rollup': {
        const name = expression.kind === 'call' ? expression.name.text : expression.name;
        return columnOf(RESULTS.find(([, names]) => names.test(name))?.[0]);
      }
    }
  }

  /** The columns that each name of a path such as `Supplier.Phone` can mean. */
  columnsAlong(path: readonly string[]): readonly Columns[] {
    const find = this.scope.isShown === true ? columnsShownAs : columnsNamed;
    const found: Columns[] = [];
    for (const name of path) found.push(find(name, this.#behind(found.at(-1))));
    return found;
  }

  columnsAt(path: readonly string[]): Columns {
    return this.columnsAlong(path).at(-1) ?? [];
  }

  isUnknown(name: string): boolean {
    return this.columnsAt([name]).length === 0 && this.scope.undeclared?.(name) === 'absent';
  }

  #behind(links: Columns | undefined): Columns {
    if (links === undefined) return this.scope.columns;
    const [link] = links;
    return (link?.kind === 'link' && link.folder !== undefined ? this.scope.columnsOf(link.folder) : undefined) ?? [];
  }

  #ofPath(path: readonly string[]): ColumnSpec | undefined {
    const found = this.columnsAlong(path);
    const column = found.at(-1)?.[0];
    if (column !== undefined)
      return column.kind === 'formula' ? this.#ofFormula(column, this.#behind(found.at(-2))) : column;
    const kind = path.length === 1 ? this.scope.undeclared?.(path[0] ?? '') : undefined;
    return kind === 'absent' ? undefined : columnOf(kind);
  }

  #ofFormula(column: ColumnSpec, columns: Columns): ColumnSpec | undefined {
    if (!this.#results.has(column) && this.#depth < FOLLOWED_MAX) {
      const parsed = parseFormula(column.formula ?? '');
      const kinds = new Kinds({ columns, columnsOf: this.scope.columnsOf }, this);
      this.#results.set(column, parsed instanceof FormulaError ? undefined : kinds.of(parsed.root));
    }
    return this.#results.get(column);
  }

  #ofOperations(expression: Operations): DeclaredKind | undefined {
    if (isComparison(expression)) return 'boolean';
    const operator = expression.rest[0]?.operator;
    if (operator !== '+' && operator !== '-') return operator === '&' ? 'text' : 'number';
    const others = operandsOf(expression)
      .map((operand) => this.of(operand)?.kind)
      .filter((kind) => !isNumeric(kind));
    if (others.some((kind) => baseOf(kind) !== 'date')) return undefined;
    // The difference of two dates is a number.
    return others.length % 2 === 0 ? 'number' : 'date';
  }
}

export function isComparison({ rest }: Operations): boolean {
  return PRECEDENCE[0].some((operator) => operator === rest[0]?.operator);
}

/** `undefined` for an empty cell or an error. */
export function kindOfValue(value: Value): DeclaredKind | undefined {
  if (typeof value === 'number') return 'number';
  if (typeof value === 'boolean') return 'boolean';
  if (typeof value === 'string') return isZoned(value) ? 'date' : 'text';
  return value instanceof Day ? 'date' : undefined;
}

function columnOf(kind: DeclaredKind | undefined): ColumnSpec | undefined {
  return kind && { field: '', label: '', kind };
}
