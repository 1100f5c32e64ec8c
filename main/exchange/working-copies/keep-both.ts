/** Resolves a conflict by giving versions keys of their own. A large file's new key refers to the same parts. */
import { asLastChanged, EMPTY_CONTEXT, type ReadSibling } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { splitExtension } from '../../base/formats/name-type.ts';
import { hasSameValue } from '../../base/formats/values.ts';
import { unusedKey } from '../../data/moves/moving/unused-key.ts';
import { alignedApart } from '../../data/moves/record/counted.ts';
import { followAndSeparate, separateRecord } from '../../data/moves/moving/move-key.ts';
import { covering, isLive } from '../../base/formats/versions.ts';
import type { MovePorts } from '../../data/moves/ports.ts';
import { writeStep } from '../../data/moves/moving/writes.ts';
import { t } from '../../shared/messages/errors.ts';

export interface KeepBoth extends KeyName {
  readonly dot: string;
  readonly others?: readonly string[];
}

/**
 * Moves the other records away, and copies the other versions of the kept record. If it is interrupted, the conflict
 * remains, and a second call finds the new keys. A sibling that is not named in `others` stays, and one with the kept
 * value is merged into the kept record.
 * @param writerOf Returns the name of a member for the new key, as in `Budget (Ben).xlsx`.
 * @throws ApiError `CHANGED_MEANWHILE` if a named version is no longer a sibling.
 */
export async function keepBoth(
  ports: MovePorts,
  { dot, others, ...name }: KeepBoth,
  writerOf: (member: string) => string,
): Promise<readonly string[]> {
  const read = await ports.keys.read(name);
  const { siblings } = read;
  const kept = siblings.find((one) => one.dot === dot && isLive(one));
  const rest = siblings.filter((one) => one !== kept && (others?.includes(one.dot) ?? true));
  if (kept === undefined || others?.some((other) => !siblings.some((one) => one.dot === other)) === true)
    throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
  if (rest.length === 0) return [];
  const [stem, extension] = splitExtension(name.key);
  const keys: string[] = [];
  const own = await alignedApart(ports, name, read, kept);
  const copied = [own];
  const moved: ReadSibling[] = [];
  for (const sibling of rest.filter(isLive)) {
    if (moved.includes(sibling)) continue;
    const version = await alignedApart(ports, name, read, sibling);
    if (copied.some((one) => hasSameValue(one, version))) continue;
    const writer = writerOf(asLastChanged(version).writtenBy).replaceAll('/', '-');
    const wanted = { bucket: name.bucket, key: writer === '' ? name.key : `${stem} (${writer})${extension}` };
    const separated = await separateRecord(ports, name, read, { version: sibling, wanted, movable: rest });
    if (separated === undefined) copied.push(version);
    else moved.push(...separated.siblings);
    keys.push((separated?.to ?? (await writeCopy(ports, wanted, version))).key);
  }
  const replaced = [kept, ...rest.filter((one) => !moved.includes(one))];
  if (replaced.length > 1)
    await writeStep(ports, name, contentOf(own), { id: replaced.map((one) => one.dot), past: covering(replaced) });
  // A move leaves its deletion beside the kept version.
  if (moved.length > 0) await followAndSeparate(ports, name, await ports.keys.read(name));
  return keys;
}

async function writeCopy(ports: MovePorts, wanted: KeyName, version: ReadSibling): Promise<KeyName> {
  const copy = await unusedKey(ports, wanted, (found) => found.every((one) => hasSameValue(one, version)));
  await writeStep(ports, copy, contentOf(version), { id: ['both', version.dot], past: EMPTY_CONTEXT });
  return copy;
}

function contentOf({ value, contentType }: ReadSibling): Pick<ReadSibling, 'value' | 'contentType'> {
  return { value, contentType };
}
