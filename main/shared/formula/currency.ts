/** Derives the currency of a formula's result from its operands, as units are derived in physics. It reads no record. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { FormulaError } from './formula-error.ts';
import type { Operator } from './operators.ts';
import { parseFormula, type Expression } from './parse.ts';
import { columnsNamed } from '../meaning/columns.ts';
import type { Token } from './tokens.ts';

type Columns = readonly ColumnSpec[];

/** `any` fits every unit, as the 0 in `IF(Sold, Price, 0)` does. `mixed` has no meaning, as euros plus dollars. */
type Unit = 'any' | 'plain' | 'mixed' | Money;

interface Money {
  readonly currency: string;
  readonly power: number;
  /** The most decimals that an operand declares. */
  readonly decimals: number;
}

const LIKE_FIRST = new Set(['ABS', 'MOD', 'ROUND', 'ROUNDUP', 'ROUNDDOWN', 'INT', 'CEILING', 'FLOOR']);
const LIKE_SUM = new Set(['SUM', 'AVERAGE', 'MIN', 'MAX']);
const CENT_DECIMALS = 2;
/** Bounds the stack over all formulas of a chain. */
const NESTING_MAX = 500;

/** Returns the column with the currency of its results. A currency that the column declares stays. */
export function withCurrency(
  spec: ColumnSpec,
  columns: Columns,
  columnsOf: (bucket: string) => Columns | undefined,
): ColumnSpec {
  if (spec.kind !== 'formula' || spec.currency !== undefined) return spec;
  const unit = new Units(columnsOf).ofColumn(spec, columns);
  if (typeof unit === 'string' || unit.power !== 1) return spec;
  return { ...(unit.decimals > CENT_DECIMALS && { decimals: unit.decimals }), ...spec, currency: unit.currency };
}

class Units {
  readonly #columnsOf: (bucket: string) => Columns | undefined;
  readonly #known = new Map<ColumnSpec, Unit>();
  #depth = 0;

  constructor(columnsOf: (bucket: string) => Columns | undefined) {
    this.#columnsOf = columnsOf;
  }

  ofColumn(column: ColumnSpec | undefined, among: Columns): Unit {
    if (column?.kind !== 'money' && column?.kind !== 'formula') return 'plain';
    const { currency, decimals = 0, formula = '' } = column;
    if (currency !== undefined) return { currency, decimals, power: 1 };
    if (column.kind === 'money') return 'mixed';
    const known = this.#known.get(column);
    if (known !== undefined) return known;
    // A formula may use itself in linked records. Its other operands then decide.
    this.#known.set(column, 'any');
    const parsed = parseFormula(formula);
    const unit = parsed instanceof FormulaError ? 'mixed' : this.#of(parsed.root, among);
    this.#known.set(column, unit);
    return unit;
  }

  #of(expression: Expression, among: Columns): Unit {
    if (this.#depth === NESTING_MAX) return 'mixed';
    this.#depth += 1;
    const unit = this.#derive(expression, among);
    this.#depth -= 1;
    return unit;
  }

  #derive(expression: Expression, among: Columns): Unit {
    switch (expression.kind) {
      case 'constant':
        return 'any';
      case 'column':
        return this.#ofPath([expression.name, ...expression.linked], among);
      case 'rollup':
        if (expression.name === 'COUNT') return 'plain';
        return this.#ofPath(expression.path, this.#columnsOf(expression.table.text));
      case 'call':
        return ofCall(
          expression.name.text.toUpperCase(),
          expression.args.map((argument) => this.#of(argument, among)),
        );
      case 'operations':
        return expression.rest.reduce(
          (left, { operator, operand }) => ofOperation(operator, left, this.#of(operand, among)),
          this.#of(expression.first, among),
        );
    }
  }

  #ofPath(path: readonly Token[], first: Columns | undefined): Unit {
    let among = first;
    for (const link of path.slice(0, -1)) {
      const folder = among && columnsNamed(link.text, among)[0]?.folder;
      among = folder === undefined ? undefined : this.#columnsOf(folder);
    }
    return among === undefined ? 'mixed' : this.ofColumn(columnsNamed(path.at(-1)?.text ?? '', among)[0], among);
  }
}

function ofCall(name: string, args: readonly Unit[]): Unit {
  if (LIKE_FIRST.has(name)) return args[0] ?? 'mixed';
  if (LIKE_SUM.has(name)) return args.reduce(ofSum, 'any');
  if (name === 'IFERROR') return args.reduce(ofEither, 'any');
  if (name === 'IF') return args.slice(1).reduce(ofEither, 'any');
  if (name === 'IFS') return args.filter((_, at) => at % 2 === 1).reduce(ofEither, 'any');
  return (name === 'POWER' || name === 'SQRT') && !args.every(isNumber) ? 'mixed' : 'plain';
}

function ofOperation(operator: Operator, left: Unit, right: Unit): Unit {
  if (operator === '+' || operator === '-') return ofSum(left, right);
  if (operator === '*') return ofProduct(left, right);
  if (operator === '/') return ofProduct(left, typeof right === 'string' ? right : { ...right, power: -right.power });
  if (operator === '^') return isNumber(left) && isNumber(right) ? 'plain' : 'mixed';
  // A text, or yes or no.
  return 'any';
}

function isNumber(unit: Unit): unit is 'any' | 'plain' {
  return unit === 'any' || unit === 'plain';
}

function ofEither(a: Unit, b: Unit): Unit {
  if (a === 'any' || a === b) return b;
  if (b === 'any') return a;
  if (typeof a === 'string' || typeof b === 'string') return 'mixed';
  if (a.currency !== b.currency || a.power !== b.power) return 'mixed';
  return a.decimals < b.decimals ? b : a;
}

/** A number that is added to an amount is an amount. */
function ofSum(a: Unit, b: Unit): Unit {
  if (isNumber(a) === isNumber(b)) return ofEither(a, b);
  return isNumber(a) ? b : a;
}

function ofProduct(a: Unit, b: Unit): Unit {
  if (typeof a === 'string' || typeof b === 'string') return ofSum(a, b);
  if (a.currency !== b.currency) return 'mixed';
  const power = a.power + b.power;
  return power === 0 ? 'plain' : { ...a, power, decimals: Math.max(a.decimals, b.decimals) };
}
