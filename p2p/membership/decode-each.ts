/** Decodes a list of records, skipping malformed ones without affecting the rest. */
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';
import type { Schema } from '../wire/schema.ts';

/** @param from The source, named in the trace event for each rejected record. */
export function decodeEach<T>(
  kernel: Kernel,
  from: MemberId,
  parts: readonly Uint8Array[],
  decode: (bytes: Uint8Array) => T,
): readonly T[] {
  return parts.flatMap((bytes) => {
    try {
      return [decode(bytes)];
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      kernel.emit({ kind: 'trace', event: { kind: 'rejected', from, reason: error.message } });
      return [];
    }
  });
}

/** Decodes the remembered row with this name. Returns `undefined` if it is missing or malformed. */
export function decodeRow<T>(
  kernel: Kernel,
  self: MemberId,
  remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[],
  name: string,
  schema: Schema<T>,
): T | undefined {
  const rows = remembered.filter((row) => row.name === name).map(({ bytes }) => bytes);
  return decodeEach(kernel, self, rows, (bytes) => schema.read(new ByteReader(bytes)))[0];
}
