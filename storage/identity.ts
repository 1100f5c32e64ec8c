/**
 * The identity of a store.
 *
 * A dot (actor, counter) must name exactly one write forever; if two writes share a dot, one is silently lost. A
 * context also claims "all writes of this actor up to n", which holds only if the actor's disk has all of them. But
 * dots are sent before they are durable locally, and a disk can go back in time or be duplicated: by a crash before the
 * sync, a restored backup, a copied folder or a cloned machine. No data on the disk can distinguish it from its copy,
 * so every open takes a new random actor. This extends the epoch actors of Riak's vnodes. The cost is one more entry in
 * the context of each key that this member coordinates until the next open.
 *
 * The marker file still detects ordinary copies and restores immediately, without asking peers. Dots do not depend on
 * it; it shows that the store may be missing data that it once had.
 */
import { createHash, randomBytes } from 'node:crypto';
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StoreIdentity } from '../p2p/ports.ts';
import { type Database, type Operation, putOperation } from './level/database.ts';
import { StoreUnavailableError } from './base/errors.ts';
import { familyRange, systemKey } from './base/keyspace.ts';
import { placeMarker, prepareMarker, readMarker, withBirthTimeOf, withoutFolder } from './marker-file.ts';
import type { TableChecks } from './tables/table-checks.ts';
import { LOG_VERSION } from './rows/change-rows.ts';
import type { CompleteIndexes } from './rows/key-indexes.ts';

export const IDENTITY_KEY = systemKey('identity');
const ID_BYTES = 8;
/** The prefix of a file whose name records the number of an open that could not write its identity. */
const BOOT_FILE = 'ringleaf-boot-';
/** A new store has no keys, and writes always maintain the indexes of the Trash and of files. */
const NEW_INDEXES: CompleteIndexes = { live: [], trash: true, filesExcept: [] };

/** The identity row. */
export interface SavedIdentity {
  readonly actor: string;
  readonly boots: number;
  /** An upper bound on every counter that this actor has issued or may issue. */
  readonly leasedThrough: number;
  /** Set by `close` and cleared on open. */
  readonly clean: boolean;
  /** Set by `close` if no part file can be an orphan. */
  readonly isSwept?: boolean;
  /** Set by `close` and cleared on open. */
  readonly indexes?: CompleteIndexes;
  /**
   * The nonce of the boot since which the change log can have missed nothing. Releases without the log clear it on
   * open, and a restore, a loss or another `logVersion` replaces it.
   */
  readonly logEpoch: string;
  readonly logVersion?: number;
  readonly marker: string | undefined;
  /** The previous marker, which is still valid if a crash prevented the new one from being renamed into place. */
  readonly formerMarker?: string | undefined;
  /** Set by a conversion, whose directory is renamed before the next open. That open clears it. */
  readonly isRenamed?: boolean;
  /** The value of `boots` when the directory was last detected as copied or restored. */
  readonly restoredAt?: number;
}

export interface Opening {
  readonly identity: StoreIdentity;
  readonly saved: SavedIdentity;
}

/** Chooses a new actor. Call `saveOpening` before issuing any dot. */
export async function newOpening(
  dir: string,
  database: Database,
  { hasLost, hasGaps, warnings }: Pick<TableChecks, 'hasLost' | 'hasGaps' | 'warnings'>,
): Promise<Opening & { readonly mayHaveOrphans: boolean; readonly indexes: CompleteIndexes | undefined }> {
  const before = readIdentity(database);
  const isRestored = before === undefined ? await isDamaged(database) : isCopied(before, readMarker(dir));
  const boots =
    Math.max(before?.boots ?? 0, ...bootFiles(dir).map((name) => Number(name.slice(BOOT_FILE.length)) || 0)) + 1;
  // Opening the store writes a new marker, which hides the restore. Record the restore in the identity instead.
  const restoredAt = isRestored ? boots : (before?.restoredAt ?? 0);
  const bootNonce = randomBytes(ID_BYTES).toString('base64url');
  const saved: SavedIdentity = {
    actor: newActor(),
    boots,
    leasedThrough: 0,
    clean: false,
    logEpoch: !isRestored && !hasLost && before?.logVersion === LOG_VERSION ? before.logEpoch : bootNonce,
    logVersion: LOG_VERSION,
    marker: undefined,
    restoredAt,
  };
  const { actor } = saved;
  const wasClosed = before?.clean === true;
  return {
    identity: { actor, nextCounter: 1, boots, bootNonce, restoredAt, wasClosed, hasLost, hasGaps, warnings },
    saved,
    mayHaveOrphans: before?.isSwept !== true || isRestored || hasLost,
    indexes: isRestored || hasLost ? undefined : before === undefined ? NEW_INDEXES : before.indexes,
  };
}

