/** `JSON.stringify` and `JSON.parse` for values that must come back as they were. */
import { types } from 'node:util';
import { roundedIntegers } from '../shared/rounded-integers.ts';

/** Objects of these classes have contents beyond their fields. */
const CONTAINER = /^\[object (Map|Set|Promise|Error|RegExp)\]$/;

/** The path to a value and its kind, such as `.tags[0] (Set)`. */
type Loss = string;

/** @throws TypeError if JSON would drop or replace a part of the value, other than an `undefined` field. */
export function stringifyExactly(value: unknown): string {
  // This also refuses a cycle, so the search below ends.
  const source = JSON.stringify(value);
  const loss = findLoss(value, '');
  if (loss === undefined) return source;
  throw new TypeError(`JSON cannot store value${loss}. Await a promise, and convert other values to plain data.`);
}

/** @throws if the text is not JSON, or has an integer whose digits would change if it were written back. */
export function parseExactly(source: string): unknown {
  const value: unknown = JSON.parse(source);
  const [rounded] = roundedIntegers(source);
  if (rounded === undefined) return value;
  throw new RangeError(`JavaScript would change the integer ${rounded}. Use patch(), or a handle with as: 'text'.`);
}

/** A replacer could do the same, but makes `JSON.stringify` several times slower. */
function findLoss(given: unknown, key: string | number, isField = false): Loss | undefined {
  if (isScalar(given)) return undefined;
  const { toJSON } = (given ?? {}) as { readonly toJSON?: unknown };
  const value: unknown = typeof toJSON === 'function' ? toJSON.call(given, String(key)) : given;
  if (value === null) return types.isDate(given) ? ' (Invalid Date)' : undefined;
  if (typeof value !== 'object') {
    const isKept = isScalar(value) || (isField && value === undefined);
    return isKept ? undefined : ` (${typeof value === 'number' ? value : typeof value})`;
  }
  if (!Array.isArray(value)) return findObjectLoss(value);
  for (let index = 0; index < value.length; index += 1) {
    const loss = findLoss(value[index], index);
    if (loss !== undefined) return `[${index}]${loss}`;
  }
  return undefined;
}

function findObjectLoss(value: object): Loss | undefined {
  const names = Object.keys(value);
  if (Object.getPrototypeOf(value) !== Object.prototype) {
    if (types.isBoxedPrimitive(value)) return findLoss(value.valueOf(), '');
    const tag = Object.prototype.toString.call(value);
    if (CONTAINER.test(tag) || ArrayBuffer.isView(value) || (names.length === 0 && inheritsMembers(value)))
      return ` (${value.constructor?.name || tag})`;
  }
  for (const name of names) {
    const loss = findLoss((value as Record<string, unknown>)[name], name, true);
    if (loss !== undefined) return `.${name}${loss}`;
  }
  return undefined;
}

function isScalar(value: unknown): boolean {
  return typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value);
}

/** An instance with methods or getters but no fields keeps its state in private. Each realm has its own `Object`. */
function inheritsMembers(value: object): boolean {
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return false;
  return Object.getOwnPropertyNames(prototype).some((name) => name !== 'constructor') || inheritsMembers(prototype);
}
