/** Converts superscripts, subscripts and MathML to plain text: 10⁶, x_max, (a + b)/2. */

interface Marked {
  readonly name: string;
  readonly children: readonly (Marked | string)[];
}

const [RAISED, LOWERED] = [
  ['0123456789+-−=()abcdefghijklmnoprstuvwxyz', '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ᵃᵇᶜᵈᵉᶠᵍʰⁱʲᵏˡᵐⁿᵒᵖʳˢᵗᵘᵛʷˣʸᶻ'],
  ['0123456789+-−=()aehijklmnoprstuvx', '₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎ₐₑₕᵢⱼₖₗₘₙₒₚᵣₛₜᵤᵥₓ'],
].map(([plain = '', signs = '']) => new Map([...plain].map((one, at) => [one, [...signs][at] ?? one])));

/** Ordinal suffixes stay on the baseline: 1st, 2nd. */
const ORDINALS = /^(?:st|nd|rd|th|er|re|ère|ème|nde?)$/i;

export function raised(text: string): string {
  return ORDINALS.test(text) ? text : shifted(text, RAISED, '^');
}

export function lowered(text: string): string {
  return shifted(text, LOWERED, '_');
}

function shifted(text: string, signs: ReadonlyMap<string, string> | undefined, mark: string): string {
  // Footnote markers such as * or [1] need no conversion.
  if (!/^[\p{L}\p{N}+−-]/u.test(text)) return text;
  const letters = [...text];
  return letters.every((one) => signs?.has(one)) ? letters.map((one) => signs?.get(one)).join('') : mark + whole(text);
}

/** Converts MathML to one line of text. */
export function formulaText({ name, children }: Marked): string {
  const parts = children
    .map((child) => (typeof child === 'string' ? child.replaceAll(/\s+/g, ' ').trim() : formulaText(child)))
    .filter((part) => part !== '');
  const [first = '', second = '', third = ''] = parts;
  switch (name) {
    case 'mfrac':
      return `${whole(first)}/${whole(second)}`;
    case 'msqrt':
      return `√${whole(parts.join(''))}`;
    case 'mroot':
      return `${raised(second)}√${whole(first)}`;
    case 'msup':
    case 'mover':
      return first + raised(second);
    case 'msub':
    case 'munder':
      return first + lowered(second);
    case 'msubsup':
    case 'munderover':
      return first + lowered(second) + raised(third);
    case 'mtr':
      return parts.join(', ');
    case 'mtable':
      return parts.join('; ');
    default:
      return parts.join('');
  }
}

function whole(text: string): string {
  return /^[\p{L}\p{N}.,]*$/u.test(text) ? text : `(${text})`;
}
