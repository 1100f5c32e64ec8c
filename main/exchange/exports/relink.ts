/** Rewrites the links of an exported note that would lead elsewhere, or nowhere, in Obsidian. */
import { posix } from 'node:path';
import type { KeyName } from '../../contract/index.ts';
import { folderOf, resolveWrittenTarget, type Catalogue, type Resolved } from '../../shared/links/resolve.ts';
import { spliceOf, type Rewrite } from '../../shared/links/rewrites.ts';
import { scanNote, type PlacedLink } from '../../shared/links/scan.ts';
import { isExternal, titleOf } from '../../shared/links/targets.ts';
import type { Splice } from './manifest.ts';
import { addressOfPath, isNear, type Vault } from './vault.ts';

export interface LinkTargets {
  readonly catalogue: Catalogue;
  readonly vault: Vault;
  /** The file that links to a key should open. */
  pathOf(name: KeyName): string | undefined;
  /** Whether the file's path is its key, as in a vault that was imported. */
  isVerbatim(path: string): boolean;
}

export interface ExportedNote extends KeyName {
  readonly path: string;
}

export interface Replacement {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** Returns the new text, and the splices that `restored` needs to undo the changes. */
export function withVaultLinks(
  text: string,
  note: ExportedNote,
  targets: LinkTargets,
): { readonly text: string; readonly links: Splice[] } {
  return replaceLinks(text, (link) => {
    const was = resolveWrittenTarget(link, note, targets.catalogue);
    const rewrite = was === undefined || was.written === '' ? undefined : rewriteOf(link, was, note, targets);
    return rewrite && spliceOf(text, link, rewrite);
  });
}

/** Replaces links, and returns where each replacement stands in the new text. */
export function replaceLinks(
  text: string,
  replacementOf: (link: PlacedLink) => Replacement | undefined,
): { readonly text: string; readonly links: Splice[] } {
  // Several reference links may share one definition.
  const placed = new Map(scanNote(text).links.map((link) => [link.from, link]));
  const links: Splice[] = [];
  let result = '';
  let at = 0;
  for (const link of [...placed.values()].sort((a, b) => a.from - b.from)) {
    const replacement = replacementOf(link);
    if (replacement === undefined || replacement.from < at) continue;
    const { from, to, insert } = replacement;
    result += text.slice(at, from);
    links.push([result.length, insert, text.slice(from, to)]);
    result += insert;
    at = to;
  }
  return { text: result + text.slice(at), links };
}

/** Undoes `withVaultLinks`. Returns `undefined` if the splices do not fit the text. */
export function restored(text: string, links: readonly Splice[]): string | undefined {
  let result = '';
  let at = 0;
  for (const [from, now, was] of links) {
    if (from < at || !text.startsWith(now, from)) return undefined;
    result += text.slice(at, from) + was;
    at = from + now.length;
  }
  return result + text.slice(at);
}

function rewriteOf(link: PlacedLink, was: Resolved, note: ExportedNote, targets: LinkTargets): Rewrite | undefined {
  const { vault, isVerbatim } = targets;
  const path = targets.pathOf(was);
  if (path === undefined) return undefined;
  const found = was.written.includes('#') ? [] : vault.find(link, note.path);
  const [first = '', second] = found;
  const isClear = first === path && (second === undefined || !isTie(path, second, note.path));
  // An ambiguous link in an imported vault means what it meant there.
  if (isClear || (!was.isUnique && found.includes(path) && found.every(isVerbatim))) return undefined;
  const leadsThere = (kind: PlacedLink['kind']) => (target: string) => {
    const [only, other] = vault.find({ kind, target }, note.path);
    return only === path && other === undefined;
  };
  const names = [posix.basename(path), path].flatMap((name) => [name.replace(/(?<=[^/])\.md$/, ''), name]);
  const name = link.kind === 'name' ? names.filter((one) => !/[[\]]/.test(one)).find(leadsThere('name')) : undefined;
  if (name !== undefined) return { kind: 'name', from: was.written, to: name };
  const relative = addressOfPath(posix.relative(`/${folderOf(note.path)}`, `/${path}`));
  const to = [relative, `./${relative}`]
    .filter((target) => !isExternal({ kind: 'address', target }))
    .find(leadsThere('address'));
  const label = link.kind === 'name' && { label: titleOf(was.key) };
  return to === undefined ? undefined : { kind: link.kind, from: was.written, to, ...label };
}

/** Between equally near paths of equal length, Obsidian's choice depends on the order in which it found the files. */
function isTie(a: string, b: string, from: string): boolean {
  return a.length === b.length && isNear(a, from) === isNear(b, from);
}
