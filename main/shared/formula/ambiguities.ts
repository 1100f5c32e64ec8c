/** The comparisons in a query's filter that have two readings which differ for some record. */
import type { Span } from '../span.ts';
import { bracketName } from './bracket-name.ts';
import { Day, isZoned } from './day.ts';
import { t } from './messages.ts';
import { OPERATORS } from './operators.ts';
import type { Operations } from './parse.ts';
import { isSymbol, tokenize } from './tokens.ts';
import { excerpt, type Value } from './values.ts';

interface Edit extends Span {
  /** @param separator The filter's separator of arguments. */
  readonly text: (separator: string) => string;
}

export class Ambiguities {
  /** The first explanation of each kind. */
  readonly #reasons = new Map<'keyBeforeTitle' | 'timeAfterDay', string>();
  /** The edits that give the other reading, by the operand that they change. */
  readonly #edits = new Map<Span, readonly Edit[]>();

  /**
   * Records that a link did not match by its title, because that title is another row's key.
   * @param titleName The name that reads the linked row's title, if there is one.
   */
  addHiddenTitle(link: Span, title: Value, titleName: string | undefined): void {
    const edits = titleName === undefined ? [] : [insertion(link.to, `.${bracketName(titleName)}`)];
    this.#add('keyBeforeTitle', title, link, edits);
  }

  /** Records a comparison of a zoned time with the text of its day, if comparing the days gives another result. */
  checkOrder({ first, rest: [second], spans }: Operations, left: Value, right: Value, result: Value): void {
    if (typeof left !== 'string' || typeof right !== 'string' || second === undefined) return;
    const isDayFirst = left.length < right.length;
    const [text, time] = isDayFirst ? [left, right] : [right, left];
    const day = time.startsWith(text) && isZoned(time) ? Day.parse(text) : undefined;
    const span = spans[isDayFirst ? 0 : 1];
    if (day?.time !== '' || span === undefined || OPERATORS[second.operator](day, day) === result) return;
    const { year, month, day: dayOfMonth } = day.parts;
    const edits: readonly Edit[] =
      (isDayFirst ? first : second.operand).kind === 'constant'
        ? [{ ...span, text: (separator) => `DATE(${[year, month, dayOfMonth].join(separator)})` }]
        : [insertion(span.from, '('), insertion(span.to, ') + 0')];
    this.#add('timeAfterDay', text, span, edits);
  }

  /** Explains the readings that were used, and spells the filter with the other ones. */
  describe(filter: string): string | undefined {
    if (this.#reasons.size === 0) return undefined;
    const separator = tokenize(filter).some((token) => isSymbol(token, ';')) ? '; ' : ', ';
    const formula = [...this.#edits.values()]
      .flat()
      .sort((a, b) => b.from - a.from)
      .reduce((edited, { from, to, text }) => edited.slice(0, from) + text(separator) + edited.slice(to), filter);
    return [...this.#reasons.values(), ...(formula === filter ? [] : [t('probablyMeant', { formula })])].join(' ');
  }

  #add(kind: 'keyBeforeTitle' | 'timeAfterDay', value: Value, operand: Span, edits: readonly Edit[]): void {
    if (!this.#reasons.has(kind)) this.#reasons.set(kind, t(kind, { text: excerpt(value) }));
    this.#edits.set(operand, edits);
  }
}

function insertion(at: number, text: string): Edit {
  return { from: at, to: at, text: () => text };
}
