import type { KeyName } from '../../../main/contract/index.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { displayMessageOf } from '../../client/client.ts';
import type { App } from '../../context/app.svelte.ts';
import { discardUnchanged, type Written } from '../../context/undo/own-writes.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { t } from './messages.ts';

/** Duplicates notes with their unsaved typing, and stops at the first failure. */
export function duplicateNotes(app: Pick<App, 'client' | 'moves' | 'undo'>, notes: readonly KeyName[]): Promise<void> {
  return app.undo.expect(duplicateEach(app, notes));
}

async function duplicateEach(app: Pick<App, 'client' | 'moves' | 'undo'>, notes: readonly KeyName[]): Promise<void> {
  const copies: Written[] = [];
  for (const name of notes) {
    try {
      await app.moves.settle(name);
      const { bucket, key } = await app.client.duplicate(name);
      const read = await readKey(app.client, { bucket, key }).catch(() => null);
      copies.push({ name: { bucket, key }, value: read?.siblings[0]?.value });
    } catch (error) {
      notify('error', t('notDuplicated', { title: visibleTitle(name.key), reason: displayMessageOf(error) }));
      break;
    }
  }
  const [first] = copies;
  if (first !== undefined)
    app.undo.announce({
      label: t('duplicated', { count: copies.length, title: visibleTitle(first.name.key) }),
      undo: () => discardUnchanged(app, copies),
    });
}
