/** Pulls tags and raw content from a stream of XML. It holds one chunk at a time, whatever the size of an element. */
import { toUtf8 } from '../../../../base/formats/utf8-body.ts';
import type { SourceFile } from '../../reader.ts';
import { peekSourceText, sourceTextOf } from '../notes.ts';

export interface Tag {
  readonly name: string;
  /** `empty` is a tag such as `<data/>`. */
  readonly kind: 'open' | 'close' | 'empty';
}

/** The stream ended inside a tag or an element. */
export class Truncated extends Error {}

const TAG_BYTES_MAX = 4_096;
const TAG_NAME = /^(\/?)([^\s/>]+)/;
const GREATER = 0x3e;
const SPACE = 0x20;
/** Enough for the XML declaration. */
const HEAD_BYTES = 200;

export class XmlScanner {
  readonly #file: SourceFile;
  readonly #chunks: AsyncGenerator<Buffer, void>;
  #buffer: Buffer = Buffer.alloc(0);

  constructor(file: SourceFile) {
    this.#file = file;
    this.#chunks = asUtf8(file);
  }

  /** Skips text, comments and declarations. @throws Truncated at the end of the stream. */
  async nextTag(): Promise<Tag> {
    for (;;) {
      await this.#take('<', 0);
      while (this.#buffer.length < 3 && !this.#buffer.includes(GREATER)) await this.#fill();
      const isComment = this.#buffer.toString('latin1', 0, 3) === '!--';
      const text = (await this.#take(isComment ? '-->' : '>', TAG_BYTES_MAX))?.toString() ?? '';
      const [, slash, name = '!'] = TAG_NAME.exec(text) ?? [];
      if (!/^[!?]/.test(name)) return { name, kind: slash === '/' ? 'close' : text.endsWith('/') ? 'empty' : 'open' };
    }
  }

  /** Streams the bytes before the next closing tag of this name, and consumes the tag. @throws Truncated */
  async *content(name: string): AsyncGenerator<Buffer, void> {
    const marker = `</${name}`;
    for (;;) {
      yield* this.#until(marker);
      if (this.#buffer.length === 0) await this.#fill();
      const [next = 0] = this.#buffer;
      if (next === GREATER || next <= SPACE) break;
      yield Buffer.from(marker);
    }
    await this.#take('>', 0);
  }

  /** Decodes `content`. @returns `undefined` if it is longer than `bytesMax`; it is consumed all the same. */
  async read(name: string, bytesMax: number): Promise<string | undefined> {
    const bytes = await collected(this.content(name), bytesMax);
    // The stream is UTF-8 by now, so a zero is a stray character of one note.
    return (
      bytes &&
      sourceTextOf(
        this.#file,
        bytes.filter((byte) => byte !== 0),
      )
    );
  }

  async close(): Promise<void> {
    await this.#chunks.return();
  }

  #take(marker: string, bytesMax: number): Promise<Buffer | undefined> {
    return collected(this.#until(marker), bytesMax);
  }

  async *#until(marker: string): AsyncGenerator<Buffer, void> {
    for (;;) {
      const buffer = this.#buffer;
      const at = buffer.indexOf(marker);
      // The end of a chunk may hold the start of the marker.
      const end = at >= 0 ? at : Math.max(0, buffer.length - marker.length + 1);
      this.#buffer = buffer.subarray(at >= 0 ? at + marker.length : end);
      if (end > 0) yield buffer.subarray(0, end);
      if (at >= 0) return;
      await this.#fill();
    }
  }

  async #fill(): Promise<void> {
    const next = await this.#chunks.next();
    if (next.done === true) throw new Truncated();
    if (next.value.length === 0) return this.#fill();
    this.#buffer = Buffer.concat([this.#buffer, next.value]);
  }
}

async function collected(chunks: AsyncIterable<Buffer>, bytesMax: number): Promise<Buffer | undefined> {
  const kept: Buffer[] = [];
  let size = 0;
  for await (const chunk of chunks) {
    size += chunk.length;
    if (size <= bytesMax) kept.push(chunk);
  }
  return size > bytesMax ? undefined : Buffer.concat(kept);
}

async function* asUtf8(file: SourceFile): AsyncGenerator<Buffer, void> {
  const head = await peekSourceText(file, HEAD_BYTES);
  yield* toUtf8(file.chunks(), /^<\?xml[^>]*encoding=["']([\w-]+)/.exec(head)?.[1]);
}
