/**
 * Moves a note or record with the pictures and files that it alone shows. Whoever looks meanwhile, in whatever release,
 * finds it whole: first its files are in the new place as well, then the note is, with links that are right there, then
 * the old note goes, and its old files last.
 */
import type { KeyName, Sibling } from '../../main/contract/index.ts';
import { apply, changesOf } from '../../main/shared/merge/changes.ts';
import { isSameKey } from '../../main/shared/same-key.ts';
import { freeKey } from '../client/free-key.ts';
import type { Renamed } from '../../main/shared/links/relink.ts';
import type { Client } from '../client/client.ts';
import { languageOf } from '../../main/shared/content-type.ts';
import { hasTwin, notesNaming, textOf, type Carried, type Moved, linksIn, isFile } from './relink-moved.ts';
import { copyRecord, moveRecord, type Copied } from './moving.ts';
import { readKey } from '../client/reading.ts';
import { deleteOrHere } from '../client/writing.ts';

type CarryClient = Pick<Client, 'get' | 'put' | 'delete' | 'getBucket' | 'keys' | 'search'>;

/** A note that shows more is an album: its files stay where they are, and its links lead there. */
const FILES_MAX = 500;

/** @param before Of the move that this one takes back. @throws Error as `moveRecord`. */
export async function carryRecord(client: CarryClient, { from, to }: Moved, before?: Carried): Promise<Carried> {
  const { siblings } = await readKey(client, from);
  const links = await linksIn(siblings, from);
  const files =
    before?.files.map(turned) ?? (folderOf(from) === folderOf(to) ? [] : await filesOf(client, links, { from, to }));
  // A title that is taken is refused, and nothing was written for it.
  const isFree = files.length === 0 || (await isNothingAt(client, to).catch(() => true));
  const copied: Copied[] = [];
  // One that cannot be copied stays, and the links lead there.
  for (const file of isFree ? files : [])
    await copyRecord(client, file.from, file.to).then(
      (copy) => copied.push(copy),
      () => undefined,
    );
  const went = copied.map((copy) => ({ from: copy.from, to: copy.to }));
  const texts = new Map<string, string>();
  const rewrite =
    links.length === 0 && before === undefined
      ? undefined
      : await rewriting({ from, to, hasTwin: await hasTwin(client, from), files: went }, before, texts);
  try {
    await moveRecord(client, from, to, { rewrite });
  } catch (error) {
    // A note that is there under both titles shows them.
    const isGone = copied.length > 0 && (await isNothingAt(client, to).catch(() => false));
    for (const { to: copy, copies } of isGone ? copied : [])
      for (const context of copies) await deleteOrHere(client, { ...copy, context }).catch(() => undefined);
    throw error;
  }
  // What others wrote under the old title meanwhile is still there, and shows them.
  const isOver = copied.length === 0 || (await isNothingAt(client, from).catch(() => false));
  // One that cannot be deleted is there twice, and in the list of its folder: nothing is lost.
  for (const { from: old, read } of isOver ? copied : [])
    await deleteOrHere(client, { ...old, context: read.context }).catch(() => undefined);
  return { files: went, texts };
}

async function isNothingAt(client: CarryClient, name: KeyName): Promise<boolean> {
  const { siblings } = await readKey(client, name);
  return siblings.every(({ deleted }) => deleted);
}

/** @param texts Gets what is written, with what it was. */
async function rewriting(
  renamed: Renamed,
  before: Carried | undefined,
  texts: Map<string, string>,
): Promise<(version: Sibling) => Sibling> {
  const [{ relinked }, { recordMoved }] = await Promise.all([
    import('../../main/shared/links/relink.ts'),
    import('../../main/shared/links/record-pictures.ts'),
  ]);
  // A file that stays where it is needs a link that leads there.
  const known = before?.files.length === renamed.files?.length ? before?.texts : undefined;
  return (version) => {
    const text = textOf(version);
    if (text === null) return version;
    const anew = (): string =>
      languageOf(text.contentType) === 'json'
        ? recordMoved(text.value, renamed.from, renamed)
        : apply(text.value, changesOf(text.value, relinked(text.value, renamed.from, renamed)));
    const value = known?.get(text.value) ?? anew();
    texts.set(value, text.value);
    return value === text.value ? version : { ...version, ...text, value };
  };
}

/** Files from the folder of a note on, to which nothing else links, with a free name in its new folder. */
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

/** Where not all notes could be searched, nobody knows. */
async function isLinkedElsewhere(client: CarryClient, file: KeyName, note: KeyName): Promise<boolean> {
  const { names, isWhole } = await notesNaming(client, file.key);
  if (!isWhole) return true;
  for (const { bucket, key } of names) {
    const name = { bucket, key };
    if (isSameKey(name, file) || isSameKey(name, note)) continue;
    const read = await readKey(client, name).catch(() => null);
    // One that is gone since it was found may show the file from another place: several notes move at once.
    if (
      read === null ||
      read.siblings.every(({ deleted }) => deleted) ||
      (await linksIn(read.siblings, name)).some((linked) => isSameKey(linked, file))
    )
      return true;
  }
  return false;
}

/** With its bucket, and its last slash. */
function folderOf({ bucket, key }: KeyName): string {
  return `${encodeURIComponent(bucket)}/${key.slice(0, key.lastIndexOf('/') + 1)}`;
}

function turned({ from, to }: Moved): Moved {
  return { from: to, to: from };
}
