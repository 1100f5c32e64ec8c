/**
 * The manifest of an export holds what file names cannot. docs/reference/exports.md lists its fields.
 */
import * as v from 'valibot';
import * as valid from '../../data/columns/validation.ts';
import { ApiError } from '../../contract/api-error.ts';
import { GIT_IGNORE } from '../../base/disk/git-ignore.ts';
import { isFileType } from '../../base/formats/manifest.ts';
import { typeOfName } from '../../base/formats/name-type.ts';
import { contentType, integer, key, list, optional, userBucket } from '../../base/formats/schemas.ts';
import { DEFAULT_CONTENT_TYPE } from '../../base/formats/values.ts';
import { parseRecordId } from '../../shared/record-id.ts';
import { t } from '../../shared/messages/exports.ts';
import { ROW_INDEX_MAX } from '../../shared/table/places.ts';
import { messageOf } from '../../shared/message-of.ts';
import { folderTitleSchema } from '../../data/folders/validation.ts';
import { hashOfParts } from '../../base/formats/versions.ts';

export const MANIFEST_NAME = '.ringleaf-export.json';
export const MANIFEST_BYTES_MAX = 128 * 1024 * 1024;
const VERSION = 1;
/** A key has several ids only if devices issued them while apart. */
const IDS_MAX = 1_000;
const CAUSE_CHARS_MAX = 200;

/** Notion and Joplin name their pages so. */
const NAMED_BY_ID = /[\da-f]{32}(?:_all)?\.(?:md|csv|html)$/i;
const CONVERTED = /\.(?:docx|enex|json|xml|zip)$/i;
/** With such a file, a zip counts as an office document. */
const PACKAGE_PART = /^(?:\[content_types\]\.xml|_rels\/\.rels|xl\/workbook\.xml|mimetype|index\/document\.iwa)$/i;

const fileSchema = v.object({
  /** From the root of the export. */
  path: v.string(),
  /** Default: the path below the bucket's directory. */
  key: optional(key),
  /** A row's text in the title column, by which links can name it. */
  title: optional(v.string()),
  /** A row's index in the manual order of its table. */
  rowIndex: optional(integer(0, ROW_INDEX_MAX)),
  /** Default: `impliedType(path)`. */
  type: optional(
    v.pipe(
      contentType,
      v.check((type) => !isFileType(type), 'this type is reserved for Ringleaf itself'),
    ),
  ),
  /** A `copy` is another sibling of `key`. A `derived` file shows other files, or the checklist `key`. */
  role: optional(v.picklist(['copy', 'derived'])),
  /** A derived file with the body of the row `key`: its field, and the SHA-256 of the text in that field. */
  body: optional(v.object({ field: v.string(), hash: v.string() })),
  /** The key's permanent ids. */
  ids: optional(
    list(
      v.pipe(
        v.string(),
        v.check((id) => parseRecordId(id) === id, 'not an id'),
      ),
      IDS_MAX,
    ),
  ),
  /** The SHA-256, in base64url, of a derived file or of a note that may have links. It reveals edits. */
  hash: optional(v.string()),
  /** The dot of the exported version, the hash of its value as in a base, and the origin of its record. */
  exported: optional(v.object({ dot: v.string(), hash: v.string(), record: v.exactOptional(v.string()) })),
  /** The rewritten links in order: the offset in UTF-16 code units, the text in the file, and the text in the value. */
  links: optional(v.array(v.tuple([integer(0), v.string(), v.string()]))),
});

const folderSchema = v.object({
  bucket: userBucket,
  title: optional(folderTitleSchema),
  formerTitles: optional(v.array(folderTitleSchema)),
  /** The bucket's directory in the export of a team. */
  path: optional(v.string()),
  columns: optional(valid.columns),
  views: optional(valid.views),
});

export const manifestSchema = v.object({
  version: v.literal(VERSION),
  scope: v.picklist(['bucket', 'team']),
  /** The hash of the id of the team whose records the files name. */
  team: optional(v.string()),
  buckets: v.array(folderSchema),
  files: v.array(fileSchema),
});

export type ManifestFile = v.InferOutput<typeof fileSchema>;
export type Splice = NonNullable<ManifestFile['links']>[number];
export type ExportManifest = v.InferOutput<typeof manifestSchema>;

/** The content type that an import gives to a file that the manifest does not list. */
export function impliedType(path: string): string {
  return typeOfName(path.replace(/\.markdown$/i, '.md'), undefined) ?? DEFAULT_CONTENT_TYPE;
}

/** Whether an import without a manifest might unpack, convert or skip these files, or take them for an app's export. */
export function mayBeMistaken(paths: readonly string[], isZip: boolean): boolean {
  const has = (pattern: RegExp): boolean => paths.some((path) => pattern.test(path));
  const top = /^[^/]+\//.exec(paths[0] ?? '')?.[0];
  // An import drops the folder that wraps all files of an archive.
  if (isZip && top !== undefined && paths.every((path) => path.startsWith(top))) return true;
  if (paths.some((path) => `/${path}`.endsWith(`/${GIT_IGNORE}`))) return true;
  return has(NAMED_BY_ID) || (isZip && has(PACKAGE_PART)) || (has(CONVERTED) && !has(/\.md$/i));
}

/** Writes one line for each bucket and each file. */
export function* manifestLines(
  scope: ExportManifest['scope'],
  buckets: readonly object[],
  files: readonly ManifestFile[],
  teamId: string | undefined,
): Generator<string, void> {
  const hasRecords = files.some(({ exported }) => exported?.record !== undefined);
  const team = hasRecords && teamId !== undefined ? `"team":"${hashOfParts(teamId)}",` : '';
  yield `{"version":${VERSION},"scope":"${scope}",${team}"buckets":[`;
  for (const [at, one] of buckets.entries()) yield `${at === 0 ? '' : ','}\n${JSON.stringify(one)}`;
  yield '\n],"files":[';
  for (const [at, one] of files.entries()) yield `${at === 0 ? '' : ','}\n${JSON.stringify(one)}`;
  yield '\n]}\n';
}

/** @throws ApiError `BAD_REQUEST`. */
export function parseManifest(text: string): ExportManifest {
  const json = asDamage((): unknown => JSON.parse(text.replace(/^\uFEFF/, '')));
  if (v.is(v.object({ version: integer(VERSION + 1) }), json))
    throw new ApiError('BAD_REQUEST', t.phrase('laterManifest'));
  const parsed = asDamage(() => v.safeParse(manifestSchema, json, { abortEarly: true }));
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  throw damagedManifest(`${v.getDotPath(issue) ?? 'JSON'}: ${issue.message}`);
}

/** The schemas of names throw instead of reporting an issue. */
function asDamage<T>(parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    throw damagedManifest(messageOf(error));
  }
}

function damagedManifest(reason: string): ApiError {
  const cause = reason.slice(0, CAUSE_CHARS_MAX).toWellFormed();
  return new ApiError('BAD_REQUEST', t.phrase('damagedManifest', { name: MANIFEST_NAME, cause }));
}
