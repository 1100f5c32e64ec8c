/** Converts the undo journal of a job. Each step can be repeated, and a current journal is only read. */
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { TEMPORARY_NAME } from '../base/disk/durable.ts';
import { unlessMissing } from '../base/disk/local-file.ts';
import { parseJsonOrNull } from '../base/formats/parse.ts';
import type { JobFolder } from '../base/runtime/job.ts';
import { DELETION, entryOf, JOURNAL_FILE, UndoJournal, type WriteEntry } from '../data/undo/journal.ts';
import { keyId } from '../shared/same-key.ts';

/** The first format of a table change did not count these. */
export const NO_TABLE_COUNTS = { changed: 0, hereOnly: 0, conflicted: 0 };

const ENTRY = v.looseObject({ kind: v.string() });
const REMOVED_KEY = v.object({ bucket: v.string(), key: v.string(), dots: v.array(v.string()) });

export async function migrateJournal(job: JobFolder, jobKind: string): Promise<void> {
  // An interrupted rewrite leaves a copy of the replaced values, which emptying the Trash would not erase.
  for (const name of (await unlessMissing(readdir(job.folder))) ?? [])
    if (TEMPORARY_NAME.test(name)) await rm(join(job.folder, name), { force: true });
  const path = join(job.folder, JOURNAL_FILE);
  if (await hasOldLine(job, path, jobKind))
    await job.files.rewriteLines(path, (line) => convertLine(line, jobKind) ?? line.toString());
  if (jobKind === 'copy') await journalRemovedKeys(job);
}

async function hasOldLine({ files }: JobFolder, path: string, jobKind: string): Promise<boolean> {
  for await (const { bytes } of files.lines(path)) if (convertLine(bytes, jobKind) !== undefined) return true;
  return false;
}

/** Returns `undefined` for a line that is current, torn or erased. */
function convertLine(line: Buffer, jobKind: string): string | undefined {
  const entry = parseJsonOrNull(ENTRY, line.toString());
  const change = entry === null ? undefined : changeOf(entry, jobKind);
  return change && JSON.stringify({ ...entry, ...change });
}

function changeOf(entry: v.InferOutput<typeof ENTRY>, jobKind: string): object | undefined {
  const { kind, before = [], marks = null, tally } = entry;
  // Release 0.3 saved one replaced value or none, and no marks.
  if (kind === 'write' && !(Array.isArray(entry['before']) && 'marks' in entry))
    return { before: [before].flat(), marks };
  if (kind === 'schema' && !('used' in entry)) return { used: [] };
  if (kind !== 'progress' || jobKind !== 'table-change' || !v.is(v.looseObject({}), tally)) return undefined;
  const isComplete = Object.keys(NO_TABLE_COUNTS).every((name) => name in tally);
  return isComplete ? undefined : { tally: { ...NO_TABLE_COUNTS, ...tally } };
}

/** A move to another team of release 0.3 listed the deleted keys in a file of their own, without their values. */
async function journalRemovedKeys(job: JobFolder): Promise<void> {
  const path = join(job.folder, 'removed.jsonl');
  const entries = new Map<string, WriteEntry>();
  for await (const { bytes } of job.files.lines(path)) {
    const removed = parseJsonOrNull(REMOVED_KEY, bytes.toString());
    // The key of a torn line was never deleted.
    if (removed !== null)
      entries.set(keyId(removed), { ...entryOf(removed, [], DELETION), dots: removed.dots.join(), marks: null });
  }
  if (entries.size === 0) return;
  const journal = new UndoJournal(job);
  for await (const entry of journal.entries()) if (entry.kind === 'write') entries.delete(keyId(entry));
  await journal.append([...entries.values()]);
  await job.files.remove(path);
}
