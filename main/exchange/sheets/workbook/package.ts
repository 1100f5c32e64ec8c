/**
 * The container of an office file: a zip archive of XML parts. In XLSX and DOCX, relationships connect them
 * (ECMA-376, part 2).
 * Parts are inflated and parsed as streams, so none is ever whole in memory.
 */
import { posix } from 'node:path';
import { unescape as percentDecoded } from 'node:querystring';
import { Parser } from 'htmlparser2';
import { ApiError } from '../../../contract/api-error.ts';
import { BOMB, bufferSource, isBomb, unpack, zipEntries, ZipError } from '../../../base/formats/zip.ts';
import type { ByteSource, ZipEntry } from '../../../base/formats/zip.ts';
import { t } from '../../../shared/messages/sheets.ts';
import type { Phrase } from '../../../contract/phrase.ts';
import { toUtf8 } from '../../../base/formats/utf8-body.ts';

const MIB = 1024 ** 2;
const INFLATED_BYTES_MAX = 512 * MIB;
/** The parser buffers a tag or a text until it ends. */
const TOKEN_BYTES_MAX = 16 * MIB;
const DEPTH_MAX = 256;

export type Attributes = Readonly<Record<string, string | undefined>>;

/** Receives the elements of a part by their names without a namespace prefix. */
export interface XmlVisitor {
  open?(name: string, attributes: Attributes, parent: string): void;
  /** Receives all text in pieces, also that between child elements. */
  text?(text: string): void;
  /** `text` is the content of an element without children. */
  close?(name: string, text: string, parent: string): void;
  /** Parsing stops soon after this returns `true`. */
  isDone?(): boolean;
}

export interface Relationship {
  /**
   * The last segment of the type URI, such as `worksheet`. It is the same in the strict and the transitional schema.
   */
  readonly type: string;
  /** The name of a part, or the address of an external resource. */
  readonly target: string;
}

export function damaged(cause: Phrase): ApiError {
  return new ApiError('BAD_REQUEST', t.phrase('damaged', { cause }));
}

export class Package {
  readonly #zip: ByteSource;
  readonly #entries: ReadonlyMap<string, ZipEntry>;
  #inflatedBytes = 0;

  private constructor(zip: ByteSource, entries: ReadonlyMap<string, ZipEntry>) {
    this.#zip = zip;
    this.#entries = entries;
  }

  /** @throws ApiError `BAD_REQUEST` if the archive is damaged. */
  static async open(bytes: Uint8Array): Promise<Package> {
    try {
      const zip = bufferSource(bytes);
      const entries = new Map<string, ZipEntry>();
      for await (const entry of zipEntries(zip)) entries.set(normalized(entry.fileNameRaw.toString()), entry);
      return new Package(zip, entries);
    } catch {
      throw damaged(t.phrase('causeZip'));
    }
  }

