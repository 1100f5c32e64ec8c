/** Reverts the writes in an import's journal. A key is reverted only while it has exactly the imported value. */
import type { KeyName } from '../../contract/index.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import type { BulkAccess } from '../../base/engine/offline-fallback.ts';
import { isDeparture, isLive } from '../../data/moves/writes.ts';
import { dotsOf, hashOfVersion, writeIdOf, type Journal, type WriteEntry } from './journal.ts';
import { keysOf, type Pass } from './ports.ts';
import { undeclareTable } from './tables.ts';
import { NO_TALLY, tallied, type Result, type Tally } from './tally.ts';
import { keyId } from '../../shared/same-key.ts';

/** Can be repeated. @throws the signal's reason, or an ApiError that concerns all keys. */
export async function undoImport(pass: Pass & { readonly keeps?: readonly KeyName[] }): Promise<void> {
  const { team, journal, signal, onTally } = pass;
  const keys = keysOf(pass);
  const writeId = writeIdOf(pass.id, 'undo');
  const keeps = new Set(pass.keeps?.map(keyId));
  const giveWay = createYielder();
  const further = await furtherVersions(journal);
  let tally: Tally = { ...NO_TALLY, kept: 0 };
  const group: WriteEntry[] = [];
  const revertOnce = async (entry: WriteEntry): Promise<Result> => {
    const versions = further.get(keyId(entry));
    // The key's first entry reverts all its versions.
    if (versions?.isTaken === true) return 'reverted';
    if (versions !== undefined) versions.isTaken = true;
    const options = { further: versions?.hashes ?? [], writeId, isKept: keeps.has(keyId(entry)) };
    return revert(keys, entry, options).catch((error: unknown) => ({ key: entry.key, error }));
  };
  const revertGroup = async (): Promise<void> => {
    await giveWay();
    signal.throwIfAborted();
    tally = tallied(tally, await Promise.all(group.splice(0).map(revertOnce)), team.log);
    onTally(tally);
  };
  for await (const entry of journal.entries())
    if (entry.kind === 'schema') await undeclareTable(pass, entry);
    else if (entry.kind === 'write' && group.push(entry) === UNSIZED_KEYS) await revertGroup();
  await revertGroup();
}

/** The hashes of the versions that were written beside another one, by key. */
async function furtherVersions(journal: Journal): Promise<Map<string, { hashes: string[]; isTaken?: true }>> {
  const found = new Map<string, { hashes: string[] }>();
  for await (const entry of journal.entries())
    if (entry.kind === 'write' && entry.isSibling === true)
      found.set(keyId(entry), { hashes: [...(found.get(keyId(entry))?.hashes ?? []), entry.hash] });
  return found;
}

async function revert(
  keys: BulkAccess,
  entry: WriteEntry,
  {
    further,
    writeId,
    isKept,
  }: { readonly further: readonly string[]; readonly writeId: string; readonly isKept: boolean },
): Promise<Result> {
  const { bucket, key, hash, dots, before } = entry;
  const { siblings, context } = await keys.read({ bucket, key });
  const earlier = { value: before && Buffer.from(before.value, 'base64'), contentType: before?.contentType ?? '' };
  const live = siblings.filter(isLive).map(hashOfVersion);
  const holdsOnly = (hashes: readonly string[]): boolean =>
    live.length > 0 && live.every((one) => hashes.includes(one));
  const isGone = live.length === 0 && !siblings.some(isDeparture);
  // The write was never made, or an earlier undo has reverted it.
  if (dotsOf(siblings) === dots || (before === undefined ? isGone : holdsOnly([hashOfVersion(earlier)])))
    return 'reverted';
  if (isKept || !holdsOnly([hash, ...further, ...(entry.isSibling === true ? [hashOfVersion(earlier)] : [])]))
    return 'kept';
  await keys.write({ bucket, key, context, writeId, ...earlier });
  return 'reverted';
}
