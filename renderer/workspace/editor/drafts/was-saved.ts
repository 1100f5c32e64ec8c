/**
 * Checks whether a draft was saved after all. The last save of a closed window may have arrived, and others may have
 * edited the key since.
 */
import type { Api, KeyName, ReadResult } from '../../../../main/contract/index.ts';
import { BYTE_ORDER_MARK } from '../../../../main/shared/merge/json-source.ts';
import type { Draft } from './drafts.ts';
import { readHistory } from '../../../../main/shared/reads.ts';

type DraftText = Pick<Draft, 'text' | 'context' | 'saved'>;

export async function wasSaved(
  api: Pick<Api, 'history'>,
  name: KeyName,
  draft: DraftText,
  read: Pick<ReadResult, 'context' | 'siblings'>,
): Promise<boolean> {
  if (isBaseCurrent(draft, read)) return false;
  const { versions } = await readHistory(api, name);
  const texts = versions.map(({ value }) => (value === null ? undefined : splitBom(value)[1]));
  // Search only versions newer than the draft's base: the user may have gone back to an older text.
  const baseIndex = draft.saved === undefined ? -1 : texts.indexOf(draft.saved);
  return texts.slice(0, baseIndex < 0 ? texts.length : baseIndex).includes(draft.text);
}

/** Like `wasSaved`, but also checks the current versions. */
export async function isSavedOrCurrent(
  api: Pick<Api, 'history'>,
  name: KeyName,
  sent: DraftText,
  read: Pick<ReadResult, 'context' | 'siblings' | 'merged'>,
): Promise<boolean> {
  if (isBaseCurrent(sent, read)) return false;
  return (
    (read.merged !== undefined && splitBom(read.merged)[1] === sent.text) ||
    read.siblings.some(({ value }) => value !== null && splitBom(value)[1] === sent.text) ||
    wasSaved(api, name, sent, read)
  );
}

function isBaseCurrent({ context }: DraftText, read: Pick<ReadResult, 'context' | 'siblings'>): boolean {
  return context === read.context || read.siblings.some((one) => one.context === context);
}

/** Splits off a leading byte order mark. */
export function splitBom(value: string): readonly [bom: string, text: string] {
  return value.startsWith(BYTE_ORDER_MARK) ? [BYTE_ORDER_MARK, value.slice(BYTE_ORDER_MARK.length)] : ['', value];
}
