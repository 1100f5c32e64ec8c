/** Turns the titles in an import's link columns into permanent ids. */
import type { KeyName } from '../../../contract/index.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { inBatches } from '../../../base/engine/batches.ts';
import { openKeys } from '../../../base/engine/keys.ts';
import { toKey } from '../../../base/formats/names.ts';
import { Ids } from '../../../data/ids/ids.ts';
import { cellToText, isEmpty, type Cell } from '../../../shared/fields/cell.ts';
import { isRecordId } from '../../../shared/record-id.ts';
import type { Phrase } from '../../../contract/phrase.ts';
import type { SheetWarning } from '../../../contract/exchange/sheet-report.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { RowTitles, shownTitle, slashSpellings } from '../../../shared/meaning/rows.ts';
import { changedRecord, recordIn, storedCell } from '../record-row.ts';
import type { KeyedRow, KeyedTable } from '../row-keys.ts';
import type { Column } from '../table.ts';
import { keyId } from '../../../shared/same-key.ts';

interface LinkOptions {
  readonly bucket: string;
  readonly dryRun: boolean;
  /** A cell is a title before it is a key. */
  readonly titles?: boolean;
  /** The file's column with the titles of its own rows. */
  readonly titleColumn: Column | undefined;
  /** The titles before the import's first write. */
  readonly loadRowTitles: (bucket: string) => Promise<RowTitles>;
  readonly onWarning: (row: number, code: SheetWarning['code'], phrase: Phrase) => void;
}

const AMBIGUOUS = Symbol('ambiguous');
type Found = string | null | typeof AMBIGUOUS;

export class LinkCells {
  /** Groups the rows so that each comes after the new rows that it links to. */
  readonly rounds: readonly (readonly KeyedRow[])[];
  /** The new rows in or behind a cycle. They are written with titles first, and `completed` adds their links. */
  readonly cyclic = new Set<KeyedRow>();
  readonly #engine: Engine;
  readonly #registry: Ids;
  readonly #options: LinkOptions;
  readonly #columns: readonly Column[];
  /** The columns that link to the imported table. */
  readonly #inner: readonly Column[];
  readonly #rowsByKey = new Map<string, KeyedRow>();
  /** The titles that the file gives its rows. */
  readonly #ownTitles: RowTitles;
  readonly #ids = new Map<string, Promise<string | null>>();
  readonly #names = new Map<string, Promise<KeyName | null>>();

  constructor(engine: Engine, { columns, rows }: KeyedTable, options: LinkOptions) {
    this.#engine = inBatches(engine);
    this.#registry = new Ids(engine);
    this.#options = options;
    this.#columns = columns.filter(({ spec }) => spec?.kind === 'link');
    this.#inner = this.#columns.filter(({ spec }) => spec?.folder === options.bucket);
    const titles = new Map<string, string>();
    for (const row of this.#inner.length === 0 ? [] : rows) {
      const key = row.match?.key ?? row.key;
      if (typeof key !== 'string' || row.match?.doubt !== undefined) continue;
      this.#rowsByKey.set(key, row);
      const newKey = row.match?.newKey;
      const title =
        newKey !== undefined
          ? shownTitle(newKey)
          : options.titleColumn && cellToText(row.cells[options.titleColumn.index]).trim();
      if (title !== undefined || row.match?.exists !== true) titles.set(key, title || shownTitle(key));
    }
    this.#ownTitles = new RowTitles(titles);
    this.rounds = this.#inner.length === 0 ? [rows] : this.#sorted(rows);
  }

