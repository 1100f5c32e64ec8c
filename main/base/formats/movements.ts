/**
 * Movements of counts, as marks in causal contexts. A device lays its movements of one field end to end on a *line*,
 * and a context covers the ranges that its version's number includes:
 *
 *     Ada's line "taken"    ●●●○○●      took 3, took 2 (not seen by this version), took 1
 *     Ben's line "taken"    ●●          took 2                                                 sum: −6
 *
 * A union of contexts is a union of sets, so a movement counts once however often it is merged. A context grows with
 * the number of devices, not of movements. main/data/counts/README.md explains the design.
 *
 *     @#  unit 1 │ field 8 │ line 11 │ stay 8
 *
 * `unit` gives the sign and the number of decimals. `stay` is added by `main/data/moves/record/counted.ts`; without it,
 * a set of movements is the same at every key.
 */
import { createHash } from 'node:crypto';
import { type CausalContext, EMPTY_CONTEXT, markEntries, unionOf, MARKS } from '../../../p2p/index.ts';
import { type RecordField, withField } from '../../shared/fields/record.ts';
import { fieldsOfText } from '../../shared/fields/resolved-record.ts';

/** A context that has only movements, without stays. */
export type Movements = CausalContext;

/** `units` × 10^−`scale`. */
export interface Decimal {
  readonly units: bigint;
  readonly scale: number;
}

/** The counters `from + 1` to `from + size` of a line. */
export interface Movement {
  readonly line: string;
  readonly from: number;
  readonly size: number;
}

export const SCALE_MAX = 9;
const PREFIX = MARKS.movement.prefix;
/** The first ten letters add, and the others subtract. */
const UNITS = 'abcdefghijABCDEFGHIJ';
const FIELD_CHARS = 8;
const NONCE_CHARS = 11;
const KIND_END = PREFIX.length + 1 + FIELD_CHARS;
const LINE_END = KIND_END + NONCE_CHARS;
const NUMBER = /^(-?\d+)(?:\.(\d+))?(?:[eE]([+-]?\d{1,2}))?$/;

export function hasMovements(context: CausalContext): boolean {
  return markEntries(context).some(([actor]) => actor.startsWith(PREFIX));
}

export function hasMovementsOf(context: CausalContext, field: string): boolean {
  const id = digest(field, FIELD_CHARS);
  return markEntries(context).some(([actor]) => actor.startsWith(PREFIX) && actor.startsWith(id, PREFIX.length + 1));
}

/** The beginning that all lines for this field, sign and number of decimals share. */
export function kindOfLine(field: string, { units, scale }: Decimal): string {
  return PREFIX + UNITS.charAt(scale + (units < 0n ? SCALE_MAX + 1 : 0)) + digest(field, FIELD_CHARS);
}

export function lineOf(kind: string, seed: string): string {
  return kind + digest(seed, NONCE_CHARS);
}

export function isLine(text: string): boolean {
  return text.length === LINE_END && text.startsWith(PREFIX) && UNITS.includes(text.charAt(PREFIX.length));
}

export function movementsOf(movements: readonly Movement[]): Movements {
  return unionOf(
    movements.map(({ line, from, size }) => ({
      upper: new Map([[line, from + size]]),
      except: from === 0 ? [] : [{ actor: line, from: 1, to: from }],
    })),
  );
}

/** The movement that cancels another. Every member derives the same one. */
export function inverseOf({ line, from, size }: Movement): Movement {
  const unit = UNITS.charAt((UNITS.indexOf(line.charAt(PREFIX.length)) + SCALE_MAX + 1) % UNITS.length);
  return { line: lineOf(PREFIX + unit + line.slice(PREFIX.length + 1, KIND_END), `${line} ${from}`), from: 0, size };
}

/** The movements that a context has under any of these stays. */
export function movementsIn(context: CausalContext, stays: readonly string[]): Movements {
  const strip = (stay: string) => (actor: string) =>
    actor.startsWith(PREFIX) && actor.slice(LINE_END) === stay ? actor.slice(0, LINE_END) : undefined;
  return unionOf(stays.map((stay) => renamed(context, strip(stay))));
}

