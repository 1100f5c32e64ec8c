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
  const chosen = new Set<string>();
  for (const item of items)
    for (const { contentType, ...name } of await listItemKeys(engine, item)) {
      names.set(keyId(name), name);
      if (contentType === undefined || folderOf(item.key) !== item.key) chosen.add(keyId(name));
      else if (mayBeAttachment(name.key, contentType)) files.set(keyId(name), name);
    }
  const candidates = [...files].flatMap(([id, name]) => (chosen.has(id) ? [] : name));
  if (candidates.length === 0) return { names: [...names.values()], linked: [], isProven: true };
  return { names: [...names.values()], ...(await links.linkedFromOutside(candidates, items, isPreview)) };
}

/** @throws ApiError `NOT_FOUND` if there is nothing to delete. */
export async function deletionSteps(keys: Keys, { names, linked }: DeletionSurvey): Promise<readonly JobStep[]> {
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
    return to === undefined ? { from } : { from, to };
  });
}

/** The texts and bytes that programs store have neither a file's extension nor an image's type. */
function mayBeAttachment(key: string, stored: string): boolean {
  const contentType = fileFactsOf(stored)?.contentType ?? stored;
  return isFile(contentType) && (hasFileExtension(key) || contentType.startsWith('image/'));
}
