/** Writes the part files of a commit before the commit joins a group, so that no other write waits for them. */
import type { Mutation } from '../../p2p/ports.ts';
import type { KeyRef } from '../../p2p/types.ts';
import { objectKey } from '../base/keyspace.ts';
import { pointerIn } from '../rows/records.ts';
import { belongsInFile, type Pointer, pointsTo } from '../rows/pointer.ts';
import type { RowAssembler } from './row-assembler.ts';

/** The file for an object or a hint. */
export interface Placement {
  readonly pointer: Pointer;
  /** False if the file is that of the stored object. */
  readonly isNew: boolean;
}

export type Placements = ReadonlyMap<Mutation, Placement>;

type WithObject = Extract<Mutation, { readonly kind: 'object' | 'hint' }>;

export function needsFile(mutation: Mutation): mutation is WithObject {
  return (mutation.kind === 'object' || mutation.kind === 'hint') && belongsInFile(mutation.ref, mutation.object);
}

/** An object and its hints share one file. If this throws, no new file is left. */
export async function stagePartFiles(rows: RowAssembler, batch: readonly Mutation[]): Promise<Placements> {
  const placements = new Map<WithObject, Placement>();
  try {
    for (const mutation of batch.filter(needsFile)) {
      const [, twin] = [...placements].find(([earlier]) => isSameObject(earlier, mutation)) ?? [];
      placements.set(mutation, twin ?? (await place(rows, mutation.kind, mutation)));
    }
    return placements;
  } catch (error) {
    const names = newFiles(placements.values());
    await rows.files.remove(names);
    for (const name of names) rows.files.committed(name);
    throw error;
  }
}

/** A hint takes the stored object's file if that has the same bytes. */
export async function place(
  rows: RowAssembler,
  kind: WithObject['kind'],
  { ref, object }: { readonly ref: KeyRef; readonly object: Uint8Array },
): Promise<Placement> {
  const owner = objectKey(ref);
  const shared = kind === 'hint' ? await storedFile(rows, owner, object) : undefined;
  return { pointer: shared ?? (await rows.files.write(owner, object)), isNew: shared === undefined };
}

export function newFiles(placements: Iterable<Placement>): readonly string[] {
  return [...placements].flatMap(({ pointer, isNew }) => (isNew ? [pointer.name] : []));
}

async function storedFile(
  { database, files }: RowAssembler,
  owner: Buffer,
  object: Uint8Array,
): Promise<Pointer | undefined> {
  await database.ready();
  const row = database.get(owner);
  const pointer = row && pointerIn(owner, row);
  if (pointer === undefined || !pointsTo(pointer, object)) return undefined;
  const stored = await files.read(owner, pointer);
  return stored !== undefined && Buffer.compare(stored, object) === 0 ? pointer : undefined;
}

function isSameObject(a: WithObject, b: WithObject): boolean {
  return a.ref.id === b.ref.id && (a.object === b.object || Buffer.compare(a.object, b.object) === 0);
}
