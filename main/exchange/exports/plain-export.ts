/**
 * Turns buckets into a sequence of files, for a directory or a zip:
 *
 *     list ─► assign paths ─► records and files ─► notes ─► moved keys ─► tables ─► list of gaps ─► manifest
 *
 * Notes come after records, because a link to a checklist leads to its task list. Only names stay in memory.
 */
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import type { ExportReport, KeyName, TableSchema } from '../../contract/index.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import { hashed, hashOfBytes } from '../../base/formats/content-hash.ts';
import { extensionOfType, splitExtension } from '../../base/formats/name-type.ts';
import { parseJson } from '../../base/formats/parse.ts';
import type { ZipFile } from '../../base/formats/zip-writer.ts';
import { checklistItemsIn, type ChecklistItem } from '../../data/records/summaries.ts';
import { essenceOf, languageOf } from '../../shared/content-type.ts';
import { beginFileHash, endFileHash } from '../import-bases/field-hashes.ts';
import { inChunks } from '../sheets/chunks.ts';
import { Layout, type PlacedBucket, type PlacedKey } from './layout.ts';
import { impliedType, MANIFEST_NAME, manifestLines, mayBeMistaken, type ManifestFile } from './manifest.ts';
import { withVaultLinks } from './relink.ts';
import type { Content, ExportSource, ListedKey, Version } from './source.ts';
import { keyId } from '../../shared/same-key.ts';
import { bodyColumn, titleColumn } from '../../shared/columns/roles.ts';
import { titleCell } from '../../shared/meaning/rows.ts';
import { bodyFieldOf } from '../../shared/merge/body-field.ts';
import { byIndex } from '../../shared/table/places.ts';
import { isStoredName } from '../sheets/key-cells.ts';

/** Its path is distinct from all others under case folding. */
export type ExportedFile = ZipFile;

type Files = AsyncGenerator<ExportedFile, void>;
type Values = Readonly<Record<string, unknown>>;

const GAPS_NAME = 'Not exported.txt';
const REASONS = {
  offline: 'stored on devices that were offline',
  moved: 'moved during the export and not found',
  'too-large': 'too large for one CSV file, so its rows were exported as JSON',
} as const;
const MAYBE_STALE =
  'Some devices were offline. They may have more files or newer versions. Export again when they are online.';

export class PlainExport {
  readonly #source: ExportSource;
  /** `undefined` for the whole team. */
  readonly #bucket: string | undefined;
  /** If present, only these keys are exported. */
  readonly #items: readonly KeyName[] | undefined;
  readonly #signal: AbortSignal;
  readonly #counts = { keys: 0, total: 0, files: 0, bytes: 0, inConflict: 0, relinked: 0 };
  readonly #listed: ManifestFile[] = [];
  /** Permanent ids by `keyId` their key. */
  readonly #ids = new Map<string, string[]>();
  readonly #missing: string[] = [];
  /** The listed keys that had no value when they were read, by `keyId`. */
  readonly #vacated = new Map<string, { readonly placed: PlacedBucket; readonly key: PlacedKey }>();
  /** The keys of each bucket's records, and the time of the last change. */
  readonly #tables = new Map<PlacedBucket, { readonly records: string[]; changedMs: number }>();
  readonly #tablePaths = new Map<PlacedBucket, string>();
  readonly #giveWay = createYielder();
  readonly #usesTitles: boolean;
  readonly #schemas = new Map<string, TableSchema>();
  readonly #rowIndexes = new Map<string, ReadonlyMap<string, number> | undefined>();
  #hasStoredNames = false;
  #needsManifest: boolean;

  /** @param scope A bucket, single keys, or `undefined` for the whole team. */
  constructor(
    source: ExportSource,
    scope: string | readonly KeyName[] | undefined,
    signal: AbortSignal,
    usesTitles = false,
  ) {
    this.#usesTitles = usesTitles;
    this.#source = source;
    this.#bucket = typeof scope === 'string' ? scope : undefined;
    this.#items = typeof scope === 'object' ? scope : undefined;
    this.#signal = signal;
    this.#needsManifest = scope === undefined;
  }

