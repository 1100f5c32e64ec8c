/**
 * The key `read/PERSON/COMMENT-ID` in the bucket of comments says that a person has read a comment. A single time
 * for each person would hide the comments that arrive late.
 */
import type { KeyEngine } from '../../base/engine/steps.ts';
import { readLocal, writeWithoutQuorum } from '../../base/engine/keys.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';

export interface ReadMark {
  /** As `personKey` returns it. */
  readonly person: string;
  readonly id: string;
}

const KEY = /^read\/(.+)\/([0-9a-f]{32})$/s;
const VALUE = '{"version":1}';

export function readMarkKey({ person, id }: ReadMark): string {
  return `read/${person}/${id}`;
}

export function parseReadMark(key: string): ReadMark | undefined {
  const [, person, id] = KEY.exec(key) ?? [];
  return person === undefined || id === undefined ? undefined : { person, id };
}

/** Creates or deletes a mark or a notice, whose value never changes, without waiting for other devices. */
export async function setFlagKey(engine: KeyEngine, key: string, isSet: boolean, json = VALUE): Promise<void> {
  const name = { bucket: COMMENTS_BUCKET, key };
  const { context, siblings } = await readLocal(engine, name);
  if (siblings.some(({ value }) => value !== undefined) === isSet) return;
  const content = { value: isSet ? Buffer.from(json) : undefined, contentType: 'application/json' };
  await writeWithoutQuorum(engine, { ...name, ...content, ...(context !== '' && { context }) });
}
