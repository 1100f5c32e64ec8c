/** Converts a mirror's ledger of an earlier format. */
import { buffer } from 'node:stream/consumers';
import * as v from 'valibot';
import { VALUE_BYTES_MAX } from '../../p2p/bounds.ts';
import { asLastChanged } from '../../p2p/index.ts';
import { unless } from '../base/disk/local-file.ts';
import { isLockFile } from '../base/disk/lock-names.ts';
import { unlessUnreachable } from '../base/engine/outcomes.ts';
import { hashOfBytes } from '../base/formats/content-hash.ts';
import { savedRows, savedValueOrUndefined } from '../base/runtime/saved.ts';
import { databaseNameOf } from '../exchange/mirror/databases/side-files.ts';
import type { Entry } from '../exchange/mirror/ledger.ts';
import { MIRROR_FORMAT } from '../exchange/mirror/settings.ts';
import { addShown } from '../exchange/mirror/shown-versions.ts';
import { hashText } from '../exchange/mirror/text-hashes.ts';
import { isVersion } from '../exchange/mirror/versions.ts';
import type { Workspace } from '../exchange/mirror/workspace.ts';
import { withField } from '../shared/fields/record.ts';
import { fieldsOfText } from '../shared/fields/resolved-record.ts';

/** Up to format 2, a row listed the numbers that the mirror had changed since the last save, by field and as JSON. */
const WITH_NUMBERS = v.object({ path: v.string(), newNumbers: v.array(v.tuple([v.string(), v.string()])) });

export async function migrateLedger(space: Workspace): Promise<void> {
  const { ledger } = space;
  const { format } = ledger.settings;
  if (format === MIRROR_FORMAT) return;
  await convertNumbers(space);
  if (format !== undefined || (await markFetched(space)))
    await ledger.commit({ settings: { ...ledger.settings, format: MIRROR_FORMAT } });
}

/** The earlier numbers are unknown, so the file is taken to have shown `null` in their place. */
async function convertNumbers({ store, disk, ledger }: Workspace): Promise<void> {
  const set: Entry[] = [];
  const rows = await savedRows(store, `mirror-file/1/${ledger.settings.id}/`, { schema: WITH_NUMBERS }).all();
  for (const { path, newNumbers } of [...rows.values()].flatMap((read) => savedValueOrUndefined(read) ?? [])) {
    const entry = ledger.at(path);
    const bytes = await buffer(disk.read(path, { start: 0, end: VALUE_BYTES_MAX })).catch(unless('ENOENT', 'ENOTDIR'));
    const text = bytes?.toString() ?? '';
    if (entry === undefined || fieldsOfText(text) === undefined) continue;
    const [earlier, current] = [newNumbers.map(([field]) => [field, 'null'] as const), newNumbers].map((numbers) =>
      hashText(Buffer.from(numbers.reduce((source, [field, written]) => withField(source, field, written), text))),
    );
    set.push({ ...entry, shown: addShown(undefined, earlier, current) });
  }
  await ledger.commit({ set });
}

/**
 * Format 1 did not record whether the mirror or a program had written a file. Only locks and side files need the answer.
 * In doubt a program has written them, so that they protect their file. Returns false if a history is unreachable.
 */
async function markFetched({ bucket, ledger, team, changed }: Workspace): Promise<boolean> {
  const set: Entry[] = [];
  let isComplete = true;
  for (const entry of ledger.entries) {
    const { path, key, base, role } = entry;
    if (entry.isFetched || (!isLockFile(path) && databaseNameOf(key) === undefined)) continue;
    const history = await unlessUnreachable(team.moves.history({ bucket, key }));
    if (history === undefined || (history.siblings.length === 0 && history.away !== undefined)) {
      isComplete = false;
      continue;
    }
    const writers = [...history.siblings, ...history.versions]
      .filter((one) => isVersion(one) && hashOfBytes(one.value) === base)
      .map((one) => asLastChanged(one).writtenBy);
    if (role === 'copy' || (writers.length > 0 && writers.every((writer) => writer !== team.moves.self)))
      set.push({ ...entry, isFetched: true });
    changed.add(key);
  }
  await ledger.commit({ set });
  return isComplete;
}
