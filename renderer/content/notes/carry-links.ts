/** Adapts the links of text that moves to a note in another folder, so that they still lead to the same content. */
import type { KeyName, ResolvedLink } from '../../../main/contract/index.ts';
import { isFile } from '../../../main/shared/content-type.ts';
import { folderOf, splitsOf } from '../../../main/shared/links/resolve.ts';
import { relinked, type Rewrite } from '../../../main/shared/links/rewrites.ts';
import { scanLinks, type Link } from '../../../main/shared/links/scan.ts';
import {
  addressTo,
  encodedPart,
  fromHere,
  percentDecode,
  targetTo,
  titleOf,
} from '../../../main/shared/links/targets.ts';
import { plainFileName, withoutSuffix } from '../../../main/shared/meaning/rows.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { keyId } from '../../../main/shared/same-key.ts';
import type { Client } from '../../client/client.ts';
import { attachmentKey } from '../files/attach.ts';
import { fetchFile } from '../files/fetch-file.ts';
import { findLinkTarget } from '../files/find-target.ts';
import { isPicture } from '../files/kinds.ts';
import { siblingContentType } from '../files/pictures.ts';
import { sendFile } from '../files/send-file.ts';

const MARKDOWN = 'text/markdown';
/** A larger file is linked, because the paste waits for the copy. */
const COPIED_BYTES_MAX = 64 * 1024 * 1024;

/** The links that may lead elsewhere from `to` than from `from`. A link to a heading stays with its text. */
export function linksToCarry(text: string, from: KeyName, to: KeyName): readonly Link[] {
  if (isSameFolder(from, to)) return [];
  return scanLinks([{ text, contentType: MARKDOWN }]).links.filter(({ target }) => !target.startsWith('#'));
}

/**
 * Copies the attachments into the folder of `to`, so that they outlive their old folder. Any other target, and a file
 * that cannot be copied, is linked where it is. The note `from` need not exist any more.
 */
export async function carryLinks(client: Client, text: string, from: KeyName, to: KeyName): Promise<string> {
  const copies = new Map<string, KeyName | undefined>();
  const rewrites: Rewrite[] = [];
  for (const link of linksToCarry(text, from, to)) {
    const found = await findLinkTarget(client, link, from);
    if (typeof found === 'string') continue;
    const name = { bucket: found.bucket, key: found.key };
    const isOwn = name.bucket === from.bucket && name.key.startsWith(folderOf(from.key)) && !isSameFolder(name, to);
    if (isOwn && !copies.has(keyId(name)))
      copies.set(keyId(name), await copyAttachment(client, name, to).catch(() => undefined));
    const copy = copies.get(keyId(name));
    const there = copy === undefined ? await findLinkTarget(client, link, to) : 'missing';
    if (typeof there === 'string' || keyId(there) !== keyId(name))
      rewrites.push(rewriteOf(link, found, copy ?? name, to));
  }
  return relinked(text, MARKDOWN, rewrites);
}

function isSameFolder(a: KeyName, b: KeyName): boolean {
  return a.bucket === b.bucket && folderOf(a.key) === folderOf(b.key);
}

/** Copies a picture, or a file that was attached to a note. A copy of a shared document would miss its later edits. */
async function copyAttachment(client: Client, name: KeyName, to: KeyName): Promise<KeyName | undefined> {
  const [version, rival] = (await readKey(client, name)).siblings.filter(({ deleted }) => !deleted);
  if (version === undefined || rival !== undefined || (version.file?.size ?? 0) > COPIED_BYTES_MAX) return undefined;
  const contentType = siblingContentType(version);
  const isAttached = isFile(contentType) && withoutSuffix(name.key) !== name.key;
  if (!isPicture(contentType) && !isAttached) return undefined;
  const copy = { bucket: to.bucket, key: attachmentKey(to, plainFileName(name.key)) };
  await sendFile(client, { name: copy, file: await fetchFile(client, name, version, contentType), contentType });
  return copy;
}

function rewriteOf(link: Link, { fragment }: ResolvedLink, name: KeyName, note: KeyName): Rewrite {
  const { kind, target } = link;
  const split = splitsOf(link).find(
    (one) =>
      (kind === 'address' ? percentDecode(one.fragment) : one.fragment.trim()) === fragment &&
      !one.written.endsWith('#'),
  );
  const from = split?.written ?? target;
  const address = isSameFolder(name, note)
    ? fromHere(encodedPart(name.key.slice(folderOf(name.key).length)))
    : addressTo(name);
  if (kind === 'address') return { kind, from, to: address };
  const to = targetTo(name, note);
  return /[[\]|\n]/.test(to) ? { kind, from, to: address, label: titleOf(name.key) } : { kind, from, to };
}
