/** Saves a note or a file. It becomes a zip if it has conflicting versions, or is a note with images or attachments. */
import type { KeyName } from '../../../main/contract/index.ts';
import { isFile, languageOf } from '../../../main/shared/content-type.ts';
import { plainFileName, visibleTitle, withSlashes } from '../../../main/shared/meaning/rows.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { exportParts } from '../../client/export-parts.ts';
import { fileWriteError } from '../../client/transfer-text.ts';
import { saveVersion } from '../../content/files/editing/open-version.ts';
import { siblingContentType } from '../../content/files/pictures.ts';
import type { App } from '../../context/app.svelte.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { saveFile } from '../../ui/platform/save-file.ts';
import { t } from './messages.ts';

interface Download {
  readonly blob: Blob;
  readonly ending: string;
  /** False if the export has left something out. */
  readonly isWhole: boolean;
}

export async function downloadNote({ client, moves }: App, note: KeyName): Promise<void> {
  const title = visibleTitle(note.key);
  await moves.settle(note);
  const versions = (await readKey(client, note)).siblings.filter(({ deleted }) => !deleted);
  const [version] = versions;
  if (version === undefined) return notify('info', t('replaceGone', { title }));
  const isMarkdown = languageOf(siblingContentType(version)) === 'markdown';
  if (!isMarkdown && versions.length === 1) return saveVersion(client, note, version);
  const { files, isComplete } = isMarkdown ? await filesOf(client, note) : { files: [], isComplete: true };
  const name = withSlashes(plainFileName(note.key)).replaceAll('/', '-');
  const stem = name.replace(/\.(md|txt)$/i, '');
  const isPlain =
    versions.length === 1 && files.length === 0 && version.encoding === 'utf8' && version.file === undefined;
  if (!isPlain) notify('info', t('downloading', { title }));
  const { blob, ending, isWhole }: Download = isPlain
    ? { blob: new Blob([version.value ?? ''], { type: version.contentType }), ending: 'md', isWhole: true }
    : await exportZip(client, [note, ...files]);
  const saved = await saveFile(`${stem}.${ending}`, blob);
  if (saved.outcome === 'failed') notify('error', fileWriteError(saved.path).text);
  else if (!isComplete || !isWhole) notify('info', t('downloadIncomplete', { title }));
}

async function exportZip(client: App['client'], items: readonly KeyName[]): Promise<Download> {
  const { transferId } = await client.startExport({ format: 'zip', items, reachable: true });
  const pieces: Blob[] = [];
  let isWhole = true;
  for await (const { part, piece } of exportParts(client, transferId)) {
    pieces.push(piece);
    isWhole = part.keys === part.total && part.missing === undefined;
  }
  return { blob: new Blob(pieces, { type: 'application/zip' }), ending: 'zip', isWhole };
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
