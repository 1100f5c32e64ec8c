/** Reads Word documents as notes. A document among other files is not converted. */
import { posix } from 'node:path';
import { ApiError } from '../../../../contract/api-error.ts';
import type { LeftOutReason } from '../../../../contract/index.ts';
import type { HtmlHooks } from '../../../../shared/html/to-markdown.ts';
import { folderOf } from '../../../../shared/links/resolve.ts';
import { percentDecode } from '../../../../shared/links/targets.ts';
import { t } from '../../../../shared/messages/imports.ts';
import { Package } from '../../../sheets/workbook/package.ts';
import type { Item, ReadContext, Reader, SourceFile } from '../../reader.ts';
import { claimAttachment } from '../attachments.ts';
import { addressFrom, readSourceBytes, peekSourceText, formatRelativeLink, safeTitle, Titles } from '../notes.ts';
import { explodes, readDocx, type Docx } from './docx.ts';
import { markdownWithFootnotes } from './footnotes.ts';
import { stripTickMarks, convertTickMarks } from './ticks.ts';

const FILE_BYTES_MAX = 256 * 1024 ** 2;
const OVERVIEW_HEAD_BYTES = 1024 ** 2;
/** The first bytes of a DOC file, and of a document with a password. */
const COMPOUND = Buffer.from([0xd0, 0xcf, 0x11, 0xe0]);

interface Opened extends Docx {
  readonly archive: Package;
}

interface Refusal {
  readonly reason: LeftOutReason;
  readonly error: ApiError;
}

export const wordReader: Reader = {
  app: 'word',

  async recognizes({ files }) {
    const documents = files.filter(isDocument);
    const other = files.find((file) => !isDocument(file));
    if (documents.length === 0 || files.length > documents.length + 1) return false;
    return other === undefined || isOverview(other, documents);
  },

  async *read(source, context) {
    const files = source.files.filter(isDocument);
    for (const file of source.files)
      if (!isDocument(file)) yield { kind: 'left-out', name: file.path, reason: 'system' };
    const titles = new Titles();
    const keys = new Map(
      files.map(({ path }) => {
        const folder = path.split('/').slice(0, -1).map(safeTitle).join('/');
        return [path, titles.claim(folder, posix.parse(path).name, '.md')];
      }),
    );
    for (const file of files) {
      const document = await open(file);
      if (!('error' in document)) yield* convertDocumentToItems(file, document, { titles, keys }, context);
      else if (source.files.length === 1) throw document.error;
      else yield { kind: 'left-out', name: file.path, reason: document.reason };
    }
  },
};

function isDocument({ path }: SourceFile): boolean {
  return /\.docx$/i.test(path);
}

/** Google Takeout puts a page with a translated name beside the folders of its products. */
async function isOverview(page: SourceFile, documents: readonly SourceFile[]): Promise<boolean> {
  if (/(?:^|\/)(?:archive_browser|Takeout\/[^/]+)\.html$/.test(page.path)) return true;
  const top = folderOf(page.path);
  const isAbove = documents.every(({ path }) => path.startsWith(top) && folderOf(path) !== top);
  if (!isAbove || !page.path.endsWith('.html')) return false;
  return /<title>[^<]*(?:Google|Takeout)|takeout\.google\./.test(await peekSourceText(page, OVERVIEW_HEAD_BYTES));
}

async function open(file: SourceFile): Promise<Opened | Refusal> {
  const { path: name } = file;
  try {
    const bytes = await readSourceBytes(file, FILE_BYTES_MAX);
    if (bytes.subarray(0, COMPOUND.length).equals(COMPOUND))
      return { reason: 'encrypted', error: new ApiError('BAD_REQUEST', t.phrase('documentProtected', { name })) };
    const archive = await Package.open(bytes);
    return { archive, ...(await readDocx(archive, name)) };
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== 'VALUE_TOO_LARGE')
      return { reason: 'damaged', error: new ApiError('BAD_REQUEST', t.phrase('documentDamaged', { name })) };
    return { reason: 'size', error: file.size > FILE_BYTES_MAX ? error : new ApiError(error.code, explodes(name)) };
  }
}

async function* convertDocumentToItems(
  { path, modifiedMs }: SourceFile,
  { archive, html, pictures, external, unconverted }: Opened,
  { titles, keys }: { readonly titles: Titles; readonly keys: ReadonlyMap<string, string> },
  context: ReadContext,
): AsyncGenerator<Item, void> {
  const key = keys.get(path) ?? path;
  const pictureKeys = new Map<string, string>();
  for (const [part, type] of pictures) {
    try {
      const content = await context.spool(archive.inflate(part));
      const attachment = claimAttachment(titles, key, posix.basename(part), type);
      pictureKeys.set(part, attachment.key);
      yield { kind: 'value', ...attachment, content };
    } catch (error) {
      if (!(error instanceof ApiError) || error.phrase?.catalog !== 'sheets') throw error;
      const reason = error.code === 'VALUE_TOO_LARGE' ? 'size' : archive.has(part) ? 'damaged' : 'missing';
      yield { kind: 'left-out', name: `${path}: ${part}`, reason };
    }
  }
  if (external > 0) yield { kind: 'left-out', name: path, reason: 'missing' };
  for (const part of unconverted) yield { kind: 'left-out', name: `${path}: ${part}`, reason: 'unsupported' };
  const hooks: HtmlHooks = {
    picture({ src = '', alt = '' }) {
      const picture = pictureKeys.get(src);
      return picture === undefined ? undefined : formatRelativeLink(key, picture, alt, { embed: true });
    },
    link(href, words) {
      const target = keys.get(
        posix.join(posix.dirname(path), percentDecode(href.replace(/#.*/s, '')).normalize('NFC')),
      );
      return target === undefined ? undefined : `[${words}](${addressFrom(key, target)})`;
    },
  };
  const noteOf = (body: string): string => {
    const markdown = markdownWithFootnotes(body, hooks);
    return markdown === '' ? '' : `${markdown}\n`;
  };
  const ticked = convertTickMarks(html);
  const former = ticked !== html && { formerContent: noteOf(stripTickMarks(html)) };
  yield { kind: 'value', key, contentType: 'text/markdown', content: noteOf(ticked), modifiedMs, ...former };
}
