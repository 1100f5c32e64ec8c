/** Pulls tags and raw content from a stream of XML. It holds one chunk at a time, whatever the size of an element. */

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
  readonly #chunks: AsyncGenerator<Buffer, void>;
  #buffer: Buffer = Buffer.alloc(0);

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = asUtf8(chunks);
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

  /** Collects `content`. @returns `undefined` if it is longer than `bytesMax`; it is consumed all the same. */
  read(name: string, bytesMax: number): Promise<Buffer | undefined> {
    return collected(this.content(name), bytesMax);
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

async function* asUtf8(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer, void> {
  let head: Buffer | undefined = Buffer.alloc(0);
  let decoder: TextDecoder | undefined;
  const converted = (chunk: Uint8Array): Buffer =>
    decoder === undefined
      ? Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length)
      : Buffer.from(decoder.decode(chunk, { stream: true }));
  for await (const chunk of chunks) {
    if (head === undefined) {
      yield converted(chunk);
      continue;
    }
    const start: Buffer = Buffer.concat([head, chunk]);
    head = start.length < HEAD_BYTES ? start : undefined;
    if (head !== undefined) continue;
    decoder = decoderOf(start);
    yield converted(start);
  }
  if (head === undefined) return;
  decoder = decoderOf(head);
  yield converted(head);
}

/** Returns `undefined` for UTF-8 and for an unknown encoding. */
function decoderOf(head: Buffer): TextDecoder | undefined {
  const [first, second] = head;
  if (first === 0xff || second === 0) return new TextDecoder('utf-16le');
  if (first === 0xfe || first === 0) return new TextDecoder('utf-16be');
  const declared = /^<\?xml[^>]*encoding=["']([\w-]+)/.exec(head.toString('latin1', 0, HEAD_BYTES))?.[1];
  try {
    return declared === undefined || /^utf/i.test(declared) ? undefined : new TextDecoder(declared);
  } catch {
    return undefined;
  }
}
