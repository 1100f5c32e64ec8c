/**
 * Reads Ringleaf's own export of plain files, whose manifest restores keys, content types, links, columns and views.
 *
 * The files decide what is imported. The manifest only describes them, so it cannot name anything outside the source,
 * and files may have been edited, added or removed since the export.
 */
import { isUtf8 } from 'node:buffer';
import { VALUE_BYTES_MAX } from '../../../../p2p/bounds.ts';
import type { KeyName } from '../../../contract/index.ts';
import { keyOfPath } from '../../../base/disk/paths.ts';
import {
  impliedType,
  MANIFEST_BYTES_MAX,
  MANIFEST_NAME,
  parseManifest,
  type ExportManifest,
  type ManifestFile,
} from '../../exports/manifest.ts';
import { restored } from '../../exports/relink.ts';
import { hashOfBytes, hashOfChunks } from '../../../base/formats/content-hash.ts';
import { languageOf } from '../../../shared/content-type.ts';
import type { Item, ReadContext, Reader, Source, SourceFile, ValueItem } from '../reader.ts';
import { readSourceBytes } from './notes.ts';
import { ReturningLinks } from './ringleaf-links.ts';
import { keyId } from '../../../shared/same-key.ts';
import { replace } from '../../../shared/merge/json-edit.ts';
import { parseSource } from '../../../shared/merge/json-source.ts';
import { decodeText } from '../../../shared/decode-text.ts';

/** Rewritten links may have made a note larger than a value. */
const RELINKED_BYTES_MAX = 16 * VALUE_BYTES_MAX;

interface Placed {
  readonly file: SourceFile;
  /** From the root of the export. */
  readonly path: string;
  readonly listed: ManifestFile | undefined;
  /** Absent for the bucket of the import. */
  readonly bucket?: string;
  readonly key: string;
  readonly role: ManifestFile['role'];
  /** For a row whose body file was edited. */
  readonly editedBody?: Placed;
}

export const ringleafReader: Reader = {
  app: 'ringleaf',
  recognizes: (source) => manifestIn(source) !== undefined,
  async *read(source, context): AsyncGenerator<Item, void> {
    const file = manifestIn(source);
    if (file === undefined) return;
    const manifest = parseManifest((await readSourceBytes(file, MANIFEST_BYTES_MAX)).toString());
    const others = source.files.filter((one) => one !== file);
    const placed = await placeAll(others, file.path.length - MANIFEST_NAME.length, manifest);
    yield* tablesOf(manifest, context);
    const links = new ReturningLinks(
      placed.map((one) => ({ path: one.path, name: linkedName(one, context), title: one.listed?.title })),
      manifest.buckets.map(({ bucket, title = bucket, formerTitles = [] }) => ({ bucket, title, formerTitles })),
    );
    const seen = new Set<string>();
    const taken = new Set<string>();
    for (const one of placed) {
      const { path, listed, bucket, key, role } = one;
      if (role === 'derived') continue;
      const name = nameOf(one, context);
      const isSibling = seen.size === seen.add(keyId(name)).size;
      if (role !== 'copy' && taken.size === taken.add(keyId(name)).size) {
        yield { kind: 'left-out', name: path, reason: 'name' };
        continue;
      }
      const contentType = listed?.type ?? impliedType(path);
      const content = await (languageOf(contentType) === 'markdown' ? restoreNoteLinks : restoreRowBody)(
        one,
        name,
        links,
      );
      yield {
        kind: 'value',
        key,
        ...(bucket !== undefined && { bucket }),
        contentType,
        content,
        modifiedMs: one.file.modifiedMs,
        ...(isSibling ? { isSibling } : { rowIndex: listed?.rowIndex }),
        // A sibling replaces no value, so its team does not matter.
        ...identityOf(one, manifest, isSibling ? undefined : manifest.team),
      };
    }
  },
};

function identityOf(
  { listed, bucket, key }: Placed,
  manifest: ExportManifest,
  team: string | undefined,
): Pick<ValueItem, 'ids' | 'exported'> {
  const { ids, exported } = listed ?? {};
  const name = { bucket: bucket ?? manifest.buckets[0]?.bucket ?? '', key };
  return {
    ...(ids && { ids }),
    ...(exported && { exported: { ...name, ...exported, ...(team !== undefined && { team }) } }),
  };
}

/** Only the export of a team names its folders. */
function* tablesOf({ scope, buckets }: ExportManifest, context: ReadContext): Generator<Item, void> {
  const isTeam = scope === 'team';
  for (const { bucket, title, formerTitles = [], columns = [], views = [] } of isTeam ? buckets : buckets.slice(0, 1)) {
    const titled = isTeam && title !== undefined && { titles: [title, ...formerTitles] };
    if (titled !== false || columns.length + views.length > 0)
      yield { kind: 'table', bucket: isTeam ? bucket : context.bucket, columns, views, ...titled };
  }
}

/** The manifest lies at the top, or in a directory that holds all other files. */
function manifestIn({ files }: Source): SourceFile | undefined {
  const [file] = files
    .filter(({ path }) => `/${path}`.endsWith(`/${MANIFEST_NAME}`))
    .sort((a, b) => a.path.length - b.path.length);
  const root = file?.path.slice(0, -MANIFEST_NAME.length) ?? '';
  return files.every(({ path }) => path.startsWith(root)) ? file : undefined;
}

