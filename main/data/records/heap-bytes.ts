/** Upper bounds on the memory of strings and parsed JSON in a 64-bit V8. Pointer compression only lowers the sizes. */
import type { TableRow } from '../../shared/table/rows.ts';

type Values = TableRow['values'];

const SLOT_BYTES = 8;
const NUMBER_BYTES = 16;
const STRING_BYTES = 16;
/** `JSON.parse` enters names and short strings in V8's string table. */
const INTERNED_BYTES = 16;
const ARRAY_BYTES = 48;
/** An object with unused slots, without its hidden class. */
const OBJECT_BYTES = 64;
/** The headers of a hidden class, its descriptors and its enumeration cache, or those of a dictionary. */
const CLASS_BYTES = 192;
/** An entry of a dictionary that is a third full. A descriptor takes less. */
const ENTRY_BYTES = 72;
/** Each field of a new shape adds a hidden class and a transition. */
const TRANSITION_BYTES = 96;
/** A numeric name is an index into an array with holes. */
const ELEMENT_BYTES = 320;
/** V8 may turn an object with more assigned fields into a dictionary. */
const FAST_FIELDS_MAX = 12;
const CONSTRUCTOR_BYTES = 512;
/** Rows of further shapes are counted as if they shared nothing. */
const SHAPES_MAX = 256;

/** For a string that V8 may store with two bytes a character, whatever it contains. */
export function wideStringBytes(length: number): number {
  return STRING_BYTES + SLOT_BYTES * Math.ceil((2 * length) / SLOT_BYTES);
}

/** For a decoded or parsed string. V8 stores it with one byte a character if it is Latin-1. */
export function stringBytes(text: string): number {
  return wideStringBytes(/[\u0100-\uffff]/.test(text) ? text.length : text.length / 2);
}

/** Counts the field names of a table's rows once for each shape, which is a list of names. */
export class Shapes {
  readonly #constructors = new Map<string, new () => object>();
  readonly #reserve: (bytes: number) => boolean;

  /** @param reserve Returns whether the table may keep a new shape of this size. */
  constructor(reserve: (bytes: number) => boolean) {
    this.#reserve = reserve;
  }

  /** Returns equal values, and their memory without what they share with other rows. */
  share(values: Values): { readonly values: Values; readonly bytes: number } {
    const names = Object.keys(values);
    const Shape = this.#constructorOf(names);
    if (Shape === undefined) return { values, bytes: jsonBytes([values]) };
    const bytes = OBJECT_BYTES + jsonBytes(Object.values(values));
    if (names.length > FAST_FIELDS_MAX) return { values, bytes: bytes + CLASS_BYTES + names.length * ENTRY_BYTES };
    return { values: Object.assign(new Shape(), values), bytes };
  }

  #constructorOf(names: readonly string[]): (new () => object) | undefined {
    const id = JSON.stringify(names);
    const known = this.#constructors.get(id);
    if (known !== undefined || this.#constructors.size === SHAPES_MAX) return known;
    if (names.some((name) => mayBeIndex(name) || name === '__proto__')) return undefined;
    // A field can change its representation twice, and older rows then keep the outdated hidden classes.
    const versions = 1 + 2 * Math.min(names.length, FAST_FIELDS_MAX);
    if (!this.#reserve(CONSTRUCTOR_BYTES + wideStringBytes(id.length) + versions * shapeBytes(names))) return undefined;
    const Shape = plainConstructor();
    this.#constructors.set(id, Shape);
    return Shape;
  }
}

/**
 * Returns a constructor of plain objects that has its own tree of hidden classes. The results of `JSON.parse` stop
 * sharing theirs once the process has too many shapes.
 */
function plainConstructor(): new () => object {
  function Shape(): void {
    // The caller assigns the fields.
  }
  Shape.prototype = Object.prototype;
  return Shape as unknown as new () => object;
}

/** The memory of values that share nothing. Empties `pending`. */
function jsonBytes(pending: unknown[]): number {
  let bytes = 0;
  while (pending.length > 0) {
    const value = pending.pop();
    bytes += SLOT_BYTES;
    if (typeof value === 'string') bytes += INTERNED_BYTES + stringBytes(value);
    else if (typeof value === 'number') bytes += NUMBER_BYTES;
    else if (typeof value === 'object' && value !== null) {
      bytes += Array.isArray(value) ? ARRAY_BYTES : OBJECT_BYTES + shapeBytes(Object.keys(value));
      for (const inner of Object.values(value)) pending.push(inner);
    }
  }
  return bytes;
}

function shapeBytes(names: readonly string[]): number {
  let bytes = CLASS_BYTES;
  for (const name of names)
    bytes += (mayBeIndex(name) ? ELEMENT_BYTES : ENTRY_BYTES + TRANSITION_BYTES) + INTERNED_BYTES + stringBytes(name);
  return bytes;
}

function mayBeIndex(name: string): boolean {
  return /^\d+$/.test(name);
}