/** Durably records the actor and that the store is open. */
export async function saveOpening(
  dir: string,
  database: Database,
  { identity, saved }: Opening,
): Promise<SavedIdentity> {
  const marked = await remember(dir, database, saved, identity.bootNonce);
  for (const name of bootFiles(dir)) rmSync(join(dir, name), { force: true });
  return marked;
}

/**
 * Records the number of an open on a full disk, in the name of an empty file. Peers would treat a repeated number as a
 * restored backup.
 */
export function noteBoot(dir: string, { identity }: Opening): void {
  try {
    writeFileSync(join(dir, `${BOOT_FILE}${identity.boots}`), '', { mode: 0o600 });
  } catch {
    // If this fails too, the next open compares everything with its peers, which is safe.
  }
}

function bootFiles(dir: string): readonly string[] {
  return readdirSync(dir).filter((name) => name.startsWith(BOOT_FILE));
}

/** Records a clean close, together with a new marker for this directory. */
export async function closeIdentity(dir: string, database: Database, saved: SavedIdentity): Promise<void> {
  await remember(dir, database, { ...saved, clean: true }, `${saved.actor} closed`);
}

async function remember(
  dir: string,
  database: Database,
  identity: SavedIdentity,
  text: string,
): Promise<SavedIdentity> {
  const formerMarker = readMarker(dir);
  const saved = { ...identity, marker: prepareMarker(dir, text), formerMarker };
  await database.write([identityOperation(saved)]);
  placeMarker(dir);
  const placed = { ...saved, marker: readMarker(dir) ?? saved.marker };
  if (placed.marker !== saved.marker) await database.write([identityOperation(placed)]);
  return placed;
}

/**
 * Gives a converted store its own marker file, and returns the payload of its identity row. The conversion of a copied
 * or restored store gets no marker, so its next open still detects the restore.
 */
export function transferIdentity(from: string, to: string, payload: Buffer): Buffer {
  const saved = JSON.parse(payload.toString()) as SavedIdentity;
  if (isCopied(saved, readMarker(from))) return payload;
  prepareMarker(to, randomBytes(ID_BYTES).toString('base64url'));
  placeMarker(to);
  const marker = readMarker(to);
  if (marker === undefined) throw new StoreUnavailableError('the new marker file cannot be read');
  return Buffer.from(
    JSON.stringify({ ...saved, marker, formerMarker: undefined, isRenamed: true } satisfies SavedIdentity),
  );
}

export function copyBootFiles(from: string, to: string): void {
  for (const name of bootFiles(from)) writeFileSync(join(to, name), '', { mode: 0o600, flush: true });
}

export function identityOperation(saved: SavedIdentity): Operation {
  return putOperation(IDENTITY_KEY, Buffer.from(JSON.stringify(saved)));
}

/** Mixes in the time, because virtual machines cloned while running may generate the same random bytes. */
function newActor(): string {
  const moment = `${process.pid} ${Date.now()} ${process.hrtime.bigint()}`;
  return createHash('sha256')
    .update(randomBytes(16))
    .update(moment)
    .digest()
    .subarray(0, ID_BYTES)
    .toString('base64url');
}

function readIdentity(database: Database): SavedIdentity | undefined {
  const payload = database.get(IDENTITY_KEY);
  return payload === undefined ? undefined : (JSON.parse(payload.toString()) as SavedIdentity);
}

/** Called when the identity row is missing. If the store has records, damage must have destroyed that row. */
async function isDamaged(database: Database): Promise<boolean> {
  const rows = await database.first(familyRange('o'), () => true);
  return rows !== undefined || database.corrupt > 0;
}

/** Whether this directory is a copy, or an older state, of the one that was last open. */
function isCopied({ marker, formerMarker, isRenamed }: SavedIdentity, found: string | undefined): boolean {
  // A rename can change a directory's inode (FAT) or birth time (NTFS).
  if (isRenamed === true && marker !== undefined && found !== undefined)
    return withoutFolder(marker) !== withoutFolder(found);
  // An earlier release, or a crash after the rename, leaves an inherited birth time unrecorded.
  const inherited = marker && formerMarker && withBirthTimeOf(marker, formerMarker);
  return found === undefined || ![marker, formerMarker, inherited].includes(found);
}
