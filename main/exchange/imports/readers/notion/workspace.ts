/** Gives keys to the pages, rows and attachments of an export, before any text is converted. */
import { posix } from 'node:path';
import { BUCKET_BYTES_MAX, VALUE_BYTES_MAX } from '../../../../../p2p/bounds.ts';
import type { KeyName } from '../../../../contract/index.ts';
import { startOf } from '../../../../base/disk/paths.ts';
import { folderOf, parentOf } from '../../../../shared/links/resolve.ts';
import { addressTo, percentDecode, joined } from '../../../../shared/links/targets.ts';
import { bodyColumn } from '../../../../shared/columns/roles.ts';
import { bodyFieldOf } from '../../../../shared/merge/body-field.ts';
import type { LeftOutItem, ReadContext, SourceFile } from '../../reader.ts';
import { claimFile, leftOut, leftOutAsUnreadable } from '../app-notes.ts';
import { addressFrom, readSourceText, Titles } from '../notes.ts';
import { htmlPage } from './html-page.ts';
import { idIn, isUrl, type Block, type Layout } from './layout.ts';
import { markdownPage } from './markdown-page.ts';
import type { Found, Grid, Page, Targets } from './page.ts';
import { csvGrid, buildNotionTable, type Row, type RowPage, type Table } from './rows.ts';
import { sourceOfView } from './views.ts';

/** Leaves room for a number such as " (12)". */
const BUCKET_NAME_BYTES = BUCKET_BYTES_MAX - 8;
/** Most pages of rows are shorter, and are read only once. */
const CACHED_CHARS_MAX = 1_000;
/** A longer text stays a note, because the record also needs room for escapes, addresses and the other cells. */
const BODY_BYTES_MAX = VALUE_BYTES_MAX / 4;
const PAGE_FIELD = 'Page';

/** A key of the import's bucket below its prefix, or a key in another bucket. */
export interface Place {
  readonly key: string;
  readonly bucket?: string;
}

interface Note {
  readonly key: string;
  readonly title: string;
}

export interface Database extends Table {
  readonly block: Block;
  /** The record of each row. */
  readonly records: Map<Row, Place>;
  bucket: string;
  /** The field that links a record to the note with its text. */
  readonly pageField: string;
  /** Set if the texts of rows become their bodies. */
  bodyField?: string | undefined;
  /** For a linked view: the rows and records of its source that it shows. Its own `records` are not imported. */
  shown?: ReadonlyMap<Row, Place>;
}

interface PagedRow {
  readonly row: Row;
  readonly database: Database;
  /** False if the page has only the row's values. */
  readonly hasText: boolean;
  readonly fitsRecord: boolean;
}

export class Workspace {
  readonly layout: Layout;
  readonly databases = new Map<string, Database>();
  /** By the id of its page. */
  readonly rows = new Map<string, PagedRow>();
  /** By id. */
  readonly notes = new Map<string, Note>();
  /** The key of each attachment's path. */
  readonly files = new Map<string, string>();
  /** By name, so that nothing is reported twice. */
  readonly leftOut = new Map<string, LeftOutItem>();
  readonly #context: ReadContext;
  readonly #titles = new Titles();
  readonly #folders = new Map<string, string>([['', '']]);
  readonly #pageTitles = new Map<string, string>();
  readonly #texts = new Map<SourceFile, string>();

  constructor(layout: Layout, context: ReadContext) {
    this.layout = layout;
    this.#context = context;
  }