/** The marks for movements that a record includes during a stay. */
export function movementMarksOf(movements: Movements, stay: string): CausalContext {
  return renamed(movements, (line) => line + stay);
}

/**
 * Adds movements to the numbers of a record. A field that is no number stays as it is, unless it is blank and has never
 * had a movement.
 * @param names The fields that the movements may refer to, beyond those of the record.
 * @param had The movements that the record already includes.
 */
export function withMovements(text: string, added: Movements, names: readonly string[], had = EMPTY_CONTEXT): string {
  const fields = fieldsOfText(text);
  if (fields === undefined) return text;
  const sums = sumsOf(added);
  const earlier = sumsOf(had);
  return [...new Set([...fields.map(({ name }) => name), ...names])].reduce((source, name) => {
    const id = digest(name, FIELD_CHARS);
    const sum = sums.get(id);
    const field = fields.find((one) => one.name === name);
    const number = isBlankField(field) && !earlier.has(id) ? parseDecimal('0') : parseDecimal(field?.written ?? '');
    return sum === undefined || number === undefined ? source : withField(source, name, decimalText(plus(number, sum)));
  }, text);
}

export function isBlankField(field: RecordField | undefined): boolean {
  return field === undefined || field.written === 'null' || field.written === '""';
}

/** Parses a JSON number exactly, with as few decimals as possible. */
export function parseDecimal(text: string): Decimal | undefined {
  const [, whole, fraction = '', exponent = '0'] = NUMBER.exec(text) ?? [];
  if (whole === undefined) return undefined;
  const scale = fraction.length - Number(exponent);
  return reduced({ units: BigInt(whole + fraction) * 10n ** BigInt(Math.max(0, -scale)), scale: Math.max(0, scale) });
}

export function decimalText({ units, scale }: Decimal): string {
  const digits = (units < 0n ? -units : units).toString().padStart(scale + 1, '0');
  const point = digits.length - scale;
  return `${units < 0n ? '-' : ''}${digits.slice(0, point)}${scale === 0 ? '' : '.'}${digits.slice(point)}`;
}

function plus(a: Decimal, b: Decimal): Decimal {
  const scale = Math.max(a.scale, b.scale);
  return reduced({ units: a.units * 10n ** BigInt(scale - a.scale) + b.units * 10n ** BigInt(scale - b.scale), scale });
}

function reduced({ units, scale }: Decimal): Decimal {
  let result = { units, scale };
  while (result.scale > 0 && result.units % 10n === 0n) result = { units: result.units / 10n, scale: result.scale - 1 };
  return result;
}

/** The sum of the movements of each field, by the digest of its name. */
function sumsOf({ upper, except }: Movements): ReadonlyMap<string, Decimal> {
  const sizes = new Map(upper);
  for (const { actor, from, to } of except) sizes.set(actor, (sizes.get(actor) ?? 0) - (to - from + 1));
  const sums = new Map<string, Decimal>();
  for (const [line, size] of sizes) {
    const unit = UNITS.indexOf(line.charAt(PREFIX.length));
    const amount = { units: BigInt(unit > SCALE_MAX ? -size : size), scale: Math.max(0, unit) % (SCALE_MAX + 1) };
    const field = line.slice(PREFIX.length + 1, KIND_END);
    sums.set(field, plus(sums.get(field) ?? { units: 0n, scale: 0 }, amount));
  }
  return sums;
}

/** Renames marks and drops those for which `rename` returns `undefined`. It must preserve their order. */
function renamed(context: CausalContext, rename: (actor: string) => string | undefined): CausalContext {
  return {
    upper: new Map(
      markEntries(context).flatMap(([actor, counter]) => {
        const name = rename(actor);
        return name === undefined ? [] : [[name, counter] as const];
      }),
    ),
    except: context.except.flatMap((range) => {
      const actor = rename(range.actor);
      return actor === undefined ? [] : [{ ...range, actor }];
    }),
  };
}

function digest(text: string, length: number): string {
  return createHash('sha256').update(text).digest('base64url').slice(0, length);
}
