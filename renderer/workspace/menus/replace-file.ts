/** Stores a file from the disk as the next version of a file, which keeps its title, links, comments and history. */
import type { KeyName } from '../../../main/contract/index.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { contentTypeOf } from '../../content/files/file-type.ts';
import type { UploadQueue } from '../../content/files/uploads.svelte.ts';
import type { App } from '../../context/app.svelte.ts';
import { changedNotice } from '../../context/undo/own-writes.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { t } from './messages.ts';

/** A version that a teammate saves during the upload survives as a conflict. */
export async function replaceFile({ client, moves, undo }: App, uploads: UploadQueue, name: KeyName): Promise<void> {
  const title = visibleTitle(name.key);
  const ending = /\.[a-z][a-z\d]*$/i.exec(name.key)?.[0].toLowerCase() ?? '';
  const file = await pickFile(ending);
  if (file === undefined) return;
  await moves.settle(name);
  const before = await readKey(client, name);
  const [old, rival] = before.siblings;
  if (rival !== undefined) return notify('info', t('replaceConflict', { title }));
  if (old === undefined || old.value === null) return notify('info', t('replaceGone', { title }));
  const { value, encoding, contentType } = old;
  if (!file.name.toLowerCase().endsWith(ending) && contentTypeOf(file) !== contentType)
    return notify('info', t('replaceOtherKind', { title, ending }));
  uploads.replace(name, file, {
    context: before.context,
    onWritten: (context) =>
      undo.announce({
        label: t('replaced', { title }),
        async undo() {
          if ((await readKey(client, name)).context !== context) return changedNotice(title);
          await client.put({ ...name, value, encoding, contentType, context, fallback: true });
          return null;
        },
      }),
  });
}

function pickFile(accept: string): Promise<File | undefined> {
  const input = Object.assign(document.createElement('input'), { type: 'file', accept });
  return new Promise((resolve) => {
    for (const type of ['change', 'cancel']) input.addEventListener(type, () => resolve(input.files?.[0]));
    input.click();
  });
}
