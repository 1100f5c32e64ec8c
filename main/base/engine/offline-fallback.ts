/**
 * The offline fallback: a request that finds no quorum is repeated with whichever devices are reachable. Such a write
 * is handed off when the offline devices return. The window always uses the fallback; other clients must opt in.
 */
import { randomUUID } from 'node:crypto';
import type { WriteOptions } from '../../contract/index.ts';
import { hasCode } from '../../shared/reads.ts';

/** Runs a write according to its `fallback` option. Both attempts share a write id, so they cannot become siblings. */
export function withFallback<Options extends WriteOptions, T>(
  params: Options,
  write: (options: Omit<Options, 'fallback'>) => Promise<T>,
): Promise<T> {
  if (params.fallback === undefined) return write(params);
  const { fallback, ...options } = params;
  if (!fallback) return write(options);
  const identified = { writeId: randomUUID(), ...options };
  return orWithoutQuorum(
    () => write(identified),
    () => write({ ...identified, w: 'any' }),
  );
}

export async function orWithoutQuorum<T>(withQuorum: () => Promise<T>, withoutQuorum: () => Promise<T>): Promise<T> {
  try {
    return await withQuorum();
  } catch (error) {
    if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
    return withoutQuorum();
  }
}
