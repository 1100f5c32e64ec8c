/** Validates and encodes unsaved text from windows and from other members. */
import * as v from 'valibot';
import { UNSAVED_BYTES_MAX, WINDOW_NAME_BYTES_MAX } from '../../../p2p/bounds.ts';
import type { OpenWindow } from '../../../p2p/index.ts';
import type { TypingWindow, Unsaved } from '../../contract/collaboration/typing.ts';
import { parseJsonOrNull } from './parse.ts';

const SAVED_TEXTS_MAX = 4;
const SPLICES_MAX = 256;
const NOTHING: Unsaved = { over: [], cursor: null };

const offset = v.pipe(v.number(), v.integer(), v.minValue(0));
const splices = v.pipe(
  v.array(
    v.pipe(
      v.strictObject({ from: offset, to: offset, insert: v.string() }),
      v.check(({ from, to }) => from <= to, 'from is behind to'),
    ),
  ),
  v.maxLength(SPLICES_MAX),
  v.check((all) => all.every(({ from }, at) => from >= (all[at - 1]?.to ?? 0)), 'splices in order'),
);

export const windowName = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z0-9_-]+$/, 'letters, digits, - or _'),
  v.maxLength(WINDOW_NAME_BYTES_MAX),
);

export const unsaved = v.pipe(
  v.strictObject({
    over: v.pipe(
      v.array(v.strictObject({ saved: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/, '16 hex digits')), splices })),
      v.maxLength(SAVED_TEXTS_MAX),
    ),
    cursor: v.nullable(offset),
  }),
  v.check((one) => Buffer.byteLength(encodeUnsaved(one)) <= UNSAVED_BYTES_MAX, `at most ${UNSAVED_BYTES_MAX} bytes`),
);

/** Returns an empty string if there are no edits and no cursor. */
export function encodeUnsaved(one: Unsaved): string {
  return one.over.length === 0 && one.cursor === null ? '' : JSON.stringify(one);
}

/** The text comes from another member and is untrusted. Invalid text counts as no edits. */
export function toTypingWindow({
  key,
  member,
  window,
  unsaved: text = '',
}: Omit<OpenWindow, 'unsaved'> & { readonly unsaved: string | undefined }): TypingWindow {
  return { key, member, window, unsaved: text === '' ? NOTHING : (parseJsonOrNull(unsaved, text) ?? NOTHING) };
}