/** Returns the files in the order of writing: copies from the oldest, exported files, and added ones. */
async function placeAll(
  files: readonly SourceFile[],
  rootLength: number,
  manifest: ExportManifest,
): Promise<readonly Placed[]> {
  const entries = new Map(manifest.files.map((one) => [one.path.normalize(), one]));
  const buckets = new Map<string, string>(
    manifest.buckets.flatMap(({ path, bucket }) =>
      manifest.scope === 'team' && path !== undefined ? [[`${path.normalize()}/`, bucket] as const] : [],
    ),
  );
  const place = (file: SourceFile, isListed: boolean): Placed => {
    const path = file.path.slice(rootLength);
    const listed = isListed ? entries.get(path) : undefined;
    const root = path.slice(0, path.indexOf('/') + 1);
    const bucket = buckets.get(root);
    const key = listed?.key ?? keyOfPath(bucket === undefined ? path : path.slice(root.length));
    return { file, path, listed, ...(bucket !== undefined && { bucket }), key, role: listed?.role };
  };
  const placed = files.map((file) => place(file, true));
  const idOf = ({ bucket = '', key }: Placed): string => keyId({ bucket, key });
  const rows = new Map(
    placed.flatMap((one, at) => (one.listed && one.role === undefined ? [[idOf(one), at] as const] : [])),
  );
  for (const [at, one] of placed.entries()) {
    if (one.role !== 'derived' || one.listed?.hash === (await hashOfChunks(one.file.chunks()))) continue;
    const rowAt = rows.get(idOf(one)) ?? -1;
    const row = placed[rowAt];
    // An edited body returns to its row. Any other derived file that was edited is imported as a file of its own.
    if (row !== undefined && (await withBody(row, one)) !== undefined) placed[rowAt] = { ...row, editedBody: one };
    else placed[at] = place(one.file, false);
  }
  // The manifest lists the siblings of a key from the newest.
  const copyRanks = new Map(
    manifest.files.flatMap((one, at) => (one.role === 'copy' ? [[one, -1 - at] as const] : [])),
  );
  const rank = ({ listed }: Placed): number => (listed === undefined ? 1 : (copyRanks.get(listed) ?? 0));
  return placed.sort((a, b) => rank(a) - rank(b));
}

function nameOf({ bucket, key }: Placed, context: ReadContext): KeyName {
  return bucket === undefined ? { bucket: context.bucket, key: context.prefix + key } : { bucket, key };
}

/** A task list stands for its checklist, and a body for its row. Other derived files have no key. */
function linkedName(placed: Placed, context: ReadContext): KeyName | undefined {
  return placed.role === 'derived' && placed.listed?.key === undefined ? undefined : nameOf(placed, context);
}

async function restoreRowBody(row: Placed, name: KeyName, links: ReturningLinks): Promise<SourceFile | string> {
  const { editedBody: body, file } = row;
  if (body === undefined) return file;
  const relink = (text: string): string =>
    links.inEditedNote(text, { ...name, path: body.path }, body.listed?.links ?? []);
  return (await withBody(row, body, relink)) ?? file;
}

/**
 * The row's JSON with the text of its body file. Returns `undefined` if the body was edited in the JSON too, or if the
 * record cannot hold the text.
 */
async function withBody(
  row: Placed,
  { file, listed }: Placed,
  relink = (text: string) => text,
): Promise<string | undefined> {
  const body = listed?.body;
  if (body === undefined || Math.max(row.file.size, file.size) > VALUE_BYTES_MAX) return undefined;
  const [record, edited] = [await readSourceBytes(row.file), await readSourceBytes(file)];
  const reading = decodeText(edited);
  if (!isUtf8(record) || reading?.isGuess !== false) return undefined;
  const json = record.toString();
  const parsed = parseSource(json);
  const members = 'root' in parsed && parsed.root.kind === 'object' ? parsed.root.parts : [];
  const stored = members.findLast(({ name }) => name === body.field)?.value;
  if (stored?.kind !== 'string' || hashOfBytes(Buffer.from(stored.text)) !== body.hash) return undefined;
  const withText = (text: string): string => replace(json, stored, JSON.stringify(text));
  const text = reading.value;
  return Buffer.byteLength(withText(text)) > VALUE_BYTES_MAX ? undefined : withText(relink(text));
}

async function restoreNoteLinks(
  { file, path, listed }: Placed,
  name: KeyName,
  links: ReturningLinks,
): Promise<SourceFile | string> {
  const splices = listed?.links ?? [];
  if (file.size > (splices.length > 0 ? RELINKED_BYTES_MAX : VALUE_BYTES_MAX)) return file;
  const bytes = await readSourceBytes(file);
  if (!bytes.includes('[') || !isUtf8(bytes)) return file;
  const text = bytes.toString();
  const original = listed?.hash === hashOfBytes(bytes) ? restored(text, splices) : undefined;
  return original ?? links.inEditedNote(text, { ...name, path }, splices);
}
