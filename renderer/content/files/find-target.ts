/** Finds the key that a link or picture leads to. */
import type { KeyName, ResolvedLink, WrittenTarget } from '../../../main/contract/index.ts';
import { exactNamesOf } from '../../../main/shared/links/resolve.ts';
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import type { Client } from '../../client/client.ts';
import { folderTitles } from '../../client/folder-names.ts';

type FindClient = Pick<Client, 'resolveLinks' | 'get'>;

/**
 * The key may exist unless the result is `missing`. With `indexing`, the member's index is still being built after a few
 * seconds. With `unreachable`, some devices did not answer. With `unindexed`, the search of its bucket is off.
 */
export async function findLinkTarget(
  client: FindClient,
  { kind, target }: WrittenTarget,
  { bucket, key }: KeyName,
): Promise<ResolvedLink | 'missing' | 'indexing' | 'unreachable' | 'unindexed' | 'ambiguous'> {
  const link = { kind, target };
  const note = { bucket, key };
  const resolve = (deleted: boolean) => client.resolveLinks({ note, targets: [link], deleted }).catch(() => undefined);
  const answer = await resolve(false);
  const [found] = answer?.resolved ?? [];
  if (found) return found;
  if (answer?.ambiguous !== undefined) return 'ambiguous';
  // The key may not have reached this device yet, or the link was written while its target moved.
  const [deleted] = answer?.complete === true ? ((await resolve(true))?.resolved ?? []) : [];
  for (const { fragment, ...name } of [...exactNamesOf(link, note, folderTitles()), ...(deleted ? [deleted] : [])]) {
    const current = await currentName(client, name);
    if (current !== undefined) return { ...current, fragment };
  }
  if (answer?.complete === false) return 'indexing';
  if (answer?.unindexed !== undefined) return 'unindexed';
  return answer?.partial === true ? 'unreachable' : 'missing';
}

/** An unreadable key is assumed to exist; reading it again reports the error. */
function currentName(client: FindClient, name: KeyName): Promise<KeyName | undefined> {
  return readKey(client, name).then(
    ({ siblings, movedTo }) => movedTo ?? (siblings.some(({ deleted }) => !deleted) ? name : undefined),
    (error: unknown) => (hasCode(error, 'BAD_REQUEST') ? undefined : name),
  );
}
