/** Finds pages and blocks as Logseq does, and spells the links that lead to them in Ringleaf. */
import { posix } from 'node:path';
import { titleKey } from '../../../../shared/links/resolve.ts';
import { titleOf } from '../../../../shared/links/targets.ts';
import { formatRelativeLink } from '../notes.ts';
import { listed, type Outline } from './outline.ts';

export interface Target {
  readonly key: string;
  /** The id of a block, and its first line. */
  readonly block?: { readonly id: string; readonly text: string };
}

const LABEL_CHARS_MAX = 500;

export class Graph {
  readonly #titles = new Map<string, Target>();
  readonly #aliases = new Map<string, Target>();
  readonly #blocks = new Map<string, Target>();
  readonly #names = new Map<string, readonly string[]>();
  /** The number of keys with each `titleKey`. */
  readonly #namesakes = new Map<string, number>();

  /** @param fileNames The names that the path gives; none for a file that is no page. */
  add(key: string, fileNames: readonly string[], outline?: Outline): void {
    const title =
      outline?.properties.get('title') ?? outline?.fields.find(({ name }) => name === 'title')?.items[0]?.text;
    // A clone does not keep the page's whole text in memory, as a substring does.
    const names = structuredClone([
      ...(title ? [title] : []),
      ...fileNames,
      ...(outline ? listed(outline, 'alias') : []),
    ]);
    for (const [at, name] of names.entries()) {
      const pages = at === 0 ? this.#titles : this.#aliases;
      if (!pages.has(folded(name))) pages.set(folded(name), { key });
    }
    this.#names.set(key, names);
    this.#namesakes.set(titleKey(key), (this.#namesakes.get(titleKey(key)) ?? 0) + 1);
    for (const { id, lines } of outline?.blocks ?? []) {
      if (id === undefined) continue;
      const block = structuredClone({ id, text: lines[0]?.isCode === false ? labelOf(lines[0].text) : '' });
      this.#blocks.set(block.id, { key, block });
    }
  }

  /** @param reference `[[name]]` or `((id))`. */
  find(reference: string): Target | undefined {
    const name = folded(reference.slice(2, -2));
    return reference.startsWith('((') ? this.#blocks.get(name) : (this.#titles.get(name) ?? this.#aliases.get(name));
  }

  /** The names of a page that its key does not spell. */
  aliasesOf(key: string): readonly string[] {
    return (this.#names.get(key) ?? []).filter((name) => folded(name) !== titleKey(key));
  }

  /** A link names the file, because any note whose key ends alike would take precedence over an alias. */
  link(from: string, { key, block }: Target, label: string, embed = false): string {
    const fragment = block === undefined ? '' : `^${block.id}`;
    const isUnique = this.#namesakes.get(titleKey(key)) === 1;
    const name = isUnique
      ? titleOf(key)
      : posix.relative(posix.dirname(`/${from}`), `/${key}`).replace(/^(?!\.\.\/)/, './');
    const words = label || block?.text || titleOf(key);
    if (/[[\]|]/.test(name + words) || name !== name.trim())
      return formatRelativeLink(from, key, words, { embed, fragment });
    const target = fragment === '' ? name : `${name}#${fragment}`;
    if (embed) return `![[${target}]]`;
    return folded(words) === folded(target) ? `[[${words}]]` : `[[${target}|${words}]]`;
  }
}

function folded(name: string): string {
  return name.trim().normalize('NFC').toLowerCase();
}

function labelOf(line: string): string {
  const start = Array.from(line).slice(0, LABEL_CHARS_MAX).join('');
  return start.replaceAll(/^[#>]+ |\]\([^()]*\)|[[\]|`]|\*\*/g, '').trim() + (start === line ? '' : '…');
}