  async load(): Promise<void> {
    const { blocks, owners, attachments } = this.layout;
    const grids = new Map<Block, Grid>();
    const children = new Map<Block | undefined, Block[]>();
    for (const block of blocks.values()) {
      const page = await this.readBlockPage(block);
      const csv = await this.#readCachedText(block.csv);
      const grid = csv === undefined ? page?.grid : csvGrid(csv);
      if (grid !== undefined) grids.set(block, grid);
      if (grid !== undefined || page !== undefined) this.#pageTitles.set(block.id, page?.title || block.name);
      const owner = owners.get(block.folder);
      children
        .set(owner, children.get(owner) ?? [])
        .get(owner)
        ?.push(block);
    }
    for (const [block, grid] of grids)
      await this.#loadDatabase(block, grid, children.get(block)?.filter((child) => !grids.has(child)) ?? []);
    for (const block of blocks.values()) if (this.#pageTitles.has(block.id)) this.#noteKeyOf(block);
    for (const path of attachments.keys()) {
      // Notion percent-encodes some names on disk.
      const name = percentDecode(posix.basename(path));
      this.files.set(path, claimFile(this.#titles, this.#folderKeyOf(folderOf(path)), name));
    }
    this.#placeRecords();
  }

  /** Returns `undefined` if the block has no page, or the page is unreadable. */
  async readBlockPage({ page }: Block): Promise<Page | undefined> {
    const text = await this.#readCachedText(page);
    if (text === undefined) return undefined;
    return page?.path.endsWith('.md') === true ? markdownPage(text) : htmlPage(text);
  }

  /** @param folders The folders of the export against which a relative path is resolved. */
  targetsFrom(from: Place, folders: readonly string[]): Targets {
    return {
      find: (target): Found | undefined => {
        const found = this.#attachmentAt(target, folders) ?? this.#blockWith(idIn(target) ?? '');
        return found && { address: this.addressOf(from, found.place), title: found.title };
      },
      miss: (target) => {
        const name = `${from.key}: ${percentDecode(target)}`;
        if (!isUrl(target) && !/^(?:#|$)/.test(target)) this.leftOut.set(name, leftOut(name, 'missing'));
      },
    };
  }

  /** Returns `undefined` if the row has no text, or a body. */
  noteOfRow(row: Row): Note | undefined {
    const id = row.page?.id ?? '';
    return this.rows.get(id)?.hasText === true && !this.hasBody(row) ? this.notes.get(id) : undefined;
  }

  hasBody({ page }: Row): boolean {
    const of = this.rows.get(page?.id ?? '');
    return of?.database.bodyField !== undefined && of.hasText && of.fitsRecord;
  }

  async readRowBody(row: Row, record: Place): Promise<string | undefined> {
    const block = this.layout.blocks.get(row.page?.id ?? '');
    if (block === undefined || !this.hasBody(row)) return undefined;
    const text = (await this.readBlockPage(block))?.markdown(this.targetsFrom(record, [block.folder]), row.cells);
    return text && `${text.replace(/^\n+/, '').trimEnd()}\n`;
  }

  addressOf(from: Place, to: Place): string {
    return from.bucket === to.bucket ? addressFrom(from.key, to.key) : addressTo(this.#nameOf(to));
  }

  #nameOf({ bucket, key }: Place): KeyName {
    return bucket === undefined ? { bucket: this.#context.bucket, key: this.#context.prefix + key } : { bucket, key };
  }

  #attachmentAt(target: string, folders: readonly string[]): { place: Place; title: string } | undefined {
    const paths = [percentDecode(target), target].flatMap((path) =>
      folders.map((at) => joined(at, path.normalize('NFC'))),
    );
    const key = paths.map((path) => this.files.get(path)).find((one) => one !== undefined);
    return key === undefined ? undefined : { place: { key }, title: posix.basename(key) };
  }

  /** A link to a row leads to its note, or to its record if it has none. */
  #blockWith(id: string): { place: Place; title: string } | undefined {
    const note = this.notes.get(id);
    const of = this.rows.get(id);
    const place = of && !this.noteOfRow(of.row) ? of.database.records.get(of.row) : note && { key: note.key };
    return place && note && { place, title: note.title || posix.basename(note.key, '.md') };
  }

  async #readCachedText(file: SourceFile | undefined): Promise<string | undefined> {
    if (file === undefined) return undefined;
    try {
      const text = this.#texts.get(file) ?? (await readSourceText(file)).replaceAll('\r\n', '\n');
      if (text.length <= CACHED_CHARS_MAX) this.#texts.set(file, text);
      return text;
    } catch (error) {
      this.leftOut.set(file.path, leftOutAsUnreadable(file.path, error));
      return undefined;
    }
  }

  async #loadDatabase(block: Block, grid: Grid, children: readonly Block[]): Promise<void> {
    const names = grid.names.map((name) => name.trim());
    const pages: RowPage[] = [];
    for (const child of children) {
      const page = await this.readBlockPage(child);
      // The clone does not keep the whole text in memory, as a substring does.
      if (page) pages.push(structuredClone({ id: child.id, title: page.title, properties: page.properties(names) }));
    }
    const table = buildNotionTable(grid, pages);
    let pageField = PAGE_FIELD;
    for (let number = 2; table.names.includes(pageField); number += 1) pageField = `${PAGE_FIELD} (${number})`;
    const database: Database = { ...table, pageField, block, records: new Map(), bucket: this.#context.bucket };
    this.databases.set(block.id, database);
    for (const row of database.rows) {
      const child = this.layout.blocks.get(row.page?.id ?? '');
      const page = child && (await this.readBlockPage(child));
      if (child === undefined || page === undefined) continue;
      // Without targets, the pictures of an HTML page leave no text.
      let hasLinks = false;
      const text = page.markdown({ find: () => undefined, miss: () => void (hasLinks = true) }, row.cells);
      this.rows.set(child.id, {
        row,
        database,
        hasText: text.trim() !== '' || hasLinks,
        fitsRecord: Buffer.byteLength(text) <= BODY_BYTES_MAX,
      });
    }
  }

  #noteKeyOf({ id, name, folder }: Block): string {
    const known = this.notes.get(id);
    if (known !== undefined) return known.key;
    const title = structuredClone(this.#pageTitles.get(id) ?? name);
    const key = this.#titles.claim(this.#folderKeyOf(folder), title, '.md');
    if (this.#pageTitles.has(id)) this.notes.set(id, { key, title });
    return key;
  }

  /** A page's folder has the name of its note. Other folders are teamspaces and sections. */
  #folderKeyOf(folder: string): string {
    const known = this.#folders.get(folder);
    if (known !== undefined) return known;
    const owner = this.layout.owners.get(folder);
    const name = posix.basename(folder).replace(/ [0-9a-f]{32}$/, '');
    const note =
      owner === undefined
        ? this.#titles.claim(this.#folderKeyOf(parentOf(folder)), name, '.md')
        : this.#noteKeyOf(owner);
    const key = `${note.slice(0, -'.md'.length)}/`;
    this.#folders.set(folder, key);
    return key;
  }

  #placeRecords(): void {
    const all = [...this.databases.values()].filter(({ rows }) => rows.length > 0);
    const views = new Map(all.map((one) => [one, sourceOfView(one, all)]));
    const tables = all.filter((one) => views.get(one) === undefined);
    const buckets = this.#bucketsOf(tables);
    // Release 0.3.0 gave views buckets too. The tables that it imported stay where they are.
    const former = this.#bucketsOf(all);
    const present = new Set(buckets.values());
    const onlyFormer = new Set(tables.map((one) => former.get(one)).filter((name) => !present.has(name ?? '')));
    const wasImported = [...onlyFormer].some((name) => this.#context.tables?.has(name ?? '') === true);
    for (const database of all) {
      const bucket = (wasImported || views.get(database) ? former : buckets).get(database);
      database.bucket = bucket ?? database.bucket;
      database.bodyField = this.#bodyFieldOf(database);
      const titles = bucket === undefined ? this.#titles : new Titles();
      for (const row of database.rows)
        database.records.set(row, { key: titles.claim('', row.title, ''), ...(bucket !== undefined && { bucket }) });
    }
    for (const [database, view] of views)
      if (view !== undefined)
        database.shown = new Map(view.rows.map((row) => [row, view.source.records.get(row) ?? { key: row.title }]));
  }

  /** A table whose rows link to notes keeps that form, because those notes may have been edited. */
  #bodyFieldOf({ bucket, names, pageField }: Database): string | undefined {
    const columns = this.#context.tables?.get(bucket) ?? [];
    const page = columns.findIndex(({ field, kind }) => field === pageField && kind === 'file');
    // An import with bodies declares their column before that of the notes.
    const hasNotes = page >= 0 && bodyColumn(columns.slice(0, page)) === undefined;
    const field = bodyFieldOf(columns);
    return this.#context.bodies === true && !hasNotes && !names.includes(field) ? field : undefined;
  }

  /** Columns belong to a bucket, so each of several databases needs its own. A single one uses that of the import. */
  #bucketsOf(tables: readonly Database[]): ReadonlyMap<Database, string> {
    const buckets = new Titles();
    buckets.claim('', this.#context.bucket, '');
    return new Map(
      (tables.length === 1 ? [] : tables).map((database) => {
        const name = `${this.#context.bucket} - ${this.notes.get(database.block.id)?.title || 'Untitled'}`;
        return [database, buckets.claim('', startOf(name.normalize('NFC'), BUCKET_NAME_BYTES), '')];
      }),
    );
  }
}