  /** An empty part counts as absent. */
  has(part: string): boolean {
    return (this.#entries.get(normalized(part))?.uncompressedSize ?? 0) > 0;
  }

  /** The name of the part that the package declares as its document or workbook. */
  async mainPart(): Promise<string | undefined> {
    return [...(await this.relationships('')).values()].find(({ type }) => type === 'officeDocument')?.target;
  }

  /** The relationships of a part by their ids. The part `''` is the package itself. */
  async relationships(part: string): Promise<ReadonlyMap<string, Relationship>> {
    const { dir, base } = posix.parse(part);
    const source = posix.join(dir, '_rels', `${base}.rels`);
    const found = new Map<string, Relationship>();
    if (!this.has(source)) return found;
    await this.parse(source, {
      open(name, { Id = '', Type = '', Target = '', TargetMode }) {
        if (name !== 'Relationship') return;
        const target =
          TargetMode === 'External' ? Target : posix.resolve('/', dir, Target.replaceAll('\\', '/')).slice(1);
        found.set(Id, { type: posix.basename(Type), target });
      },
    });
    return found;
  }

  /** @throws ApiError `BAD_REQUEST` if the part is missing or damaged, `VALUE_TOO_LARGE` if it inflates beyond the limits. */
  async parse(part: string, visitor: XmlVisitor): Promise<void> {
    const xml = new XmlStream(part, visitor);
    for await (const chunk of toUtf8(this.inflate(part))) {
      xml.write(chunk);
      if (visitor.isDone?.() === true) return;
    }
    xml.end();
  }

  /** Streams the bytes of a part. It throws as `parse` does. */
  async *inflate(part: string): AsyncGenerator<Buffer, void> {
    const entry = this.#entries.get(normalized(part));
    if (entry === undefined) throw damaged(t.phrase('causePartMissing', { part }));
    if (entry.isEncrypted()) throw new ApiError('BAD_REQUEST', t.phrase('protected'));
    const { compressedSize, uncompressedSize } = entry;
    if (isBomb(uncompressedSize, compressedSize)) {
      throw new ApiError(
        'VALUE_TOO_LARGE',
        t.phrase('compressionBomb', { part, mib: String(Math.round(uncompressedSize / MIB)), ratio: BOMB.ratio }),
      );
    }
    if (this.#inflatedBytes + uncompressedSize > INFLATED_BYTES_MAX)
      throw new ApiError('VALUE_TOO_LARGE', t.phrase('unpackedTooLarge', { mib: INFLATED_BYTES_MAX / MIB }));
    try {
      for await (const chunk of unpack(this.#zip, entry)) {
        this.#inflatedBytes += chunk.length;
        yield chunk;
      }
    } catch (error) {
      if (!(error instanceof ZipError)) throw error;
      if (error.reason === 'checksum') throw damaged(t.phrase('causeChecksum', { part }));
      throw damaged(t.phrase('causeInflate', { part, reason: error.message }));
    }
  }
}

/** Feeds the UTF-8 of one part to a visitor. */
class XmlStream {
  readonly #part: string;
  readonly #parser: Parser;
  readonly #path: string[] = [];
  readonly #decoder = new TextDecoder();
  #text = '';
  #tokenBytes = 0;
  #hasRoot = false;
  /** A CR at the end of a chunk, whose LF may begin the next chunk. */
  #pending = '';

  constructor(part: string, visitor: XmlVisitor) {
    this.#part = part;
    const path = this.#path;
    this.#parser = new Parser(
      {
        onopentag: (tag, attributes) => {
          const name = tag.slice(tag.indexOf(':') + 1);
          visitor.open?.(name, attributes, path.at(-1) ?? '');
          if (path.push(name) > DEPTH_MAX) throw damaged(t.phrase('causeDepth', { part, depth: DEPTH_MAX }));
          this.#hasRoot = true;
          this.#endToken();
        },
        ontext: (text) => {
          this.#text += text;
          visitor.text?.(text);
        },
        onclosetag: () => {
          const name = path.pop() ?? '';
          visitor.close?.(name, this.#text, path.at(-1) ?? '');
          this.#endToken();
        },
      },
      { xmlMode: true },
    );
  }

  write(chunk: Buffer): void {
    this.#tokenBytes += chunk.length;
    if (this.#tokenBytes > TOKEN_BYTES_MAX)
      throw damaged(t.phrase('causeToken', { part: this.#part, mib: TOKEN_BYTES_MAX / MIB }));
    const text = this.#pending + this.#decoder.decode(chunk, { stream: true });
    this.#pending = text.endsWith('\r') ? '\r' : '';
    // XML reads CR LF as one line feed, before it resolves references such as `&#13;`.
    this.#parser.write(text.slice(0, text.length - this.#pending.length).replaceAll('\r\n', '\n'));
  }

  end(): void {
    if (!this.#hasRoot) throw damaged(t.phrase('causeNotXml', { part: this.#part }));
    if (this.#path.length > 0)
      throw damaged(t.phrase('causeTruncated', { part: this.#part, tag: `<${this.#path.at(-1)}>` }));
  }

  #endToken(): void {
    this.#text = '';
    this.#tokenBytes = 0;
  }
}

/** Part names are case-insensitive, and may be percent-encoded. */
function normalized(part: string): string {
  return percentDecoded(part).replaceAll('\\', '/').replace(/^\//, '').toLowerCase();
}

/** The `r:id` of an element, whatever prefix the part gives to that namespace. */
export function relationshipId(attributes: Attributes): string {
  return Object.entries(attributes).find(([name]) => name.endsWith(':id'))?.[1] ?? '';
}
