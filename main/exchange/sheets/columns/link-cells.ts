/** Turns the titles in an import's link columns into permanent ids. */
import type { KeyName } from '../../../contract/index.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { inBatches } from '../../../base/engine/batches.ts';
import { BulkAccess } from '../../../base/engine/offline-fallback.ts';
import { toKey } from '../../../base/formats/names.ts';
import { Ids } from '../../../data/ids/ids.ts';
import { cellToText, isEmpty, type Cell } from '../../../shared/fields/cell.ts';
import { isRecordId } from '../../../shared/record-id.ts';
import { storedTitle, withSlashes } from '../../../shared/meaning/rows.ts';
import { recordIn } from '../record-row.ts';
import type { KeyedRow, KeyedTable } from '../row-keys.ts';
import type { Column } from '../table.ts';
import { keyId } from '../../../shared/same-key.ts';

/** Rows in or behind a cycle are written in small groups, so that they can link to the rows further up. */
const CYCLE_ROWS = 16;

export interface LinkOptions {
  readonly bucket: string;
  readonly dryRun: boolean;
  /** Called for each title in a link column that names no record. */
  readonly onMissingLink: (row: number, link: { readonly column: string; readonly title: string }) => void;
}

export class LinkCells {
  readonly #engine: Engine;
  readonly #registry: Ids;
  readonly #bucket: string;
  readonly #dryRun: boolean;
  readonly #onMissingLink: LinkOptions['onMissingLink'];
  readonly #table: KeyedTable;
  readonly #columns: readonly Column[];
  readonly #rowsByKey: ReadonlyMap<unknown, KeyedRow>;
  readonly #ids = new Map<string, Promise<string | null>>();
  readonly #titles = new Map<string, Promise<string | undefined>>();

  constructor(engine: Engine, table: KeyedTable, { bucket, dryRun, onMissingLink }: LinkOptions) {
    this.#onMissingLink = onMissingLink;
    this.#engine = inBatches(engine);
    this.#registry = new Ids(engine);
    this.#bucket = bucket;
    this.#dryRun = dryRun;
    this.#table = table;
    this.#columns = table.columns.filter(({ spec }) => spec?.kind === 'link');
    this.#rowsByKey = new Map(this.#columns.length === 0 ? [] : table.rows.map((row) => [row.key, row]));
  }

  /** Groups the rows so that each comes after the rows that it links to. The last groups have those in a cycle. */
  rounds(): readonly (readonly KeyedRow[])[] {
    const inner = this.#columns.filter(({ spec }) => spec?.folder === this.#bucket);
    if (inner.length === 0) return [this.#table.rows];
    const waiting = new Map<KeyedRow, number>();
    const linkedBy = new Map(this.#table.rows.map((row): [KeyedRow, KeyedRow[]] => [row, []]));
    for (const row of this.#table.rows) {
      const targets = inner.flatMap(({ index }) => this.#rowsByKey.get(keyIn(row.cells[index])) ?? []);
      for (const target of targets) linkedBy.get(target)?.push(row);
      waiting.set(row, targets.length);
    }
    const batches: KeyedRow[][] = [];
    for (let batch = this.#table.rows.filter((row) => waiting.get(row) === 0); batch.length > 0;) {
      batches.push(batch);
      for (const row of batch) waiting.delete(row);
      batch = batch
        .flatMap((row) => linkedBy.get(row) ?? [])
        .filter((row) => waiting.set(row, (waiting.get(row) ?? 0) - 1).get(row) === 0);
    }
    const others = [...waiting.keys()];
    for (let from = 0; from < others.length; from += CYCLE_ROWS) batches.push(others.slice(from, from + CYCLE_ROWS));
    return batches;
  }

  /**
   * A title that names no record stays text, but never replaces a link: the record may have been renamed since the file
   * was saved.
   * @param before The JSON of the row's record.
   */
  async resolve({ number, cells }: KeyedRow, before: string | undefined): Promise<readonly Cell[]> {
    if (this.#columns.length === 0) return cells;
    const linked = [...cells];
    const parts = recordIn(before ?? '')?.parts;
    for (const { index, name, field, spec } of this.#columns) {
      const title = cellToText(cells[index]);
      const node = parts?.find((part) => part.name === field)?.value;
      const stored = node?.kind === 'string' ? node.text : '';
      if (isEmpty(title) || isRecordId(title)) continue;
      const link = isRecordId(stored) ? stored : undefined;
      const isSame = link !== undefined && (await this.#titleOf(link)) === title;
      const id = isSame ? link : await this.#idOfTitle(spec?.folder, title);
      if (id === null && stored !== title) this.#onMissingLink(number, { column: name, title });
      linked[index] = id ?? link ?? title;
    }
    return linked;
  }

  #titleOf(id: string): Promise<string | undefined> {
    const title = this.#titles.get(id) ?? this.#registry.resolve(id).then((name) => name?.key);
    this.#titles.set(id, title);
    return title;
  }

  /** A slash may separate folders, or belong to a title that was typed in the window. */
  async #idOfTitle(bucket: string | undefined, title: string): Promise<string | null> {
    return (
      (await this.#idOf(bucket, keyIn(title))) ??
      (await this.#idOf(bucket, keyIn(storedTitle(title)))) ??
      this.#idOf(bucket, keyIn(withSlashes(title)))
    );
  }

  async #idOf(bucket: string | undefined, key: string | undefined): Promise<string | null> {
    if (bucket === undefined || key === undefined) return null;
    const slot = keyId({ bucket, key });
    const id = this.#ids.get(slot) ?? this.#lookUp({ bucket, key });
    this.#ids.set(slot, id);
    return id;
  }

  /** A dry run must not issue ids. It returns a placeholder that differs from any stored value. */
  async #lookUp({ bucket, key }: KeyName): Promise<string | null> {
    if (!this.#dryRun) return this.#registry.idOf({ bucket, key });
    const { siblings } = await new BulkAccess(this.#engine, true).read({ bucket, key });
    const exists = siblings.some(({ value }) => value !== undefined);
    return exists || (bucket === this.#bucket && this.#rowsByKey.has(key)) ? `\0${key}` : null;
  }
}

function keyIn(cell: Cell | undefined): string | undefined {
  try {
    return toKey(cellToText(cell).trim());
  } catch {
    return undefined;
  }
}
