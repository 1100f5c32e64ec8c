/**
 * Finds one version of a key. One replica that has it is enough, usually the local one. A quorum read comes last: a
 * device with a read-only disk lacks newer writes, and the history does not include current versions.
 */
import { ApiError } from '../../contract/api-error.ts';
import type { HistoryResult, KeyName, ReadOptions, ReadResult, Sibling } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';

export interface VersionReader {
  readonly get: (params: KeyName & { readonly r?: 'one' }) => ReadResult | Promise<ReadResult>;
  readonly history: (
    params: KeyName & { readonly r: 'one'; readonly withOlder: true },
  ) => HistoryResult | Promise<HistoryResult>;
}

export type VersionedKey = KeyName & Pick<ReadOptions, 'timeoutMs'>;

/**
 * @returns `undefined` if no device has the version. @throws ApiError `QUORUM_UNREACHABLE` if too few devices replied
 * to be sure.
 */
export async function findVersion(
  { get, history }: VersionReader,
  name: VersionedKey,
  dot: string,
): Promise<Sibling | undefined> {
  const hasDot = (one: Sibling): boolean => one.dot === dot;
  const r = 'one';
  const here = (await get({ ...name, r })).siblings.find(hasDot);
  if (here !== undefined) return here;
  const earlier = await history({ ...name, r, withOlder: true });
  const found = earlier.versions.find(hasDot) ?? (await get(name)).siblings.find(hasDot);
  const silent = earlier.partial?.silent ?? [];
  if (found !== undefined || silent.length === 0) return found;
  const asked = new Set([...earlier.replies.map(({ member }) => member), ...silent]).size;
  const facts = { needed: asked, acks: asked - silent.length, durable: 0, silent };
  throw new ApiError('QUORUM_UNREACHABLE', t.phrase('versionUnreachable', { count: String(silent.length) }), facts);
}
