/** Saves the plan of a merge. */
import type { KeyName, WriteResult } from '../../../../main/contract/index.ts';
import type { Plan } from './outcome.ts';
import { writersShort } from '../../../client/writer-lists.ts';
import type { Column } from './siblings.ts';
import { t } from '../../../client/messages.ts';
import { inEnglish } from '../../../../main/shared/i18n/translator.ts';
import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
import { hasCode } from '../../../../main/shared/reads.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import type { WRITE_KINDS } from '../../../../p2p/write-id.ts';
import { type WriteApi, type Saved, type Content, type NewKey, writeMergedContent } from './saving.ts';

/** `createWriteId` would put the table of kinds into the first bundle. */
const KEEP_BOTH: typeof WRITE_KINDS.keepBoth.prefix = 'kept-';

export async function savePlan(api: WriteApi, name: KeyName, context: string, plan: Plan): Promise<Saved> {
  const [first, ...rest] = plan.do === 'split' ? plan.columns : [];
  const value = plan.do === 'put' ? plan : (first ?? null);
  const taken = new Set([name.key]);
  const newKeys: NewKey[] = [];
  for (const column of rest) {
    const key = await freeKey(api, name, column, taken);
    const { context: written } = await writeMergedContent(api, { bucket: name.bucket, key }, '', column);
    newKeys.push({ key, context: written });
  }
  const dropsNothing = plan.do === 'put' ? plan.hasAllChanges === true : rest.length > 0;
  const writeId = dropsNothing ? KEEP_BOTH + newWriteId() : undefined;
  return savedOf(await writeMergedContent(api, name, context, value, writeId), newKeys, value);
}

/** Adds the author to a key: `report.pdf` → `report (Bo 2).pdf`. */
export function splitKey(key: string, author: string, attempt: number): string {
  const who =
    author
      .replace(/[\p{Cc}\p{Cf}/]+/gu, ' ')
      .trim()
      .slice(0, 40) || 'other';
  const suffix = attempt === 1 ? ` (${who})` : ` (${who} ${attempt})`;
  const dot = key.lastIndexOf('.');
  return dot > key.lastIndexOf('/') + 1 ? key.slice(0, dot) + suffix + key.slice(dot) : key + suffix;
}

const SPLIT_TRIES_MAX = 50;

/** Finds an unused key. Writing to a used key without a context would lose nothing, but would create a conflict. */
async function freeKey(api: WriteApi, name: KeyName, column: Column, taken: Set<string>): Promise<string> {
  const authors = inEnglish(() => writersShort(column.authors, 2));
  for (let attempt = 1; attempt <= SPLIT_TRIES_MAX; attempt += 1) {
    const key = splitKey(name.key, authors, attempt).normalize('NFC');
    if (taken.has(key)) continue;
    taken.add(key);
    if ((await siblingsAt(api, { bucket: name.bucket, key })) === 0) return key;
  }
  throw new Error(t('noFreeName', { key: visibleTitle(name.key) }));
}

async function siblingsAt(api: WriteApi, name: KeyName): Promise<number> {
  try {
    return (await api.get({ ...name, r: 'one' })).siblings.length;
  } catch (error) {
    if (hasCode(error, 'NOT_FOUND')) return 0;
    throw error;
  }
}

function savedOf({ context, hereOnly, siblings }: WriteResult, newKeys: readonly NewKey[], value: Content): Saved {
  return { context, hereOnly, others: Math.max(0, siblings - 1), newKeys, value };
}
