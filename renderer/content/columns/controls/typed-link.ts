/** Finds or creates the row that a typed title means. */
import { SerialQueue } from '../../../../main/shared/serial-queue.ts';
import { visible } from '../../../../main/shared/visible.ts';
import type { App } from '../../../context/app.svelte.ts';
import { loadTitles } from '../load-titles.ts';
import { createLinkedRow, type LinkedRow } from './linked-row.ts';
import { t } from './messages.ts';
import { keysMeant, keysNamed, titledRecordsAmong, titlesOf, type FoundRecords } from './options.ts';

/** Each lookup waits for the previous one, which may create the row that it names. */
const lookups = new SerialQueue();

/** Why the title cannot be linked without the user's choice, or `undefined` if it can. */
export function linkRefusal({ options, isPartial }: FoundRecords, title: string): string | undefined {
  return refusalOf(keysMeant(options, title), isPartial, title);
}

/** The row with this title, or else the best match, or else a new row. @throws If the match is ambiguous or uncertain. */
export function rowForTyped(app: App, bucket: string, title: string): Promise<LinkedRow> {
  return lookups.run(async () => {
    const { options, isPartial } = await titledRecordsAmong(app.client, bucket, title);
    const listed = keysNamed(titlesOf(options), title);
    if (listed.length > 0 || isPartial) return onlyOrNew(app, bucket, title, listed, isPartial);
    // A search misses titles that are spaced differently, or not indexed yet.
    const { titles, isComplete } = await loadTitles(app.client, bucket);
    const named = keysNamed(titles, title);
    return onlyOrNew(app, bucket, title, named.length > 0 ? named : keysMeant(options, title), !isComplete);
  });
}

/** Creates the row that the user has asked for, unless a row that can be read has its title. */
export function rowForNew(app: App, bucket: string, title: string): Promise<LinkedRow> {
  return lookups.run(async () => {
    const loaded = await loadTitles(app.client, bucket).catch(() => undefined);
    return onlyOrNew(app, bucket, title, loaded === undefined ? [] : keysNamed(loaded.titles, title), false);
  });
}

async function onlyOrNew(
  app: App,
  bucket: string,
  title: string,
  keys: readonly string[],
  isPartial: boolean,
): Promise<LinkedRow> {
  const refusal = refusalOf(keys, isPartial, title);
  if (refusal !== undefined) throw new Error(refusal);
  const [key] = keys;
  return key === undefined ? createLinkedRow(app, bucket, title) : { key };
}

function refusalOf(keys: readonly string[], isPartial: boolean, title: string): string | undefined {
  const text = visible(title.trim());
  if (isPartial) return t('matchUncertain', { text });
  return keys.length > 1 ? t('severalRows', { text }) : undefined;
}
