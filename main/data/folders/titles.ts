/**
 * The titles of top-level folders, in the bucket `.ringleaf-titles`, whose keys are bucket names. A value has one
 * register `title TEXT` for each title that the folder has had. The highest stamp marks the current title, so
 * concurrent renames have one winner, and the loser remains as a former title.
 */
import type { FolderTitle, TitledFolder } from '../../contract/index.ts';
import { listPages, readKeysInGroups } from '../../base/engine/every-key.ts';
import type { FolderTitles } from '../../shared/folder-titles.ts';
import { type Access, type Change, RegisterBucket } from '../../base/engine/register-bucket.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { joinRegisters, pathKey, type Registers } from '../../base/formats/registers.ts';
import { TITLES_BUCKET } from '../../base/formats/internal-buckets.ts';

export const TITLES = new RegisterBucket(TITLES_BUCKET);
/** The titles that a folder remembers, including the current one. */
export const TITLES_MAX = 100;

interface Stamped {
  readonly title: string;
  readonly stamp: number;
}

export async function readTitle(engine: KeyEngine, bucket: string, access: Access = {}): Promise<TitledFolder> {
  const { registers } = await TITLES.read(engine, bucket, access);
  const [title = bucket, ...formerTitles] = titlesIn(registers).map((one) => one.title);
  return { bucket, title, formerTitles };
}

/** Reads this device's copy. A team without titles has not set up the bucket, and needs no read. */
export async function listTitles(engine: KeyEngine): Promise<FolderTitles> {
  if (!isSetUp(engine, TITLES_BUCKET)) return [];
  const folders: TitledFolder[] = [];
  for await (const { entries } of listPages(engine, { bucket: TITLES_BUCKET, prefix: '', isHere: true })) {
    const buckets = entries.map(({ key }) => key);
    for await (const { found } of readKeysInGroups(buckets, (bucket) => readTitle(engine, bucket))) folders.push(found);
  }
  return folders;
}

/** @throws ApiError `NEEDS_UPDATE` for a later release's format. */
export async function setTitle(engine: KeyEngine, { bucket, title }: FolderTitle, access: Access): Promise<void> {
  const change: Change = (registers, stampAfter) => {
    const [current = { title: bucket, stamp: 0 }] = titlesIn(registers);
    return current.title === title ? registers : withTitles(registers, [{ title, stamp: stampAfter(current.stamp) }]);
  };
  await TITLES.update(engine, bucket, change, access);
}

/** Like `setTitle`, for a new or imported folder. It keeps an existing title, and yields to a concurrent rename. */
export async function initializeTitle(engine: KeyEngine, folder: TitledFolder): Promise<void> {
  const titles = [folder.title, ...folder.formerTitles].toReversed().map((title, stamp) => ({ title, stamp }));
  await TITLES.update(engine, folder.bucket, (stored) =>
    titlesIn(stored).length > 0 ? stored : withTitles(stored, titles),
  );
}

function withTitles(registers: Registers, titles: readonly Stamped[]): Registers {
  const added = titles.map(({ title, stamp }) => ({ path: ['title', title], stamp, value: true }));
  const joined = new Map(joinRegisters([registers, new Map(added.map((one) => [pathKey(one.path), one]))]));
  for (const { title } of titlesIn(joined).slice(TITLES_MAX)) joined.delete(pathKey(['title', title]));
  return joined;
}

/** Newest first. */
function titlesIn(registers: Registers): readonly Stamped[] {
  return [...registers.values()]
    .flatMap(({ path: [kind, title = ''], stamp }) => (kind === 'title' && title !== '' ? [{ title, stamp }] : []))
    .sort((a, b) => b.stamp - a.stamp || (a.title < b.title ? 1 : -1));
}
