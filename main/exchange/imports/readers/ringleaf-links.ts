/** Makes the links of a note that was written or edited in an export lead to the same notes in Ringleaf. */
import type { KeyName } from '../../../contract/index.ts';
import type { Splice } from '../../exports/manifest.ts';
import { replaceLinks, type ExportedNote, type Replacement } from '../../exports/relink.ts';
import { Vault, writtenPathOf } from '../../exports/vault.ts';
import type { FolderTitles } from '../../../shared/folder-titles.ts';
import { catalogueOf, LinkableRows, resolveWrittenTarget, type Catalogue } from '../../../shared/links/resolve.ts';
import { spliceOf, type Rewrite } from '../../../shared/links/rewrites.ts';
import type { PlacedLink } from '../../../shared/links/scan.ts';
import { addressTo, targetTo, titleOf } from '../../../shared/links/targets.ts';
import { isSameKey } from '../../../shared/same-key.ts';

interface ReturningFile {
  readonly path: string;
  readonly name: KeyName | undefined;
  readonly title: string | undefined;
}

export class ReturningLinks {
  readonly #vault = new Vault();
  readonly #names = new Map<string, KeyName>();
  readonly #folders: FolderTitles;
  readonly #rows: LinkableRows;
  #catalogue: Catalogue | undefined;

  constructor(files: readonly ReturningFile[], folders: FolderTitles) {
    this.#folders = folders;
    this.#rows = new LinkableRows(
      files.flatMap(({ name, title }) => (name && title !== undefined ? { ...name, title } : [])),
    );
    for (const { path, name } of files) {
      this.#vault.add(path);
      if (name !== undefined) this.#names.set(path, name);
    }
  }

  /** @param splices The links that the export rewrote. They get their first spelling back, wherever they are now. */
  inEditedNote(text: string, note: ExportedNote, splices: readonly Splice[]): string {
    const originals = new Map(splices.map(([, now, was]) => [now, was]));
    return replaceLinks(text, (link): Replacement | undefined => {
      const insert = originals.get(text.slice(link.from, link.to));
      if (insert !== undefined) return { from: link.from, to: link.to, insert };
      const rewrite = this.#rewriteOf(link, note);
      return rewrite && spliceOf(text, link, rewrite);
    }).text;
  }

  #rewriteOf(link: PlacedLink, note: ExportedNote): Rewrite | undefined {
    const meant = this.#vault.find(link, note.path).flatMap((path) => this.#names.get(path) ?? []);
    const [name] = meant;
    if (name === undefined) return undefined;
    const catalogue = (this.#catalogue ??= {
      ...catalogueOf([...this.#names.values()]),
      folders: this.#folders,
      rows: this.#rows,
    });
    const now = resolveWrittenTarget(link, note, catalogue);
    if (now !== undefined && meant.some((one) => isSameKey(one, now))) return undefined;
    const from = writtenPathOf(link);
    if (link.kind === 'address') return { kind: 'address', from, to: addressTo(name) };
    const to = [targetTo(name, note), `/${name.bucket}/${name.key}`].find((target) => {
      const found = resolveWrittenTarget({ kind: 'name', target }, note, catalogue);
      return !/[[\]|]|\\$/.test(target) && found !== undefined && isSameKey(found, name);
    });
    return to === undefined
      ? { kind: 'name', from, to: addressTo(name), label: titleOf(name.key) }
      : { kind: 'name', from, to };
  }
}
