/**
 * An editor may have loaded a file before the mirror replaced it. If it then saves a count that the mirror has changed,
 * the number is either a stocktaking or outdated, and only the user knows which.
 */
import { buffer } from 'node:stream/consumers';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { hasMovementsOf, parseDecimal } from '../../base/formats/movements.ts';
import { utf8TextOf } from '../../data/moves/record/counted.ts';
import { isFollowedIn } from '../../data/moves/ports.ts';
import { withField } from '../../shared/fields/record.ts';
import type { Entry } from './ledger.ts';
import { contextReplacedBySave, type Version } from './versions.ts';
import type { Workspace } from './workspace.ts';
import { fieldsOfText } from '../../shared/fields/resolved-record.ts';

/** The `newNumbers` of the main file that shows `version` in place of `entries`. */
export async function computeNewNumbers(
  { bucket, disk, team }: Workspace,
  entries: readonly Entry[],
  version: Version,
): Promise<Entry['newNumbers']> {
  if (entries.length === 0 || !isJsonType(version.contentType) || !isFollowedIn(team.moves, bucket)) return undefined;
  const main = entries.find(({ role, size }) => role === 'main' && size <= VALUE_BYTES_MAX);
  // Without a main file, the user has deleted it to resolve a conflict, and an editor may still have its text.
  const bytes = main && (await buffer(disk.read(main.path, { start: 0, end: main.size })).catch(() => undefined));
  const shown = writtenIn(bytes?.toString());
  for (const [field] of main?.newNumbers ?? []) shown.delete(field);
  const numbers = [...writtenIn(utf8TextOf(version))].filter(
    ([field, written]) => parseDecimal(written) !== undefined && shown.get(field) !== written,
  );
  return numbers.length === 0 ? undefined : numbers;
}

/** The save with the team's numbers in place of the counts that may be outdated. `undefined` if it has none. */
export async function withCurrentCounts(
  { bucket, team }: Workspace,
  entry: Entry,
  value: Uint8Array | undefined,
): Promise<Uint8Array | undefined> {
  const text = entry.newNumbers && utf8TextOf({ value, contentType: entry.contentType });
  if (text === undefined || fieldsOfText(text) === undefined) return undefined;
  const saved = writtenIn(text);
  const changed = entry.newNumbers?.filter(([field, written]) => Number(saved.get(field)) !== Number(written)) ?? [];
  if (changed.length === 0) return undefined;
  const [declared, seen] = [await team.readCountFields(bucket), contextReplacedBySave(bucket, entry)];
  const counts = changed.filter(([field]) => declared.includes(field) || hasMovementsOf(seen, field));
  if (counts.length === 0) return undefined;
  return Buffer.from(counts.reduce((source, [field, written]) => withField(source, field, written), text));
}

function writtenIn(text = ''): Map<string, string> {
  return new Map(fieldsOfText(text)?.map(({ name, written }) => [name, written]));
}
