/** Reads Notion's exports "Markdown & CSV" and "HTML". */
import { escaped } from '../../../../shared/html/escape.ts';
import { folderOf } from '../../../../shared/links/resolve.ts';
import type { Item, Reader, SourceFile } from '../../reader.ts';
import { toFileValueItem, leftOut, noteItem } from '../app-notes.ts';
import { peekSourceText, safeTag } from '../notes.ts';
import { foldersAbove, buildNotionLayout, type Block } from './layout.ts';
import { tableItems } from './records.ts';
import type { Row } from './rows.ts';
import { Workspace, type Database, type Place } from './workspace.ts';

/** Recognition reads the start of this many pages. */
const TRIED_PAGES = 20;
/** An HTML page begins with about 20 KiB of styles. */
const HEAD_BYTES = 128 * 1024;
/** A longer list of rows would make the database's note slow to open. */
const LISTED_ROWS_MAX = 1_000;

export const notionReader: Reader = {
  app: 'notion',
  async recognizes(source) {
    const { blocks, owners, attachments } = buildNotionLayout(source);
    // Without folders for subpages, attachments lie beside their pages. A note of the user's own makes it a vault.
    const withPages = new Set(Array.from(blocks.values(), ({ folder }) => folder));
    const isAttached = (path: string): boolean =>
      foldersAbove(path).some((folder) => owners.has(folder) || / [0-9a-f]{32}\/$/.test(folder)) ||
      (withPages.has(folderOf(path)) && !/\.md$/i.test(path));
    if (blocks.size === 0 || !attachments.keys().every(isAttached)) return false;
    const pages = [...blocks.values()].flatMap(({ page }) => page ?? []);
    for (const page of pages.slice(0, TRIED_PAGES)) if (await isForeign(page)) return false;
    return true;
  },
  async *read(source, context) {
    const workspace = new Workspace(buildNotionLayout(source), context);
    await workspace.load();
    const { blocks, attachments, redundant } = workspace.layout;
    for (const block of blocks.values()) yield* await convertBlockToNote(block, workspace);
    for (const database of workspace.databases.values())
      if (database.shown === undefined) yield* tableItems(database, workspace);
      else yield leftOut(workspace.notes.get(database.block.id)?.key ?? database.block.name, 'view');
    for (const [path, file] of attachments) yield toFileValueItem(workspace.files.get(path) ?? path, file);
    yield* workspace.leftOut.values();
    for (const { path } of redundant) yield leftOut(path, 'system');
  },
};

/** An unreadable page is no evidence. */
async function isForeign(page: SourceFile): Promise<boolean> {
  const head = await peekSourceText(page, HEAD_BYTES);
  return head !== '' && !(page.path.endsWith('.md') ? /^#(?:\s|$)/ : /class="page[ "]/).test(head);
}

async function convertBlockToNote(block: Block, workspace: Workspace): Promise<readonly Item[]> {
  const note = workspace.notes.get(block.id);
  const of = workspace.rows.get(block.id);
  if (note === undefined || (of && !workspace.noteOfRow(of.row))) return [];
  const place = { key: note.key };
  const page = await workspace.readBlockPage(block);
  const database = workspace.databases.get(block.id);
  const record = of?.database.records.get(of.row);
  const parts = [
    of &&
      record &&
      `[${labelOf(workspace.notes.get(of.database.block.id)?.title)} › ${labelOf(record.key)}](${workspace.addressOf(place, record)})`,
    page?.markdown(workspace.targetsFrom(place, [block.folder]), of?.row.cells).replace(/^\n+/, ''),
  ];
  const tags = of?.row.cells.get('Tags')?.split(', ').map(safeTag).filter(Boolean);
  const itemWith = (records: Database['shown']) => {
    const body = [...parts, records && rowList(records, place, workspace)].filter(Boolean).join('\n\n');
    return noteItem(note.key, note.title, { icon: page?.icon, tags }, body);
  };
  if (database?.shown === undefined) return [itemWith(database?.records)];
  return [{ ...itemWith(database.shown), formerContent: itemWith(database.records).content }];
}

/** A link cannot name a table, so each database has a note that lists its rows. */
function rowList(records: ReadonlyMap<Row, Place>, from: Place, workspace: Workspace): string {
  const lines = [...records].slice(0, LISTED_ROWS_MAX).map(([row, record]) => {
    const note = workspace.noteOfRow(row);
    return `- [${labelOf(record.key)}](${workspace.addressOf(from, note ?? record)})`;
  });
  return [...lines, ...(records.size > lines.length ? [`- … (${records.size - lines.length})`] : [])].join('\n');
}

function labelOf(title = ''): string {
  return escaped(title || 'Untitled');
}
