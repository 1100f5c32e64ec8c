/** Resolves a conflict by giving versions keys of their own. A large file's new key refers to the same parts. */
import { asLastChanged, EMPTY_CONTEXT, type ReadSibling } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { splitExtension } from '../../base/formats/name-type.ts';
import { hasSameValue } from '../../base/formats/values.ts';
import { unusedKey } from '../../data/moves/unused-key.ts';
import { alignedRead, needsAligning } from '../../data/moves/counted.ts';
import { covering, isLive } from '../../base/formats/versions.ts';
import { isFollowedIn, type MovePorts } from '../../data/moves/ports.ts';
import { writeStep } from '../../data/moves/writes.ts';
import { t } from '../../shared/messages/errors.ts';

export interface KeepBoth extends KeyName {
  readonly dot: string;
  readonly others?: readonly string[];
}

/**
 * Writes the copies before it resolves the conflict. If it is interrupted, the conflict remains, and a second call
 * finds the copies. A sibling that is not named in `others` stays.
 * @param writerOf Returns the name of a member for the new key, as in `Budget (Ben).xlsx`.
 * @throws ApiError `CHANGED_MEANWHILE` if a named version is no longer a sibling.
 */
export async function keepBoth(
  ports: MovePorts,
  { dot, others, ...name }: KeepBoth,
  writerOf: (member: string) => string,
): Promise<readonly string[]> {
  const read = await ports.keys.read(name);
  const isCounted = needsAligning(read) && isFollowedIn(ports, name.bucket);
  const { siblings } = isCounted ? (await alignedRead(ports, name, read)).read : read;
  const kept = siblings.find((one) => one.dot === dot && isLive(one));
  const rest = siblings.filter((one) => one !== kept && (others?.includes(one.dot) ?? true));
  if (kept === undefined || others?.some((other) => !siblings.some((one) => one.dot === other)) === true)
    throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
  if (rest.length === 0) return [];
  const [stem, extension] = splitExtension(name.key);
  const keys: string[] = [];
  const copied = [kept];
  for (const version of rest.filter(isLive)) {
    if (copied.some((one) => hasSameValue(one, version))) continue;
    copied.push(version);
    const writer = writerOf(asLastChanged(version).writtenBy).replaceAll('/', '-');
    const wanted = { bucket: name.bucket, key: writer === '' ? name.key : `${stem} (${writer})${extension}` };
    const isCopy = (found: readonly ReadSibling[]): boolean => found.every((one) => hasSameValue(one, version));
    const copy = await unusedKey(ports, wanted, isCopy);
    await writeStep(ports, copy, contentOf(version), { id: ['both', version.dot], past: EMPTY_CONTEXT });
    keys.push(copy.key);
  }
  const replaced = [kept, ...rest];
  await writeStep(ports, name, contentOf(kept), { id: replaced.map((one) => one.dot), past: covering(replaced) });
  return keys;
}

function contentOf({ value, contentType }: ReadSibling): Pick<ReadSibling, 'value' | 'contentType'> {
  return { value, contentType };
}