  get report(): ExportReport {
    const { gaps, formulaRisks = 0 } = this.#source;
    return {
      ...this.#counts,
      missing: this.#missing.length,
      ...(this.#hasStoredNames && { storedNames: true }),
      ...(formulaRisks > 0 && { formulaRisks }),
      ...gaps,
    };
  }

  /** @throws ApiError if something cannot be read, or the signal's reason. */
  async *files(target: 'directory' | 'zip'): Files {
    const layout = await (this.#items === undefined ? this.#layout() : this.#layoutOf(this.#items));
    const paths = layout.buckets.flatMap(({ keys }) => keys.map(({ path }) => path));
    this.#needsManifest ||= mayBeMistaken(paths, target === 'zip');
    for await (const { content, ...file } of this.#items === undefined ? this.#all(layout) : this.#selected(layout)) {
      await this.#giveWay();
      this.#signal.throwIfAborted();
      this.#counts.files += 1;
      if (content instanceof Uint8Array) this.#counts.bytes += content.length;
      yield { ...file, content: content instanceof Uint8Array ? content : this.#counted(content) };
    }
    this.#signal.throwIfAborted();
  }

  async *#counted(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
    for await (const chunk of chunks) {
      this.#signal.throwIfAborted();
      this.#counts.bytes += chunk.length;
      yield chunk;
    }
  }

  async #layout(): Promise<Layout> {
    const listed = new Map<string, ListedKey[]>();
    for (const bucket of this.#bucket === undefined ? await this.#source.buckets() : [this.#bucket]) {
      const keys: ListedKey[] = [];
      for await (const key of this.#source.list(bucket)) {
        this.#signal.throwIfAborted();
        keys.push(key);
      }
      listed.set(bucket, keys);
    }
    for (const keys of listed.values()) this.#counts.total += keys.length;
    for await (const { id, name } of this.#source.ids()) {
      this.#signal.throwIfAborted();
      if (listed.has(name.bucket)) this.#ids.getOrInsert(keyId(name), []).push(id);
    }
    // A move takes the columns away from the listed bucket, so they are read first.
    for (const bucket of listed.keys()) this.#schemas.set(bucket, await this.#source.schema(bucket));
    for (const bucket of listed.keys()) this.#rowIndexes.set(bucket, await this.#source.rowIndexes?.(bucket));
    for (const [bucket, keys] of listed) {
      const columns = this.#columnsOf(bucket);
      const hasRoles = (titleColumn(columns) ?? bodyColumn(columns)) !== undefined;
      if (!this.#usesTitles) this.#hasStoredNames ||= hasRoles || keys.some(({ key }) => isStoredName(key));
      else if (hasRoles) listed.set(bucket, await this.#withTitles(bucket, keys));
    }
    return Layout.fromListing(listed, this.#bucket === undefined, await this.#source.titles(), this.#usesTitles);
  }

  /** Buckets get directories only if there are several. */
  async #layoutOf(items: readonly KeyName[]): Promise<Layout> {
    const listed = new Map<string, ListedKey[]>();
    for (const { bucket, key } of new Map(items.map((item) => [keyId(item), item])).values()) {
      this.#signal.throwIfAborted();
      this.#counts.total += 1;
      // A key is the first of those that it is a prefix of.
      for await (const first of this.#source.list(bucket, key)) {
        if (first.key === key) listed.getOrInsert(bucket, []).push(first);
        break;
      }
    }
    return Layout.fromListing(listed, listed.size > 1, await this.#source.titles(), this.#usesTitles);
  }

  /** Tables and the manifest would tell the recipient about the rest of the bucket. */
  async *#selected(layout: Layout): Files {
    for (const areNotes of [false, true])
      for (const placed of layout.buckets) yield* this.#keys(layout, placed, areNotes);
  }

  async *#keys(layout: Layout, placed: PlacedBucket, areNotes: boolean): Files {
    const keys = placed.keys.filter((key) => isNote(key) === areNotes);
    for await (const { key, versions } of this.#read(placed, keys)) yield* this.#key(layout, placed, key, versions);
  }

  #columnsOf(bucket: string): TableSchema['columns'] {
    return this.#schemas.get(bucket)?.columns ?? [];
  }

  /** Reads the rows ahead, because the first link that is written may need any path. */
  async #withTitles(bucket: string, keys: readonly ListedKey[]): Promise<ListedKey[]> {
    const columns = this.#columnsOf(bucket);
    const describe = async (listed: ListedKey): Promise<ListedKey> => {
      if (languageOf(listed.contentType) !== 'json') return listed;
      const values = objectIn(await this.#source.peek({ bucket, key: listed.key })) ?? {};
      return { ...listed, title: titleCell(columns, values), hasBody: bodyIn(values, columns) !== '' };
    };
    const described: ListedKey[] = [];
    for (const group of groupsOf(keys, ({ weight }) => weight)) {
      this.#signal.throwIfAborted();
      described.push(...(await Promise.all(group.map(describe))));
    }
    return described;
  }

  async *#all(layout: Layout): Files {
    for (const areNotes of [false, true])
      for (const placed of layout.buckets) {
        yield* this.#keys(layout, placed, areNotes);
        // A link in a note must not open the table by mistake.
        this.#claimTable(layout, placed, this.#columnsOf(placed.bucket));
      }
    yield* this.#moved(layout);
    const described: object[] = [];
    for (const placed of layout.buckets) {
      const { bucket, root } = placed;
      const { columns, views } = this.#schemas.get(bucket) ?? (await this.#source.schema(bucket));
      this.#needsManifest ||= columns.length + views.length > 0;
      described.push({
        bucket,
        ...layout.folders.find((folder) => folder.bucket === bucket),
        ...(root !== '' && { path: root.slice(0, -1) }),
        ...(columns.length > 0 && { columns }),
        ...(views.length > 0 && { views }),
      });
      yield* this.#table(layout, placed, columns);
    }
    const gaps = [...(this.#source.gaps.maybeStale === true ? [MAYBE_STALE] : []), ...this.#missing];
    if (gaps.length > 0)
      yield this.#derived(layout.claim(GAPS_NAME), this.#source.clock.wallMs(), `${gaps.join('\n')}\n`);
    if (!this.#needsManifest && this.#listed.every(({ role }) => role === undefined)) return;
    const lines = manifestLines(
      this.#bucket === undefined ? 'team' : 'bucket',
      described,
      this.#listed,
      this.#source.teamId,
    );
    yield { path: MANIFEST_NAME, modifiedMs: this.#source.clock.wallMs(), content: inChunks(lines) };
  }

  /** A note that has moved since the listing keeps the path of its listed key. */
  async *#moved(layout: Layout): Files {
    for await (const { name, listedAs, versions } of this.#source.moved()) {
      const [newest] = versions ?? [];
      const vacated = listedAs && this.#vacated.get(keyId(listedAs));
      if (versions === undefined || newest === undefined) {
        this.#missing.push(`${vacated?.key.path ?? `${name.bucket}/${name.key}`}: ${REASONS.moved}`);
        continue;
      }
      if (vacated === undefined) this.#counts.total += 1;
      const { placed, key } =
        vacated ?? layout.add(name.bucket, { key: name.key, contentType: newest.contentType, weight: newest.size });
      yield* this.#key(layout, placed, key, versions);
    }
  }

  async *#key(layout: Layout, placed: PlacedBucket, key: PlacedKey, versions: readonly Version[]): Files {
    const name = { bucket: placed.bucket, key: key.key };
    const [newest] = versions;
    if (newest === undefined) this.#vacated.set(keyId(name), { placed, key });
    yield* this.#versions(layout, placed, key, versions);
    const json = newest && !isNote(key) ? await readJsonValues(newest) : undefined;
    if (newest === undefined || json === undefined) return;
    if (this.#usesTitles) yield* this.#body(layout, placed, key, json, newest.writtenAt);
    const items = checklistItemsIn(json);
    if (items !== undefined && items.length > 0) {
      const path = layout.claim(`${splitExtension(key.path)[0]}.md`);
      layout.link(name, path);
      yield this.#derived(path, newest.writtenAt, taskListOf(items), key.key);
    } else if (items === undefined && !Array.isArray(json)) {
      const table = this.#tables.get(placed) ?? { records: [], changedMs: 0 };
      table.records.push(key.key);
      table.changedMs = Math.max(table.changedMs, newest.writtenAt);
      this.#tables.set(placed, table);
    }
  }

  /** The row's JSON keeps the body too, so that removing this file deletes nothing. */
  *#body(
    layout: Layout,
    { bucket }: PlacedBucket,
    row: PlacedKey,
    values: Values,
    modifiedMs: number,
  ): Generator<ExportedFile, void> {
    const columns = this.#columnsOf(bucket);
    const stored = Buffer.from(bodyIn(values, columns));
    if (stored.length === 0 && row.hasBody !== true) return;
    const { key } = row;
    const path = layout.bodyPathOf(bucket, row);
    const { bytes = stored, links = [] } = this.#relinked(layout, { bucket, key, path }, 'text/markdown', stored) ?? {};
    const body = { field: bodyFieldOf(columns), hash: hashOfBytes(stored) };
    this.#listed.push({
      path,
      key,
      role: 'derived',
      hash: hashOfBytes(bytes),
      body,
      ...(links.length > 0 && { links }),
    });
    yield { path, modifiedMs, content: bytes };
  }

  /** The path of the bucket's CSV file, or `undefined` if it needs none. */
  #claimTable(layout: Layout, placed: PlacedBucket, columns: TableSchema['columns']): string | undefined {
    const { bucket, root, keys } = placed;
    const { records = [] } = this.#tables.get(placed) ?? {};
    // A few JSON files among notes are attachments.
    const areRows = records.length === keys.length || records.some((key) => !/\.json$/i.test(key));
    if (columns.length === 0 && (records.length === 0 || !areRows)) return undefined;
    return this.#tablePaths.getOrInsertComputed(placed, () => layout.claim(`${root}${layout.nameOf(bucket)}.csv`));
  }

