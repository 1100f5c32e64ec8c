/**
 * Prepares tables for LevelDB's repair, which ignores checksums and aborts the process on a truncated key or an empty
 * table. It therefore gets patched copies that are readable throughout.
 */
import { constants, copyFileSync, linkSync, writeFileSync } from 'node:fs';
import { setImmediate as turn } from 'node:timers/promises';
import { StoreUnavailableError } from '../base/errors.ts';
import { mayHaveObjects } from '../base/keyspace.ts';
import { inspectTable } from './inspect-table.ts';
import { type ReadAt, readTableFile } from './read-table.ts';
import { FOOTER_BYTES, sliceTableBlock, decompressBlock, readEntries, readFooter, readIndex } from './table-format.ts';

/** A shorter file cannot hold a row in addition to its footer. */
const LENGTH_MIN = 2 * FOOTER_BYTES;

/**
 * Writes a table with the rows of all intact blocks to `to`, unless there are none. The source is unchanged.
 * @returns Whether objects were lost. A file without a footer does not count, because a killed compaction leaves such
 * files.
 */
export async function copyIntactBlocks(from: string, to: string, read: ReadAt): Promise<boolean> {
  const table = await readTableFile(from, read);
  if (table === undefined) throw new StoreUnavailableError(`${from} cannot be read`);
  const { bytes, hasGaps } = table;
  if (bytes.length < LENGTH_MIN) return false;
  let [isIntact, omitsRows] = [!hasGaps, false];
  for (const finding of inspectTable(bytes, bytes.length)) {
    if (finding === undefined) {
      await turn();
      continue;
    }
    const patch = finding.correction ?? finding.hollow ?? finding.fence;
    bytes.set(patch.bytes, patch.offset);
    isIntact = false;
    omitsRows ||= finding.correction === undefined && finding.rows !== undefined && mayHaveObjects(finding.rows);
  }
  if (!hasRows(bytes)) return omitsRows;
  if (isIntact) linkOrCopy(from, to);
  else writeFileSync(to, bytes, { mode: 0o600 });
  return omitsRows;
}

/** LevelDB never modifies a finished file, so two directories can share it. */
export function linkOrCopy(from: string, to: string): void {
  try {
    linkSync(from, to);
  } catch {
    // Some file systems do not support hard links.
    copyFileSync(from, to, constants.COPYFILE_FICLONE);
  }
}

function hasRows(table: Buffer): boolean {
  const footer = readFooter(table.subarray(-FOOTER_BYTES), table.length);
  const index = footer && decompressBlock(sliceTableBlock(table, footer.index));
  return ((index && readIndex(index)) ?? []).some((handle) => {
    const content = decompressBlock(sliceTableBlock(table, handle));
    return content !== undefined && (readEntries(content) ?? []).length > 0;
  });
}
