/**
 * LevelDB's repair reads tables without their checksums, and ends the process at a key that damage has made too
 * short, or at a table without a row. So it is given copies that it can read from end to end.
 */
import { constants, copyFileSync, linkSync, writeFileSync } from 'node:fs';
import { setImmediate as turn } from 'node:timers/promises';
import { StoreUnavailableError } from '../base/errors.ts';
import { mayHaveObjects } from '../base/keyspace.ts';
import { inspectTable } from './inspect-table.ts';
import { type ReadAt, readTable } from './read-table.ts';
import { FOOTER_BYTES, blockAt, contentOf, readEntries, readFooter, readIndex } from './table-format.ts';

/** What has a row is longer: it has blocks beside its footer. */
const LENGTH_MIN = 2 * FOOTER_BYTES;

/**
 * Puts a table at `to` with all rows of intact blocks, if there is any. The file at `from` stays as it is.
 * @returns whether objects are left out. A file without an end says nothing: a compaction that was killed leaves such.
 */
export async function copySound(from: string, to: string, read: ReadAt): Promise<boolean> {
  const table = await readTable(from, read);
  if (table === undefined) throw new StoreUnavailableError(`${from} cannot be read`);
  const { bytes, hasGaps } = table;
  if (bytes.length < LENGTH_MIN) return false;
  let [isSound, leavesOut] = [!hasGaps, false];
  for (const finding of inspectTable(bytes, bytes.length)) {
    if (finding === undefined) {
      await turn();
      continue;
    }
    const patch = finding.mended ?? finding.hollow ?? finding.fence;
    bytes.set(patch.bytes, patch.offset);
    isSound = false;
    leavesOut ||= finding.mended === undefined && finding.rows !== undefined && mayHaveObjects(finding.rows);
  }
  if (!hasRows(bytes)) return leavesOut;
  if (isSound) linkOrCopy(from, to);
  else writeFileSync(to, bytes, { mode: 0o600 });
  return leavesOut;
}

/** LevelDB never changes a file that it has written, so both folders can have it. */
export function linkOrCopy(from: string, to: string): void {
  try {
    linkSync(from, to);
  } catch {
    // Some file systems have no links.
    copyFileSync(from, to, constants.COPYFILE_FICLONE);
  }
}

function hasRows(table: Buffer): boolean {
  const footer = readFooter(table.subarray(-FOOTER_BYTES), table.length);
  const index = footer && contentOf(blockAt(table, footer.index));
  return ((index && readIndex(index)) ?? []).some((handle) => {
    const content = contentOf(blockAt(table, handle));
    return content !== undefined && (readEntries(content) ?? []).length > 0;
  });
}
