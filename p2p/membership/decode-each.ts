/** Decodes a list of records, skipping malformed ones without affecting the rest. */
import { MalformedError } from '../bytes/byte-reader.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';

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
