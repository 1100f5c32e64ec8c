/** Lets the undo of a new page, duplicate, upload or merge keep the work that was done since. */
import type { KeyName, ReadResult } from '../../../main/contract/index.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import type { Notice } from '../../ui/feedback/notices.ts';
import type { App } from '../app.svelte.ts';
import { t } from './messages.ts';

/** A key as this window wrote it. It is unchanged while it has this value or this context. */
export interface Written {
  readonly name: KeyName;
  readonly value?: string | null | undefined;
  readonly context?: string;
}

/** Adds the step of a new page that starts with `value`. Returns a function that undoes this step. */
export function pushCreation(
  app: Pick<App, 'client' | 'moves' | 'undo'>,
  name: KeyName,
  value: string,
): () => Promise<void> {
  return app.undo.push({
    label: t('created', { title: visibleTitle(name.key) }),
    undo: () => discardUnchanged(app, [{ name, value }]),
  });
}

/** Moves the keys to the trash, except those that were changed, moved or deleted since. The notice names these. */
export async function discardUnchanged(
  { client, moves }: Pick<App, 'client' | 'moves'>,
  created: readonly Written[],
): Promise<Notice | null> {
  const unchanged: KeyName[] = [];
  const changed: KeyName[] = [];
  for (const written of created) {
    const { name } = written;
    await moves.settle(name);
    const read = await readKey(client, name);
    (read.siblings.length === 1 && stillHolds(read, written) ? unchanged : changed).push(name);
  }
  if (unchanged.length > 0) await moves.discard(unchanged);
  return changed[0] === undefined ? null : changedNotice(visibleTitle(changed[0].key), changed.length - 1);
}

export function stillHolds(read: ReadResult, { value, context }: Written): boolean {
  return read.context === context || read.siblings.some((sibling) => sibling.value === value);
}

export function changedNotice(title: string, others = 0): Notice {
  return { tone: 'info', text: t('changedSince', { title, others }) };
}
