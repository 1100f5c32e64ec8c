/** Inserts the link for an upload that finished after its note was closed, rebased onto the note's current text. */
import type { KeyName } from '../../../main/contract/index.ts';
import { apply, changesFromSplices, transform } from '../../../main/shared/merge/changes.ts';
import { changesBetween, splicesBetween } from '../../../main/shared/merge/difference.ts';
import { BYTE_ORDER_MARK } from '../../../main/shared/merge/json-source.ts';
import { SerialQueue } from '../../../main/shared/serial-queue.ts';
import type { ClosedNote } from './attaching.ts';
import { toStoredTextChanges, toEditorLineEndings } from '../text/line-endings.ts';
import type { Client } from '../../client/client.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { keyId } from '../../../main/shared/same-key.ts';
import { asText } from '../../client/sibling.ts';
import { putWithFallback } from '../../client/writing.ts';

type NoteClient = Pick<Client, 'get' | 'put'>;

/** Insertions are serialized, so that files added together keep their order. */
const insertions = new SerialQueue();
let before:
  | { readonly note: string; readonly left: string; readonly now: string; readonly put: readonly ClosedNote[] }
  | undefined;

/** Returns false if the note is deleted, binary or in conflict. */
export function putLate(client: NoteClient, note: KeyName, left: ClosedNote, markdown: string): Promise<boolean> {
  return insertions.run(() => putNext(client, note, left, markdown));
}

async function putNext(
  client: NoteClient,
  { bucket, key }: KeyName,
  { text, at }: ClosedNote,
  markdown: string,
): Promise<boolean> {
  const note = keyId({ bucket, key });
  const known = before?.note === note && before.left === text ? before : { now: text, put: [] };
  const place = known.put.reduce((sum, one) => (one.at <= at ? sum + one.text.length : sum), at);
  if (!(await putNow(client, { bucket, key }, { text: known.now, at: place }, markdown))) return false;
  before = {
    note,
    left: text,
    now: known.now.slice(0, place) + markdown + known.now.slice(place),
    put: [...known.put, { text: markdown, at }],
  };
  return true;
}

async function putNow(
  client: NoteClient,
  { bucket, key }: KeyName,
  { text, at }: ClosedNote,
  markdown: string,
): Promise<boolean> {
  const { siblings, context } = await readKey(client, { bucket, key });
  const [only, ...others] = siblings;
  if (only === undefined || others.length > 0 || only.deleted) return false;
  const { value, encoding, contentType } = asText(only);
  if (value === null || encoding !== 'utf8') return false;
  const mark = value.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : '';
  const kept = value.slice(mark.length);
  const now = toEditorLineEndings(kept);
  const [, put] = transform(
    changesBetween(text, now),
    changesFromSplices(text, [{ from: at, to: at, insert: markdown }]),
  );
  const next = apply(kept, toStoredTextChanges(kept, splicesBetween(now, apply(now, put))));
  await putWithFallback(client, { bucket, key, value: mark + next, encoding, contentType, context });
  return true;
}
