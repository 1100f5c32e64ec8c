/**
 * Fills in the numbers of the manual's limits. Each is a link to a source file, with a constant as its title:
 * `[1 MiB](../p2p/bounds.ts "VALUE_BYTES_MAX")`. The files are parsed, not imported, so a constant needs no export and
 * may belong to any side.
 */
import { posix } from 'node:path';
import ts from 'typescript';

export const LIMIT_PAGES = ['docs/limits.md', 'docs/design/growth.md'];
/** The title is a constant or a property of one. It may list several, separated by commas, if they are equal. */
export const LIMIT_LINK = /\[[^[\]\n]*\]\((\S+\.ts) "([^"]*)"\)/g;

type Units = readonly (readonly [size: number, singular: string, plural?: string])[];

const MIB = 1024 ** 2;
const DAY_MS = 86_400_000;
const COUNTS: Units = [[1_000_000, 'million']];
const SIZES: Units = [
  [1024 * MIB, 'GiB'],
  [MIB, 'MiB'],
  [1024, 'KiB'],
  [1, 'byte', 'bytes'],
];
const DURATIONS: Units = [
  [365 * DAY_MS, 'year', 'years'],
  [DAY_MS, 'day', 'days'],
  [3_600_000, 'hour', 'hours'],
  [60_000, 'minute', 'minutes'],
  [1_000, 'second', 'seconds'],
  [1, 'ms'],
];
/** A word of the constant's name gives its unit, as in `BODY_BYTES_MAX` or `totalMs`. Any other constant is a count. */
const UNIT_WORDS: readonly { readonly word: string; readonly factor: number; readonly units: Units }[] = [
  { word: 'bytes', factor: 1, units: SIZES },
  { word: 'mib', factor: MIB, units: SIZES },
  { word: 'ms', factor: 1, units: DURATIONS },
  { word: 's', factor: 1_000, units: DURATIONS },
];
const OPERATORS = new Map<ts.SyntaxKind, (a: number, b: number) => number>([
  [ts.SyntaxKind.PlusToken, (a, b) => a + b],
  [ts.SyntaxKind.MinusToken, (a, b) => a - b],
  [ts.SyntaxKind.AsteriskToken, (a, b) => a * b],
  [ts.SyntaxKind.SlashToken, (a, b) => a / b],
  [ts.SyntaxKind.AsteriskAsteriskToken, (a, b) => a ** b],
]);

/**
 * @param read Returns the text of a file, by its path in the project.
 * @throws if a constant is missing, or is more than arithmetic on numbers and on other constants of its file.
 */
export function withLimits(pagePath: string, read: (path: string) => string): string {
  const files = new Map<string, ts.SourceFile>();
  return read(pagePath).replaceAll(LIMIT_LINK, (_, target: string, names: string) => {
    const path = posix.join(posix.dirname(pagePath), target);
    const file = files.getOrInsertComputed(path, () => ts.createSourceFile(path, read(path), ts.ScriptTarget.Latest));
    const texts = [...new Set(names.split(', ').map((name) => format(name, valueOf(name, file))))];
    if (texts.length > 1) throw new Error(`${pagePath} gives one number for ${names}, which are ${texts.join(', ')}.`);
    return `[${texts.join()}](${target} "${names}")`;
  });
}

/** Uses the largest unit that divides the value, so that nothing is rounded. */
function format(name: string, value: number): string {
  const words = name.split(/[._]|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase());
  const { factor = 1, units = COUNTS } = UNIT_WORDS.find(({ word }) => words.includes(word)) ?? {};
  const amount = value * factor;
  if (!Number.isSafeInteger(amount) || amount < 1) throw new Error(`${name} is not a positive integer.`);
  const [size, singular, plural = singular] = units.find(([one]) => amount % one === 0) ?? [1, ''];
  return `${(amount / size).toLocaleString('en')} ${amount === size ? singular : plural}`.trimEnd();
}

function valueOf(name: string, file: ts.SourceFile): number {
  const [constant, ...properties] = name.split('.');
  let node = file.statements
    .filter(ts.isVariableStatement)
    .filter(({ declarationList }) => (declarationList.flags & ts.NodeFlags.Const) !== 0)
    .flatMap(({ declarationList }) => declarationList.declarations)
    .find((one) => one.name.getText(file) === constant)?.initializer;
  for (const property of properties) node = node && propertyOf(unwrapped(node), property, file);
  if (node === undefined) throw new Error(`${file.fileName} has no constant ${name}.`);
  return evaluate(unwrapped(node), file);
}

function propertyOf(node: ts.Expression, name: string, file: ts.SourceFile): ts.Expression | undefined {
  // A spread could override the property.
  if (!ts.isObjectLiteralExpression(node) || node.properties.some(ts.isSpreadAssignment)) return undefined;
  return node.properties.filter(ts.isPropertyAssignment).find((one) => one.name.getText(file) === name)?.initializer;
}

function evaluate(node: ts.Expression, file: ts.SourceFile): number {
  if (ts.isNumericLiteral(node)) return Number(node.text);
  if (ts.isIdentifier(node)) return valueOf(node.text, file);
  if (ts.isBinaryExpression(node)) {
    const operator = OPERATORS.get(node.operatorToken.kind);
    if (operator) return operator(evaluate(unwrapped(node.left), file), evaluate(unwrapped(node.right), file));
  }
  throw new Error(`${file.fileName}: a limit must be plain arithmetic, but has ${node.getText(file)}.`);
}

function unwrapped(node: ts.Expression): ts.Expression {
  return ts.isParenthesizedExpression(node) || ts.isAsExpression(node) ? unwrapped(node.expression) : node;
}
