/** Plans a deletion. A folder's file that a note elsewhere links to moves to that note's folder instead. */
import type { Keys } from '../../base/engine/keys.ts';
import type { DeletionItem, KeyName } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import { hasFileExtension } from '../../base/formats/name-type.ts';
import { isLive } from '../../base/formats/versions.ts';
import { isFile } from '../../shared/content-type.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import type { LinkedFile } from '../../shared/links/graph.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import { keyId } from '../../shared/same-key.ts';
import type { Links } from '../links/links.ts';
import { isPicture } from '../links/note-pictures.ts';
import { unusedKey } from '../moves/index.ts';
import type { JobStep } from './plan.ts';
import { listItemKeys, requireSome } from './steps.ts';

interface DeletionPorts {
  readonly engine: Engine;
  readonly links: Pick<Links, 'linkedFromOutside'>;
}

interface DeletionSurvey {
  /** All keys among the items, with the files that stay. */
  readonly names: readonly KeyName[];
  /** By `keyId`. */
  readonly roles: ReadonlyMap<string, NonNullable<JobStep['role']>>;
  readonly linked: readonly LinkedFile[];
  /** False if notes that could not be checked may link to the other files. */
  readonly isProven: boolean;
}

/** A file that is an item itself, or is selected by a prefix that is no folder, is deleted in any case. */
export async function surveyDeletion(
  { engine, links }: DeletionPorts,
  items: readonly DeletionItem[],
  { isPreview = false } = {},
): Promise<DeletionSurvey> {
  const names = new Map<string, KeyName>();
  const files = new Map<string, KeyName>();
  const roles = new Map<string, NonNullable<JobStep['role']>>();
  for (const item of items)
    for (const { contentType, ...name } of await listItemKeys(engine, item)) {
      names.set(keyId(name), name);
      if (contentType === undefined || folderOf(item.key) !== item.key) roles.set(keyId(name), 'chosen');
      else if (mayBeAttachment(name.key, contentType)) {
        files.set(keyId(name), name);
        if (isPicture(contentType) && !roles.has(keyId(name))) roles.set(keyId(name), 'picture');
      }
    }
  const candidates = [...files].flatMap(([id, name]) => (roles.get(id) === 'chosen' ? [] : name));
  const listed = { names: [...names.values()], roles };
  if (candidates.length === 0) return { ...listed, linked: [], isProven: true };
  return { ...listed, ...(await links.linkedFromOutside(candidates, items, isPreview)) };
}

/** @throws ApiError `NOT_FOUND` if there is nothing to delete. */
export async function deletionSteps(
  keys: Keys,
  { names, roles, linked }: DeletionSurvey,
  withPictures: boolean,
): Promise<readonly JobStep[]> {
  const targets = new Map<string, KeyName>();
  const taken = new Set<string>();
  await eachLimit(linked, UNSIZED_KEYS, async ({ file, note }) => {
    const wanted = { bucket: note.bucket, key: folderOf(note.key) + file.key.slice(folderOf(file.key).length) };
    // A link to a deleted file must not start to show this one.
    const free = unusedKey(keys, wanted, (siblings, name) => {
      const isFree = !siblings.some((one) => isLive(one) || one.origin !== 'moved') && !taken.has(keyId(name));
      if (isFree) taken.add(keyId(name));
      return isFree;
    });
    // If the step fails too, the file stays in its folder.
    targets.set(keyId(file), (await unlessRefused(free)) ?? wanted);
  });
  return requireSome(names).map((from) => {
    const to = targets.get(keyId(from));
    const role = withPictures ? roles.get(keyId(from)) : undefined;
    return to === undefined ? { from, ...(role && { role }) } : { from, to };
  });
}

/** The texts and bytes that programs store have neither a file's extension nor an image's type. */
function mayBeAttachment(key: string, stored: string): boolean {
  const contentType = fileFactsOf(stored)?.contentType ?? stored;
  return isFile(contentType) && (hasFileExtension(key) || contentType.startsWith('image/'));
}
