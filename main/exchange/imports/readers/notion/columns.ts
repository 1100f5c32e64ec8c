/** Chooses the kind of a database's column. A kind is declared only if it holds every value without loss. */
import { dateKind } from '../../../../shared/fields/kinds/date.ts';
import { CHOICES_MAX, NAME_CHARS_MAX } from '../../../../data/columns/validation.ts';
import { parseDateToIso, inferDayOrder, type DayOrder } from '../../../../shared/fields/spellings.ts';
import { numberOf, readAmount } from '../../../../shared/merge/amounts.ts';
import { amountsIn, numberProposal, repeatedWords, type Proposal } from '../../../sheets/columns/proposals.ts';

interface Typed {
  readonly proposal: Proposal;
  /** The value to store for a filled cell. */
  readonly valueOf: (cell: string) => string | number | boolean | readonly string[] | undefined;
}

/** The types of properties, which only the HTML export states. */
const TEXTS = new Set(['title', 'text', 'url', 'email', 'phone_number']);
const SELECTS = new Set(['select', 'status']);
const PEOPLE = new Set(['person', 'created_by', 'last_edited_by']);
/** The types of the properties that Notion's templates begin with. */
const USUAL_TYPES: ReadonlyMap<string, string> = new Map([
  ['Tags', 'multi_select'],
  ['Status', 'status'],
]);
/** Notion allows no comma in an option. */
const SEPARATOR = ', ';
const TIME = /^(.+?) (\d{1,2}):(\d\d)(?: ?([AP])M)?( \([^()]+\))?$/;
const GROUPED = /^-?\d{1,3}(?:,\d{3})+(?:\.\d+)?$/;

export const TEXT: Typed = { proposal: { kind: 'text' }, valueOf: (cell) => cell };

/** @param cells The filled cells. */
export function typedColumn(name: string, type: string | undefined, cells: readonly string[]): Typed {
  if (TEXTS.has(type ?? '')) return TEXT;
  const stated = type === undefined ? undefined : statedKind(type, cells);
  if (stated !== undefined || cells.length === 0) return stated ?? TEXT;
  return (
    booleans(cells) ??
    numbers(cells, type === 'number') ??
    dates(cells) ??
    (type === undefined ? (statedKind(USUAL_TYPES.get(name) ?? '', cells) ?? repeated(cells)) : undefined) ??
    TEXT
  );
}

function statedKind(type: string, cells: readonly string[]): Typed | undefined {
  if (type === 'multi_select')
    return choices(
      cells.flatMap((cell) => cell.split(SEPARATOR)),
      true,
    );
  if (SELECTS.has(type)) return choices(cells, false);
  if (!PEOPLE.has(type)) return undefined;
  const multiple = cells.some((cell) => cell.includes(SEPARATOR));
  return {
    proposal: { kind: 'person', ...(multiple && { multiple }) },
    valueOf: (cell) => (cell.includes(SEPARATOR) ? cell.split(SEPARATOR) : cell),
  };
}

function choices(values: readonly string[], isSeveral: boolean): Typed | undefined {
  const all = [...new Set(values)];
  const isChoice = (one: string): boolean => one !== '' && one.length <= NAME_CHARS_MAX && !one.includes('\n');
  if (all.length > CHOICES_MAX || !all.every(isChoice)) return undefined;
  return isSeveral
    ? { proposal: { kind: 'choices', choices: all }, valueOf: (cell) => cell.split(SEPARATOR) }
    : { ...TEXT, proposal: { kind: 'choice', choices: all } };
}

function repeated(cells: readonly string[]): Typed | undefined {
  const parts = cells.flatMap((cell) => cell.split(SEPARATOR));
  const words = repeatedWords(parts);
  return words && choices(words, parts.length > cells.length);
}

function booleans(cells: readonly string[]): Typed | undefined {
  const isBoolean = cells.every((cell) => cell === 'Yes' || cell === 'No');
  return isBoolean ? { proposal: { kind: 'boolean' }, valueOf: (cell) => cell === 'Yes' } : undefined;
}

/** @param isStated The property is a number, so a comma before three digits separates thousands. */
function numbers(cells: readonly string[], isStated: boolean): Typed | undefined {
  const plain = (cell: string): string => (isStated && GROUPED.test(cell) ? cell.replaceAll(',', '') : cell);
  // A number must read back as the same text: `1.10` may be a version, and `007` a code.
  if (cells.every((cell) => String(numberOf(plain(cell), '.') ?? '') === plain(cell)))
    return { proposal: { kind: 'number' }, valueOf: (cell) => Number(plain(cell)) };
  const amounts = amountsIn(cells);
  if (amounts === undefined) return undefined;
  return {
    proposal: numberProposal(amounts.currency === undefined ? 'number' : 'money', amounts),
    valueOf: (cell) => readAmount(cell, amounts.decimalMark)?.value,
  };
}

/** Values that a date column cannot hold, such as ranges, stay text in ISO 8601, so that they sort. */
function dates(cells: readonly string[]): Typed | undefined {
  const order = inferDayOrder(cells.map((cell) => /^@?(\S*)/.exec(cell)?.[1] ?? ''));
  const valueOf = (cell: string): string | undefined => {
    const ends = cell.split(' → ').map((end) => timestampOf(end.replace(/^@/, '').trim(), order));
    return ends.includes(undefined) ? undefined : ends.join(' → ');
  };
  if (cells.some((cell) => valueOf(cell) === undefined)) return undefined;
  const areDates = cells.every((cell) => dateKind.recognizes(valueOf(cell) ?? ''));
  return { proposal: { kind: areDates ? 'date' : 'text' }, valueOf };
}

function timestampOf(text: string, order: DayOrder | undefined): string | undefined {
  // The end of a range within one day is only a time.
  const [, date = text, hours, minutes = '', half, zone = ''] =
    TIME.exec(/^\d\d?:/.test(text) ? `- ${text}` : text) ?? [];
  const day = date === '-' && hours !== undefined ? '' : parseDateToIso(date, order);
  if (day === undefined || day === 'either') return undefined;
  if (hours === undefined) return day;
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'P' ? 12 : 0);
  return `${day} ${String(hour).padStart(2, '0')}:${minutes}${zone}`.trim();
}
