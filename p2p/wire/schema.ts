/**
 * Schemas for wire values. One declaration provides the type, an encoder, and a decoder that checks every length before
 * allocating. Both enforce the same limits: the encoder throws a RangeError for anything the decoder would reject.
 * Decoding yields plain objects with only the declared fields.
 */
import type { ByteReader } from '../bytes/byte-reader.ts';
import { MalformedError } from '../bytes/byte-reader.ts';
import type { ByteWriter } from '../bytes/byte-writer.ts';
import { invariant } from '../bytes/invariant.ts';

export interface Schema<T> {
  readonly write: (writer: ByteWriter, value: T) => void;
  /** @throws MalformedError */
  readonly read: (reader: ByteReader) => T;
}

export type Decoded<S> = S extends Schema<infer T> ? T : never;

export function uint(max = Number.MAX_SAFE_INTEGER): Schema<number> {
  return { write: (writer, value) => void writer.varint(value, max), read: (reader) => reader.varint(max) };
}

export const float: Schema<number> = {
  write: (writer, value) => {
    if (!Number.isFinite(value)) throw new RangeError(`not a finite number: ${value}`);
    writer.f64(value);
  },
  read: (reader) => {
    const value = reader.f64();
    if (!Number.isFinite(value)) throw new MalformedError('a number is not finite');
    return value;
  },
};

export const flag: Schema<boolean> = {
  write: (writer, value) => void writer.u8(value ? 1 : 0),
  read: (reader) => reader.flag(),
};

export function wireText(maxBytes: number): Schema<string> {
  return { write: (writer, value) => void writer.text(value, maxBytes), read: (reader) => reader.text(maxBytes) };
}

/** Decodes to a view into the frame. Copy it if it is kept for long. */
export function bytes(max: number): Schema<Uint8Array> {
  return { write: (writer, value) => void writer.bytes(value, max), read: (reader) => reader.bytes(max) };
}

export function wireOptional<T>(schema: Schema<T>): Schema<T | undefined> {
  return {
    write: (writer, value) => {
      writer.u8(value === undefined ? 0 : 1);
      if (value !== undefined) schema.write(writer, value);
    },
    read: (reader) => (reader.flag() ? schema.read(reader) : undefined),
  };
}

export function wireList<T>(schema: Schema<T>, max: number): Schema<readonly T[]> {
  return {
    write: (writer, values) => {
      writer.varint(values.length, max);
      for (const value of values) schema.write(writer, value);
    },
    read: (reader) => {
      const values: T[] = [];
      for (let left = reader.varint(max); left > 0; left -= 1) values.push(schema.read(reader));
      return values;
    },
  };
}

/** A strictly increasing list of numbers, delta-encoded. */
export function ascending(max: number, lengthMax: number): Schema<readonly number[]> {
  return {
    write: (writer, values) => {
      writer.varint(values.length, lengthMax);
      for (const [index, value] of values.entries()) {
        if (value > max) throw new RangeError(`${value} exceeds the maximum of ${max}`);
        writer.varint(index === 0 ? value : value - (values[index - 1] ?? 0) - 1);
      }
    },
    read: (reader) => {
      const values: number[] = [];
      let least = 0;
      for (let left = reader.varint(lengthMax); left > 0; left -= 1) {
        const value = least + reader.varint(max);
        if (value > max) throw new MalformedError('a number is too large');
        values.push(value);
        least = value + 1;
      }
      return values;
    },
  };
}

/** `count` hashes of `width` bytes, mostly zero. Encoded as a bitmap followed by the non-zero hashes. */
export function sparse(count: number, width: number): Schema<Uint8Array> {
  const isZero = (bytes: Uint8Array): boolean => bytes.every((byte) => byte === 0);
  const at = (bytes: Uint8Array, index: number): Uint8Array => bytes.subarray(index * width, (index + 1) * width);
  return {
    write: (writer, bytes) => {
      const mask = new Uint8Array(Math.ceil(count / 8));
      const kept: Uint8Array[] = [];
      for (let index = 0; index < count; index += 1) {
        if (isZero(at(bytes, index))) continue;
        mask[index >> 3] = (mask[index >> 3] ?? 0) | (1 << (index & 7));
        kept.push(at(bytes, index));
      }
      writer.raw(mask);
      for (const hash of kept) writer.raw(hash);
    },
    read: (reader) => {
      const mask = reader.raw(Math.ceil(count / 8));
      const bytes = new Uint8Array(count * width);
      for (let index = 0; index < count; index += 1) {
        if ((((mask[index >> 3] ?? 0) >> (index & 7)) & 1) === 0) continue;
        const hash = reader.raw(width);
        if (isZero(hash)) throw new MalformedError('a hash marked as non-zero is zero');
        bytes.set(hash, index * width);
      }
      return bytes;
    },
  };
}

export function oneOf<const T extends string>(...words: readonly T[]): Schema<T> {
  return {
    write: (writer, value) => {
      if (!words.includes(value)) throw new RangeError(`not one of ${words.join(', ')}: ${value}`);
      writer.u8(words.indexOf(value));
    },
    read: (reader) => {
      const word = words[reader.u8()];
      if (word === undefined) throw new MalformedError('unknown enum value');
      return word;
    },
  };
}

type Fields = Readonly<Record<string, Schema<never>>>;
/** The value that a struct of these fields has. */
export type Struct<F> = { readonly [K in keyof F]: F[K] extends Schema<infer T> ? T : never };

/** Fields in the order of their declaration. */
export function struct<F extends { readonly [K in keyof F]: F[K] } & object>(fields: F): Schema<Struct<F>> {
  const entries = Object.entries(fields as unknown as Fields);
  return {
    write: (writer, value) => {
      const record = value as Readonly<Record<string, never>>;
      for (const [name, schema] of entries) schema.write(writer, record[name] as never);
    },
    read: (reader) => {
      const record: Record<string, unknown> = {};
      for (const [name, schema] of entries) record[name] = schema.read(reader);
      return record as Struct<F>;
    },
  };
}

type Variants = Readonly<Record<string, { readonly number: number; readonly schema: object }>>;
/** `{ kind, …fields }` for each variant. */
export type Variant<V extends Variants> = { [K in keyof V]: { readonly kind: K } & Decoded<V[K]['schema']> }[keyof V];

/** One of several structs: its number in one byte, then its fields. */
export function variant<V extends Variants>(variants: V): Schema<Variant<V>> {
  const all = Object.entries(variants).map(([kind, { number, schema }]) => ({
    kind,
    number,
    schema: schema as Schema<Record<string, unknown>>,
  }));
  const byKind = new Map<PropertyKey, (typeof all)[number]>(all.map((one) => [one.kind, one]));
  const byNumber = new Map(all.map((one) => [one.number, one]));
  invariant(byNumber.size === all.length, 'message kinds must have distinct numbers');
  return {
    write: (writer, value) => {
      const found = byKind.get(value.kind);
      if (found === undefined) throw new RangeError(`message kind ${String(value.kind)} is not allowed here`);
      found.schema.write(writer.u8(found.number), value);
    },
    read: (reader) => {
      const number = reader.u8();
      const found = byNumber.get(number);
      if (found === undefined) throw new MalformedError(`message kind ${number} is unknown`);
      const fields = found.schema.read(reader);
      fields['kind'] = found.kind;
      return fields as Variant<V>;
    },
  };
}
