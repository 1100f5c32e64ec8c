/**
 * Moves a note or record together with the attachments that only it links to. The order keeps the links valid for a
 * concurrent reader of any release: copy the files, copy the note with rewritten links, delete the old note, and delete
 * the old files.
 */
import type { KeyName, Sibling } from '../../main/contract/index.ts';
import { apply, changesOf } from '../../main/shared/merge/changes.ts';
import { isSameKey } from '../../main/shared/same-key.ts';
import { freeKey } from '../client/free-key.ts';
import type { Renamed } from '../../main/shared/links/relink.ts';
import type { Client } from '../client/client.ts';
import { languageOf } from '../../main/shared/content-type.ts';
import { hasTwin, notesMentioning, textOf, type MovedAttachments, type Moved } from './relink-moved.ts';
import { copyRecord, moveRecord, type Copied } from './move-record.ts';
import { readKey } from '../../main/shared/reads.ts';
import { deleteWithFallback } from '../client/writing.ts';
import { linksIn, isFile } from '../../main/shared/links/attachments.ts';

type CarryClient = Pick<Client, 'get' | 'put' | 'delete' | 'getBucket' | 'keys' | 'search'>;

/** A note with more attachments than this leaves them in place, and its links are rewritten to point there. */
const FILES_MAX = 500;

/**
 * @param before The result of the move to undo.
 * @throws The same errors as `moveRecord`.
 */
export async function moveWithAttachments(
  client: CarryClient,
  { from, to }: Moved,
  before?: MovedAttachments,
): Promise<MovedAttachments> {
  const { siblings } = await readKey(client, from);
  const links = await linksIn(siblings, from);
  const files =
    before?.files.map(reversed) ?? (folderOf(from) === folderOf(to) ? [] : await filesOf(client, links, { from, to }));
  // If the title is taken, `moveRecord` will fail, so copy no files.
  const isFree = files.length === 0 || (await isNothingAt(client, to).catch(() => true));
  const copied: Copied[] = [];
  // A file that cannot be copied stays in place, and the links point there.
  for (const file of isFree ? files : [])
    await copyRecord(client, file.from, file.to).then(
      (copy) => copied.push(copy),
      () => undefined,
    );
  const movedFiles = copied.map((copy) => ({ from: copy.from, to: copy.to }));
  const texts = new Map<string, string>();
  const rewrite =
    links.length === 0 && before === undefined
      ? undefined
      : await createRewriter({ from, to, hasTwin: await hasTwin(client, from), files: movedFiles }, before, texts);
  try {
    await moveRecord(client, from, to, { rewrite });
  } catch (error) {
    // Remove the copied files, unless the note now exists under the new title and needs them.
    const isGone = copied.length > 0 && (await isNothingAt(client, to).catch(() => false));
    for (const { to: copy, copies } of isGone ? copied : [])
      for (const context of copies) await deleteWithFallback(client, { ...copy, context }).catch(() => undefined);
    throw error;
  }
  // A concurrent write under the old title survives the move and still needs the old files.
  const isSourceGone = copied.length === 0 || (await isNothingAt(client, from).catch(() => false));
  // If a deletion fails, the file exists twice and is visible in its folder. Nothing is lost.
  for (const { from: old, read } of isSourceGone ? copied : [])
    await deleteWithFallback(client, { ...old, context: read.context }).catch(() => undefined);
  return { files: movedFiles, texts };
}

async function isNothingAt(client: CarryClient, name: KeyName): Promise<boolean> {
  const { siblings } = await readKey(client, name);
  return siblings.every(({ deleted }) => deleted);
}

/** @param texts Receives each rewritten text, mapped to its original. */
async function createRewriter(
  renamed: Renamed,
  before: MovedAttachments | undefined,
  texts: Map<string, string>,
): Promise<(version: Sibling) => Sibling> {
  const [{ relinked }, { recordMoved }] = await Promise.all([
    import('../../main/shared/links/relink.ts'),
    import('../../main/shared/links/record-pictures.ts'),
  ]);
  // An undo reuses the original text only if all files moved back. Otherwise the links must be rewritten.
  const known = before?.files.length === renamed.files?.length ? before?.texts : undefined;
  return (version) => {
    const text = textOf(version);
    if (text === null) return version;
    const rewrite = (): string =>
      languageOf(text.contentType) === 'json'
        ? recordMoved(text.value, renamed.from, renamed)
        : apply(text.value, changesOf(text.value, relinked(text.value, renamed.from, renamed)));
    const value = known?.get(text.value) ?? rewrite();
    texts.set(value, text.value);
    return value === text.value ? version : { ...version, ...text, value };
  };
}

/** The files in or below the note's folder that nothing else links to, each with an unused name in the new folder. */
async function filesOf(client: CarryClient, links: readonly KeyName[], { from, to }: Moved): Promise<readonly Moved[]> {
  const [old, next] = [folderOf(from), folderOf(to)].map((folder) => folder.slice(folder.indexOf('/') + 1)) as [
    string,
    string,
  ];
  const keys = new Set(
    links
      .filter(({ bucket, key }) => bucket === from.bucket && key !== from.key && key.startsWith(old))
      .map(({ key }) => key),
  );
  const files: Moved[] = [];
  for (const key of keys.size > FILES_MAX ? [] : keys) {
    const name = { bucket: from.bucket, key };
    const row = await client.keys({ bucket: name.bucket, prefix: key, limit: 1 }).then(
      (page) => page.keys[0],
      () => undefined,
    );
    if (row?.key !== key || !isFile(row.contentType) || (await isLinkedElsewhere(client, name, from))) continue;
    files.push({
      from: name,
      to: { bucket: to.bucket, key: await freeKey(client, to.bucket, next + key.slice(old.length)) },
    });
  }
  return files;
}

/** Returns true if the search was incomplete, because another link cannot be ruled out. */
async function isLinkedElsewhere(client: CarryClient, file: KeyName, note: KeyName): Promise<boolean> {
  const { names, isWhole } = await notesMentioning(client, file.key);
  if (!isWhole) return true;
  for (const { bucket, key } of names) {
    const name = { bucket, key };
    if (isSameKey(name, file) || isSameKey(name, note)) continue;
    const read = await readKey(client, name).catch(() => null);
    // A note that has vanished since the search may have been moved concurrently and still link to the file.
    if (
      read === null ||
      read.siblings.every(({ deleted }) => deleted) ||
      (await linksIn(read.siblings, name)).some((linked) => isSameKey(linked, file))
    )
      return true;
  }
  return false;
}

/** The key's folder, prefixed with the bucket and ending in a slash. */
function folderOf({ bucket, key }: KeyName): string {
  return `${encodeURIComponent(bucket)}/${key.slice(0, key.lastIndexOf('/') + 1)}`;
}

function reversed({ from, to }: Moved): Moved {
  return { from: to, to: from };
}