  async *#table(layout: Layout, placed: PlacedBucket, columns: TableSchema['columns']): Files {
    const path = this.#claimTable(layout, placed, columns);
    if (path === undefined) return;
    const { records = [], changedMs = 0 } = this.#tables.get(placed) ?? {};
    const ordered = records.sort().sort(byIndex(this.#rowIndexes.get(placed.bucket) ?? new Map()));
    const table = await this.#source.table(placed.bucket, ordered, this.#usesTitles);
    if (typeof table === 'string') this.#missing.push(`${path}: ${REASONS[table]}`);
    else
      yield { path, modifiedMs: changedMs || this.#source.clock.wallMs(), content: this.#derivedStream(path, table) };
  }

  async *#read(
    { bucket }: PlacedBucket,
    keys: readonly PlacedKey[],
  ): AsyncGenerator<{ readonly key: PlacedKey; readonly versions: readonly Version[] }, void> {
    for (const group of groupsOf(keys, ({ weight }) => weight)) {
      this.#signal.throwIfAborted();
      const found = await Promise.all(group.map(({ key }) => this.#source.versions({ bucket, key })));
      for (const [at, key] of group.entries()) {
        const versions = found[at];
        if (versions === undefined) this.#missing.push(`${key.path}: ${REASONS.offline}`);
        else yield { key, versions };
      }
    }
  }

  /** The newest sibling gets the key's path, and the others become copies beside it. */
  async *#versions(layout: Layout, { bucket, root }: PlacedBucket, placed: PlacedKey, all: readonly Version[]): Files {
    const { key, title } = placed;
    const ids = this.#ids.get(keyId({ bucket, key }));
    const rowIndex = this.#rowIndexes.get(bucket)?.get(key);
    let isExported = false;
    for (const [at, version] of all.entries()) {
      const { contentType, writtenAt } = version;
      const path = at === 0 ? placed.path : layout.claim(copyPathOf(placed, contentType));
      const stored = await version.open();
      if (stored === undefined) {
        this.#missing.push(`${path}: ${REASONS.offline}`);
        continue;
      }
      const relinked = this.#relinked(layout, { bucket, key, path }, contentType, stored);
      const facts = {
        ...(root + key !== path && { key }),
        ...(contentType !== impliedType(path) && { type: contentType }),
        ...(at > 0 ? { role: 'copy' as const } : ids && { ids }),
        ...(rowIndex !== undefined && { rowIndex }),
        ...(relinked !== undefined && relinked.links.length > 0 && { links: relinked.links }),
      };
      this.#needsManifest ||= Object.keys(facts).length > 0 || version.needsManifest === true;
      const entry = {
        path,
        ...(title !== undefined && { title }),
        ...facts,
        ...(relinked && { hash: hashOfBytes(relinked.bytes) }),
      };
      const content = this.#list(entry, version, stored);
      yield { path, modifiedMs: writtenAt, content: relinked?.bytes ?? content };
      isExported = true;
    }
    if (isExported) this.#counts.keys += 1;
    if (all.length > 1) this.#counts.inConflict += 1;
  }

  /** Adds a version to the manifest, and returns its content. A stream is added when it ends. */
  #list(entry: ManifestFile, { dot, record, contentType }: Version, content: Content): Content {
    const hash = beginFileHash(contentType);
    const origin = record !== undefined && { record };
    const add = (): void =>
      void this.#listed.push({
        ...entry,
        ...(dot !== undefined && { exported: { dot, hash: endFileHash(hash), ...origin } }),
      });
    if (!(content instanceof Uint8Array)) return withEnd(hashed(content, hash), add);
    hash.update(content);
    add();
    return content;
  }

  /** Returns `undefined` unless the content is a note that may have links. */
  #relinked(layout: Layout, note: KeyName & { readonly path: string }, contentType: string, content: Content) {
    const before = languageOf(contentType) === 'markdown' ? textOf(content) : undefined;
    if (before?.includes('[') !== true) return undefined;
    const { text, links } = withVaultLinks(before, note, layout);
    this.#counts.relinked += links.length;
    return { bytes: Buffer.from(text), links };
  }

  #derived(path: string, modifiedMs: number, text: string, key?: string): ExportedFile {
    const content = Buffer.from(text);
    this.#listed.push({ path, ...(key !== undefined && { key }), role: 'derived', hash: hashOfBytes(content) });
    return { path, modifiedMs, content };
  }

  async *#derivedStream(path: string, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
    const hash = createHash('sha256');
    yield* hashed(chunks, hash);
    this.#listed.push({ path, role: 'derived', hash: hash.digest('base64url') });
  }
}

