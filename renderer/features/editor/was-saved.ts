/** Whether a draft got into the team after all: the last save of a window that ended may have come through, and others may have gone on from there. */
import type { Api, KeyName, ReadResult } from '../../../main/contract/index.ts';
import { BYTE_ORDER_MARK } from '../../../main/shared/merge/json-source.ts';
import type { Draft } from './drafts.ts';
import { readHistory } from '../../client/reading.ts';

type Made = Pick<Draft, 'text' | 'context' | 'saved'>;

export async function wasSaved(
  api: Pick<Api, 'history'>,
  name: KeyName,
  draft: Made,
  read: Pick<ReadResult, 'context'>,
): Promise<boolean> {
  if (draft.context === read.context) return false;
  const { versions } = await readHistory(api, name);
  const texts = versions.map(({ value }) => (value === null ? undefined : unmarked(value)[1]));
  // What it was made of may have been preceded by the same text: somebody went back to that.
  const madeOf = draft.saved === undefined ? -1 : texts.indexOf(draft.saved);
  return texts.slice(0, madeOf < 0 ? texts.length : madeOf).includes(draft.text);
}

/** The same for a text that may be the current one. */
export async function hasArrived(
  api: Pick<Api, 'history'>,
  name: KeyName,
  sent: Made,
  read: Pick<ReadResult, 'context' | 'siblings'>,
): Promise<boolean> {
  if (sent.context === read.context) return false;
  return (
    read.siblings.some(({ value }) => value !== null && unmarked(value)[1] === sent.text) ||
    wasSaved(api, name, sent, read)
  );
}

/** The mark of an encoding, and the text behind it. */
export function unmarked(value: string): readonly [mark: string, text: string] {
  return value.startsWith(BYTE_ORDER_MARK) ? [BYTE_ORDER_MARK, value.slice(BYTE_ORDER_MARK.length)] : ['', value];
}
