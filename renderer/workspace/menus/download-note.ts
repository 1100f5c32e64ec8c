/** Saves a note as one file, or as a zip if it has images, attachments or conflicting versions. */
import type { KeyName } from '../../../main/contract/index.ts';
import { isFile, languageOf } from '../../../main/shared/content-type.ts';
import { plainFileName, visibleTitle, withSlashes } from '../../../main/shared/meaning/rows.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { fileWriteError, type TransferError } from '../../client/transfer-text.ts';
import type { App } from '../../context/app.svelte.ts';
import { FileExport } from '../../exchange/transfer/file-export.svelte.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { saveFile } from '../../ui/platform/save-file.ts';
import { t } from './messages.ts';

export async function downloadNote({ client, moves }: App, note: KeyName): Promise<void> {
  const title = visibleTitle(note.key);
  await moves.settle(note);
  const versions = (await readKey(client, note)).siblings.filter(({ deleted }) => !deleted);
  const [version] = versions;
  if (version === undefined) return notify('info', t('replaceGone', { title }));
  const isMarkdown = languageOf(version.contentType) === 'markdown';
  const { files, isComplete } = await filesOf(client, note);
  const name = withSlashes(plainFileName(note.key)).replaceAll('/', '-');
  const stem = name.replace(/\.(md|txt)$/i, '');
  if (versions.length === 1 && files.length === 0 && version.encoding === 'utf8' && version.file === undefined) {
    const saved = await saveFile(
      stem + (isMarkdown ? '.md' : '.txt'),
      new Blob([version.value ?? ''], { type: version.contentType }),
    );
    if (saved.outcome === 'failed') report(fileWriteError(saved.path));
    else if (!isComplete) notify('info', t('downloadIncomplete', { title }));
    return;
  }
  notify('info', t('downloading', { title }));
  const zip = new FileExport({ api: client, save: saveFile, now: () => new Date().toISOString() });
  await zip.runItems(`${stem}.zip`, [note, ...files]);
  if (zip.trouble !== null) report(zip.trouble);
  else if (!isComplete || zip.keys < zip.total) notify('info', t('downloadIncomplete', { title }));
}

/** Finds everything that the note embeds, and the files that it links to. Linked notes stay with the team. */
async function filesOf(
  client: App['client'],
  note: KeyName,
): Promise<{ readonly files: readonly KeyName[]; readonly isComplete: boolean }> {
  const { links } = await client.links(note);
  const files: KeyName[] = [];
  for (const { to, embed } of links)
    if (to !== null && (embed || (await isStoredFile(client, to)))) files.push({ bucket: to.bucket, key: to.key });
  return { files, isComplete: links.every(({ to, embed }) => to !== null || !embed) };
}

async function isStoredFile(client: App['client'], { bucket, key }: KeyName): Promise<boolean> {
  const [row] = (await client.keys({ bucket, prefix: key, limit: 1, here: true })).keys;
  return row?.key === key && isFile(row.contentType);
}

function report({ title, text }: TransferError): void {
  notify('error', `${title}. ${text}`);
}