async function* withEnd(chunks: AsyncIterable<Uint8Array>, onEnd: () => void): AsyncGenerator<Uint8Array, void> {
  yield* chunks;
  onEnd();
}

function isNote({ contentType }: ListedKey): boolean {
  return languageOf(contentType) === 'markdown';
}

function copyPathOf(newest: PlacedKey, contentType: string): string {
  const [stem, extension] = splitExtension(newest.path);
  const type = essenceOf(contentType);
  return `${stem} (conflict)${type === essenceOf(newest.contentType) ? extension : extensionOfType(type)}`;
}

function textOf(content: Content | undefined): string | undefined {
  return content instanceof Uint8Array && isUtf8(content) ? Buffer.from(content).toString() : undefined;
}

/** Returns `undefined` unless the version is a JSON object or array. */
async function readJsonValues(version: Version): Promise<Values | undefined> {
  return languageOf(version.contentType) === 'json' ? objectIn(await version.open()) : undefined;
}

function bodyIn(values: Values, columns: TableSchema['columns']): string {
  const body = values[bodyFieldOf(columns)];
  return typeof body === 'string' ? body : '';
}

function objectIn(content: Content | undefined): Values | undefined {
  const text = textOf(content);
  if (text === undefined) return undefined;
  const value = parseJson(text.trim());
  return typeof value === 'object' && value !== null ? (value as Values) : undefined;
}

function taskListOf(items: readonly ChecklistItem[]): string {
  return items.map(({ text, done }) => `- [${done ? 'x' : ' '}] ${text.replaceAll(/\r?\n/g, '\n  ')}\n`).join('');
}
