/** The keys and values of the registry of permanent ids (`registry.ts`). The search index reads them too. */
import * as v from 'valibot';
import { parseDot } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { hashOfKey, storedContext } from '../../base/formats/versions.ts';
import { isRecordId } from '../../shared/record-id.ts';
import type { Sighting } from '../moves/index.ts';

export const FORMAT = 1;
export const ENTRY = 'id/';
const LIST = 'at/';
export const PIN = 'of/';
const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    version: v.literal(FORMAT),
    bucket: v.string(),
    key: v.string(),
    context: storedContext,
    dot: v.pipe(
      v.string(),
      v.check((text) => parseDot(text) !== undefined),
    ),
    isReplaced: v.exactOptional(v.literal(true)),
  }),
);

/** Returns `undefined` if the text is no entry, or has a later format. */
export function parseEntry(text: string): Sighting | undefined {
  const parsed = v.safeParse(stored, text);
  return parsed.success ? parsed.output : undefined;
}

export function parseIdList(text: string): readonly string[] {
  return text.split(' ').filter(isRecordId);
}

export function listKeyOf(name: KeyName): string {
  return LIST + hashOfKey(name);
}

export function isListKey(key: string): boolean {
  return key.startsWith(LIST);
}

/** Returns `undefined` for the other keys of the registry. */
export function idOfEntry(key: string): string | undefined {
  return key.startsWith(ENTRY) ? key.slice(ENTRY.length) : undefined;
}
