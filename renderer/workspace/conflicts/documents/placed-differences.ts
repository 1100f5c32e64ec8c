/** Compares the versions of a document part by part, and its tables cell by cell. */
import type { DocumentBlock } from '../../../../main/contract/index.ts';
import { alignedLines } from './aligned-texts.ts';
import type { VersionText } from './versions.ts';
import { t } from './messages.ts';

export interface PlacedDifference {
  /** Identifies the place, whichever version names it. */
  readonly id: string;
  /** The part, the cell or the preceding text. Empty at the start of the body. */
  readonly path: readonly string[];
  /** Each version's text at this place. */
  readonly texts: readonly string[];
}

type Blocks = readonly DocumentBlock[];

const PARTS = ['body', 'header', 'footer', 'footnote', 'endnote', 'comment'] as const;

/** Compares each version with the first. @param quoted The index of the version that names the places. */
export function placedDifferences(
  versions: readonly Pick<VersionText, 'text' | 'blocks'>[],
  quoted = 0,
): readonly PlacedDifference[] {
  const all = versions.map(({ text, blocks }) => blocks ?? paragraphsOf(text ?? ''));
  return PARTS.flatMap((part) => {
    const stories = all.map((blocks) => blocks.filter((block) => block.part === part));
    const lines = stories.map((blocks) => blocks.map(({ texts }) => texts.join('\t')));
    return alignedLines(lines).flatMap((ranges) => {
      const changed = ranges.map(([start, end], version) => stories[version]?.slice(start, end) ?? []);
      const id = `${part} ${ranges[0]?.join('-')}`;
      const previous = lines[quoted]?.[(ranges[quoted]?.[0] ?? 0) - 1];
      if (haveSameCells(changed)) return cellDifferences(id, changed, quoted);
      return separately(changed).map((blocks, index) => ({
        id: `${id} ${index}`,
        path: pathOf(blocks[quoted]?.[0] ?? blocks.flat()[0], previous),
        texts: blocks.map((some) => some.map(({ texts }) => texts.join('\t')).join('\n')),
      }));
    });
  });
}

function paragraphsOf(text: string): Blocks {
  return text.split('\n').flatMap((line) => (line.trim() === '' ? [] : { part: 'body', texts: [line.trim()] }));
}

/** Whether all versions have table rows here, of the same number and width. */
function haveSameCells(versions: readonly Blocks[]): boolean {
  const shapes = versions.map((rows) => rows.map(({ texts }) => texts.length).join());
  return versions.flat().every(({ table }) => table !== undefined) && new Set(shapes).size === 1;
}

function cellDifferences(id: string, versions: readonly Blocks[], quoted: number): readonly PlacedDifference[] {
  return (versions[quoted] ?? []).flatMap((block, row) =>
    block.texts.flatMap((_, column) => {
      const texts = versions.map((rows) => rows[row]?.texts[column] ?? '');
      if (new Set(texts).size === 1) return [];
      return {
        id: `${id} ${row} ${column}`,
        path: [...pathOf(block), t('tableColumn', { number: column + 1 })],
        texts,
      };
    }),
  );
}

/** Comments and notes that several people have added do not compete for a place, so each is its own difference. */
function separately(versions: readonly Blocks[]): readonly (readonly Blocks[])[] {
  const isAttached = ({ part }: DocumentBlock): boolean => part === 'comment' || part.endsWith('note');
  if (versions[0]?.length !== 0 || !versions.flat().every(isAttached)) return [versions];
  const contentOf = ({ texts }: DocumentBlock): string => texts.join('\t');
  return [...new Set(versions.flat().map(contentOf))].map((content) =>
    versions.map((blocks) => blocks.filter((block) => contentOf(block) === content)),
  );
}

function pathOf(block: DocumentBlock | undefined, previous?: string): readonly string[] {
  if (block === undefined) return [];
  const { part, table, anchor } = block;
  const name = part === 'body' ? [] : [t('part', { part })];
  if (table !== undefined) return [...name, t('table', { number: table.number }), t('tableRow', { number: table.row })];
  if (anchor !== undefined) return [...name, t('attachedTo', { text: anchor })];
  return previous === undefined ? name : [...name, t('after', { text: previous })];
}