  /** The order depends only on the file and the saved matches, so a resumed job gets the same order. */
  #sorted(rows: readonly KeyedRow[]): readonly (readonly KeyedRow[])[] {
    const waiting = new Map<KeyedRow, number>();
    const linkedBy = new Map(rows.map((row): [KeyedRow, KeyedRow[]] => [row, []]));
    for (const row of rows) {
      const targets = this.#inner.flatMap(({ index }) => this.#newTargets(row.cells[index]));
      for (const target of targets) linkedBy.get(target)?.push(row);
      waiting.set(row, targets.length);
    }
    const batches: KeyedRow[][] = [];
    for (let batch = rows.filter((row) => waiting.get(row) === 0); batch.length > 0;) {
      batches.push(batch);
      for (const row of batch) waiting.delete(row);
      batch = batch
        .flatMap((row) => linkedBy.get(row) ?? [])
        .filter((row) => waiting.set(row, (waiting.get(row) ?? 0) - 1).get(row) === 0);
    }
    for (const row of waiting.keys()) if (row.match?.exists !== true) this.cyclic.add(row);
    return [...batches, [...this.cyclic], [...waiting.keys()].filter((row) => !this.cyclic.has(row))];
  }

  #newTargets(cell: Cell | undefined): readonly KeyedRow[] {
    const [titled = ''] = this.#ownTitles.find(cellToText(cell));
    const rows = [keyIn(cell) ?? '', titled].flatMap((key) => this.#rowsByKey.get(key) ?? []);
    return rows.filter(({ match }) => match?.exists !== true);
  }

  /**
   * A title that names no record or several stays text, but never replaces a link: the record may have been renamed
   * since the file was saved.
   * @param before The JSON of the row's record.
   */
  resolve(row: KeyedRow, before: string | undefined): Promise<readonly Cell[]> {
    const isEarly = this.cyclic.has(row) && before === undefined && !this.#options.dryRun;
    const columns = isEarly ? this.#columns.filter((column) => !this.#inner.includes(column)) : this.#columns;
    return this.#resolve(row, before, columns);
  }

  /** The record of a `cyclic` row, with ids in place of the titles that the import has stored. */
  async completed(row: KeyedRow, text: string): Promise<string> {
    const open = this.#inner.filter((one) => cellToText(storedCell(text, one)) === cellToText(row.cells[one.index]));
    return changedRecord(text, open, await this.#resolve(row, undefined, open)) ?? text;
  }

  /** The title of a link's record, or else the stored text. */
  async resolveLinkTitle(stored: string): Promise<string> {
    const name = isRecordId(stored) ? await this.#resolveRecordKey(stored) : null;
    return name === null
      ? stored
      : ((await this.#options.loadRowTitles(name.bucket)).titleOf(name.key) ?? shownTitle(name.key));
  }

  async #resolve(
    { number, cells }: KeyedRow,
    before: string | undefined,
    columns: readonly Column[],
  ): Promise<readonly Cell[]> {
    if (columns.length === 0) return cells;
    const { onWarning } = this.#options;
    const linked = [...cells];
    const parts = recordIn(before ?? '')?.parts;
    for (const { index, name: column, field, spec } of columns) {
      const title = cellToText(cells[index]);
      const node = parts?.find((part) => part.name === field)?.value;
      const stored = node?.kind === 'string' ? node.text : '';
      if (isEmpty(title) || isRecordId(title)) continue;
      const link = isRecordId(stored) ? stored : undefined;
      const id = await this.#find(spec?.folder, title, link);
      if (id === AMBIGUOUS) onWarning(number, 'LINK_AMBIGUOUS', t.phrase('linkAmbiguous', { column, title }));
      if (id === null && stored !== title)
        onWarning(number, 'LINK_NOT_FOUND', t.phrase('linkNotFound', { column, title }));
      linked[index] = typeof id === 'string' ? id : (link ?? title);
    }
    return linked;
  }

  /** The stored `link` stays if the text names its record, even if other records have that title. */
  async #find(bucket: string | undefined, text: string, link: string | undefined): Promise<Found> {
    const current = link === undefined ? null : await this.#resolveRecordKey(link);
    const byKey = async (): Promise<Found> => (current?.key === text ? (link ?? null) : this.#idOfKey(bucket, text));
    const byTitle = async (): Promise<Found> => {
      if (link !== undefined && (await this.resolveLinkTitle(link)) === text) return link;
      const keys = bucket === undefined ? [] : await this.#keysTitled(bucket, text);
      if (current !== null && current.bucket === bucket && keys.includes(current.key)) return link ?? null;
      return keys.length > 1 ? AMBIGUOUS : this.#lookUpCachedId(bucket, keys[0]);
    };
    return this.#options.titles === true ? ((await byTitle()) ?? byKey()) : ((await byKey()) ?? byTitle());
  }

  /** In the imported table, the titles after the import come first. */
  async #keysTitled(bucket: string, text: string): Promise<readonly string[]> {
    const stored = await this.#options.loadRowTitles(bucket);
    if (bucket !== this.#options.bucket) return stored.find(text);
    const own = this.#ownTitles;
    const exact = [...own.titled(text), ...stored.titled(text).filter((key) => own.titleOf(key) === undefined)];
    return exact.length > 0 ? exact : [...new Set([...own.find(text), ...stored.find(text)])];
  }

  #resolveRecordKey(id: string): Promise<KeyName | null> {
    return this.#names.getOrInsertComputed(id, () => this.#registry.resolve(id));
  }

  async #idOfKey(bucket: string | undefined, text: string): Promise<string | null> {
    let id: string | null = null;
    for (const spelling of slashSpellings(text)) id ??= await this.#lookUpCachedId(bucket, keyIn(spelling));
    return id;
  }

  async #lookUpCachedId(bucket: string | undefined, key: string | undefined): Promise<string | null> {
    if (bucket === undefined || key === undefined) return null;
    const slot = keyId({ bucket, key });
    return this.#ids.getOrInsertComputed(slot, () => this.#lookUp({ bucket, key }));
  }

  /** A dry run must not issue ids. It returns a placeholder that differs from any stored value. */
  async #lookUp({ bucket, key }: KeyName): Promise<string | null> {
    if (!this.#options.dryRun) return this.#registry.findOrIssueId({ bucket, key });
    const { siblings } = await openKeys(this.#engine).read({ bucket, key });
    const exists = siblings.some(({ value }) => value !== undefined);
    return exists || (bucket === this.#options.bucket && this.#rowsByKey.has(key)) ? `\0${key}` : null;
  }
}

function keyIn(cell: Cell | undefined): string | undefined {
  try {
    return toKey(cellToText(cell).trim());
  } catch {
    return undefined;
  }
}
