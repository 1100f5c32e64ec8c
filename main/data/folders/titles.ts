/**
 * The titles of top-level folders, in the bucket `.ringleaf-titles`, whose keys are bucket names. A value has one
 * register `title TEXT` for each title that the folder has had. The highest stamp marks the current title, so
 * concurrent renames have one winner, and the loser remains as a former title.
 */
import { TITLES_BUCKET } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { FolderTitle, TitledFolder } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages, readKeys } from '../../base/engine/every-key.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { FolderTitles } from '../../shared/folder-titles.ts';
import {
  keepRegistersJoined,
  readRegisters,
  REGISTER_SETTINGS,
  setUpRegisters,
  writeRegisters,
  type Access,
  type RegisterEngine,
} from '../columns/register-keys.ts';
import { encode, join, pathKey, type Registers } from '../columns/registers.ts';

/** The titles that a folder remembers, including the current one. */
export const TITLES_MAX = 100;

interface Stamped {
  readonly title: string;
  readonly stamp: number;
}

export async function readTitle(engine: RegisterEngine, bucket: string, access: Access = {}): Promise<TitledFolder> {
  const { registers } = await readRegisters(engine, { bucket: TITLES_BUCKET, key: bucket }, access);
  const [title = bucket, ...formerTitles] = titlesIn(registers).map((one) => one.title);
  return { bucket, title, formerTitles };
}

/** Reads this device's copy. A team without titles has not set up the bucket, and needs no read. */
export async function listTitles(engine: RegisterEngine & Pick<Engine, 'bucketSettings'>): Promise<FolderTitles> {
  if (engine.bucketSettings(TITLES_BUCKET).n !== REGISTER_SETTINGS.n) return [];
  const folders: TitledFolder[] = [];
  for await (const { entries } of listPages(engine, { bucket: TITLES_BUCKET, prefix: '', isHere: true })) {
    const buckets = entries.map(({ key }) => key);
    for await (const { found } of readKeys(buckets, (bucket) => readTitle(engine, bucket))) folders.push(found);
  }
  return folders;
}

/** The team must have reached the level of titles. @throws ApiError `NEEDS_UPDATE` for a later release's format. */
export function setTitle(engine: RegisterEngine, { bucket, title }: FolderTitle, access: Access): Promise<void> {
  return addTitles(engine, bucket, access, ([current = { title: bucket, stamp: 0 }]) =>
    current.title === title ? [] : [{ title, stamp: Math.max(Math.floor(engine.clock.wallMs()), current.stamp + 1) }],
  );
}

/** Like `setTitle`, for a new or imported folder. It keeps an existing title, and yields to a concurrent rename. */
export function initializeTitle(engine: RegisterEngine, folder: TitledFolder): Promise<void> {
  const titles = [folder.title, ...folder.formerTitles].toReversed().map((title, stamp) => ({ title, stamp }));
  return addTitles(engine, folder.bucket, {}, (stored) => (stored.length > 0 ? [] : titles));
}

/** Joins concurrent renames, and reports each change to the member's clients. */
export function followTitles(scope: Scope, engine: Engine): void {
  keepRegistersJoined(scope, engine, TITLES_BUCKET);
  scope.onStop(engine.onKeyChange(TITLES_BUCKET, (bucket) => scope.emit({ type: 'title', bucket })));
}

function addTitles(
  engine: RegisterEngine,
  bucket: string,
  access: Access,
  additionsTo: (stored: readonly Stamped[]) => readonly Stamped[],
): Promise<void> {
  const name = { bucket: TITLES_BUCKET, key: bucket };
  return engine.keyOrder.run(name, async () => {
    // Until the bucket has its settings, this device may not own the key, and could not read it alone.
    await setUpRegisters(engine, TITLES_BUCKET);
    const { registers, context, hasLaterFormat } = await readRegisters(engine, name, access);
    if (hasLaterFormat)
      throw new ApiError('NEEDS_UPDATE', 'A later release of Ringleaf wrote this title. Update this device.');
    const added = additionsTo(titlesIn(registers)).map(({ title, stamp }) => ({
      path: ['title', title],
      stamp,
      value: true,
    }));
    if (added.length === 0) return;
    const joined = new Map(join([registers, new Map(added.map((one) => [pathKey(one.path), one]))]));
    for (const { title } of titlesIn(joined).slice(TITLES_MAX)) joined.delete(pathKey(['title', title]));
    await writeRegisters(engine, { ...name, text: encode(joined), context }, access);
  });
}

/** Newest first. */
function titlesIn(registers: Registers): readonly Stamped[] {
  return [...registers.values()]
    .flatMap(({ path: [kind, title = ''], stamp }) => (kind === 'title' && title !== '' ? [{ title, stamp }] : []))
    .sort((a, b) => b.stamp - a.stamp || (a.title < b.title ? 1 : -1));
}
