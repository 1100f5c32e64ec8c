/** Makes the text of a new note from a template. */
import type { Api, KeyName, ResolvedLink, WrittenTarget } from '../../../main/contract/index.ts';
import { catalogueOf, resolveWrittenTarget } from '../../../main/shared/links/resolve.ts';
import { relinked, type Rewrite } from '../../../main/shared/links/rewrites.ts';
import { scanLinks } from '../../../main/shared/links/scan.ts';
import { addressTo, targetTo, titleOf } from '../../../main/shared/links/targets.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { isSameKey } from '../../../main/shared/same-key.ts';
import { asText, newest } from '../../client/sibling.ts';
import { folderTitles } from '../../client/folder-names.ts';

const MARKDOWN = 'text/markdown';
/** The limit of `resolveLinks`. */
const TARGETS_MAX = 1_000;

/**
 * Fills in the placeholders, and rewrites links and pictures that would lead elsewhere from the new note.
 * @returns `null` if the template no longer exists or is not text.
 */
export async function fillTemplate(
  api: Pick<Api, 'get' | 'resolveLinks'>,
  { bucket, key }: KeyName,
  note: KeyName,
  now: Date,
): Promise<string | null> {
  const template = { bucket, key };
  const { siblings } = await readKey(api, template);
  const version = newest(siblings.filter(({ deleted }) => !deleted).map(asText));
  if (version?.encoding !== 'utf8') return null;
  const text = version.value ?? '';
  const { links } = scanLinks([{ text, contentType: MARKDOWN }]);
  const rewrites: Rewrite[] = [];
  for (let at = 0; at < links.length; at += TARGETS_MAX) {
    const targets = links.slice(at, at + TARGETS_MAX).map(({ kind, target }) => ({ kind, target }));
    const [before, after] = await Promise.all([
      api.resolveLinks({ note: template, targets }),
      api.resolveLinks({ note, targets }),
    ]);
    for (const [index, link] of targets.entries()) {
      const [was, is] = [before.resolved[index] ?? null, after.resolved[index] ?? null];
      if (was !== null && (is === null || !isSameKey(was, is))) rewrites.push(...rewriteOf(link, was, template, note));
    }
  }
  return withPlaceholders(relinked(text, MARKDOWN, rewrites), titleOf(note.key), now);
}

function rewriteOf(link: WrittenTarget, was: ResolvedLink, template: KeyName, note: KeyName): readonly Rewrite[] {
  // Resolving the link again tells its path from its fragment. The path may be an alias.
  const aliases = [link.target.replace(/#.*/s, '').trim()];
  const from =
    resolveWrittenTarget(link, template, { ...catalogueOf([{ ...was, aliases }]), folders: folderTitles() })?.written ??
    '';
  // A link to one of the template's own headings leads to that heading in the new note.
  if (from === '') return [];
  const { kind } = link;
  if (kind === 'address') return [{ kind, from, to: addressTo(was) }];
  const to = targetTo(was, note);
  return [/[[\]|\n]|\\$/.test(to) ? { kind, from, to: addressTo(was), label: titleOf(was.key) } : { kind, from, to }];
}

/** Dates and times are local, in the notation of ISO 8601, as in Obsidian. */
function withPlaceholders(text: string, title: string, now: Date): string {
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString();
  const values: Readonly<Record<string, string>> = { title, date: local.slice(0, 10), time: local.slice(11, 16) };
  return text.replace(/\{\{ *(title|date|time) *\}\}/gi, (all, name: string) => values[name.toLowerCase()] ?? all);
}
