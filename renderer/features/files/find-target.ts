/** Finds the key that a link or picture leads to. */
import type { KeyName, ResolvedLink, WrittenTarget } from '../../../main/contract/index.ts';
import { exactNamesOf } from '../../../main/shared/links/resolve.ts';
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import type { Client } from '../../client/client.ts';

/** Returns `undefined` if the key does not exist. */
export async function findTarget(
  client: Pick<Client, 'resolveLinks' | 'get'>,
  { kind, target }: WrittenTarget,
  { bucket, key }: KeyName,
): Promise<ResolvedLink | undefined> {
  const [link, note] = [
    { kind, target },
    { bucket, key },
  ];
  const answer = await client.resolveLinks({ note, targets: [link] }).catch(() => undefined);
  const found = answer?.resolved[0] ?? undefined;
  if (found !== undefined) return found;
  // The key may not have reached this device yet.
  for (const { fragment, ...name } of exactNamesOf(link, note)) {
    // An unreadable key is assumed to exist; reading it again reports the error.
    const exists = await readKey(client, name).then(
      ({ siblings }) => siblings.some(({ deleted }) => !deleted),
      (error: unknown) => !hasCode(error, 'BAD_REQUEST'),
    );
    if (exists) return { ...name, fragment };
  }
  return undefined;
}
