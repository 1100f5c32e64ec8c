/** Translates the syntax of programming languages, SQL and word processors, for a hint. The parser accepts none of it. */
import { bracketName } from './bracket-name.ts';
import { isSymbol, quoteText, tokenize, type Token } from './tokens.ts';

const OPERATORS: Readonly<Record<string, string>> = {
  '===': '=',
  '==': '=',
  '!==': '<>',
  '!=': '<>',
  '≠': '<>',
  '=<': '<=',
  '≤': '<=',
  '=>': '>=',
  '≥': '>=',
  '−': '-',
  '×': '*',
  '&&': ' and ',
  '||': ' or ',
  '!': ' not ',
};
/** Texts and names in brackets come first, so that their content stays as it is. */
const FOREIGN = new RegExp(
  [
    String.raw`"[^"]*"|\[(?:[^\]]|\]\])*\]`,
    '["“”„«»](?<double>[^"“”«»]*)["“”«»]',
    String.raw`['‘’‚](?<single>.*?)['‘’](?!\p{L})`,
    '[{`](?<name>[^}`]*)[}`]',
    String.raw`(?<date>\d+\.\d+\.\d+|\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d)?)`,
    ...Object.keys(OPERATORS).map((operator) => operator.replaceAll('|', '[|]')),
  ].join('|'),
  'gu',
);
/** From the weakest to the strongest binding. */
const CONNECTIVES = [
  ['OR', /^(?:or|oder)$/i],
  ['AND', /^(?:and|und)$/i],
] as const;
const NOT = /^(?:not|nicht)$/i;
/** Bounds the search for a name that lacks its brackets. */
const NAME_TOKENS_MAX = 6;

/** A token, or a whole group in parentheses. */
interface Piece {
  /** With the white space before it. */
  readonly source: string;
  readonly first: Token;
}

/** The result may still be no formula. */
export function respelled(formula: string, isColumn: (name: string) => boolean): string {
  const plain = [...formula.matchAll(FOREIGN)].reduceRight((text, { 0: source, index, groups = {} }) => {
    const { double, single, date, name } = groups;
    const quoted = double ?? single ?? date;
    const other = name === undefined ? (OPERATORS[source] ?? source) : bracketName(name);
    return (
      text.slice(0, index) + (quoted === undefined ? other : quoteText(quoted)) + text.slice(index + source.length)
    );
  }, formula);
  return withCalls(withBrackets(plain, isColumn));
}

/** Writes a call with the separator that the formula uses. */
export function callText(name: string, args: readonly string[], formula: string): string {
  return `${name}(${args.join(tokenize(formula).some((token) => isSymbol(token, ';')) ? '; ' : ', ')})`;
}

function withBrackets(formula: string, isColumn: (name: string) => boolean): string {
  const tokens = tokenize(formula);
  let [result, done] = ['', 0];
  for (const [at, { kind, from }] of tokens.entries()) {
    if (kind !== 'word' || from < done) continue;
    const last = tokens.slice(at + 1, at + NAME_TOKENS_MAX).findLast(({ to }) => isColumn(formula.slice(from, to)));
    if (last === undefined) continue;
    result += formula.slice(done, from) + bracketName(formula.slice(from, last.to));
    done = last.to;
  }
  return result + formula.slice(done);
}

/** Turns `a and not b` into `AND(a, NOT(b))`. */
function withCalls(formula: string): string {
  const tokens = tokenize(formula);
  let at = 0;
  const list = (): string => {
    let result = '';
    const pieces: Piece[] = [];
    const flush = (): string => (/^\s/.test(pieces[0]?.source ?? '') ? ' ' : '') + connected(pieces.splice(0), formula);
    for (let first = tokens[at]; first !== undefined; first = tokens[at]) {
      const source = formula.slice(tokens[at - 1]?.to ?? first.from, first.to);
      at += 1;
      if (isSymbol(first, ')')) return `${result}${flush()})`;
      if (isSymbol(first, ',') || isSymbol(first, ';')) result += flush() + source;
      else pieces.push({ first, source: isSymbol(first, '(') ? source + list() : source });
    }
    return result + flush();
  };
  return list();
}

function connected(pieces: readonly Piece[], formula: string): string {
  const is = (piece: Piece | undefined, word: RegExp): boolean =>
    piece?.first.kind === 'word' && word.test(piece.first.text);
  const endsOperand = (piece: Piece | undefined): boolean =>
    piece !== undefined &&
    (piece.first.kind === 'symbol'
      ? '(%'.includes(piece.first.text)
      : !is(piece, NOT) && !CONNECTIVES.some(([, word]) => is(piece, word)));
  for (const [name, word] of CONNECTIVES) {
    const cuts = pieces.flatMap((piece, at) => (is(piece, word) && endsOperand(pieces[at - 1]) ? at : []));
    if (cuts.length === 0) continue;
    const args = [-1, ...cuts].map((cut, at) => connected(pieces.slice(cut + 1, cuts[at]), formula));
    return callText(name, args, formula);
  }
  if (is(pieces[0], NOT) && pieces[1]?.source.startsWith(' ') === true)
    return `NOT(${connected(pieces.slice(1), formula)})`;
  return pieces
    .map(({ source }) => source)
    .join('')
    .trim();
}
