/** The final siblings of every key, by key id. */
import type { WriteRecord } from './history.ts';

export type Shown = ReadonlyMap<string, readonly WriteRecord[]>;

export function showsWrite(shown: Shown, { id, ref }: WriteRecord): boolean {
  return shown.get(ref.id)?.some((write) => write.id === id) === true;
}
