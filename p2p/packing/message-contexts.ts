/** Finds the large contexts in a message, cuts them out, and puts them back. */
import { fromBase64url, toBase64url } from '../bytes/base64url.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { type ContextHolder, contextsIn } from '../causality/object-pieces.ts';
import type { Message } from '../wire/message.ts';

/** An encoded context, `offset` bytes into a field. Fields are numbered in the order of `mapFields`. */
export interface PlacedContext {
  readonly field: number;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

type Change = (bytes: Uint8Array, field: number, holder: ContextHolder) => Uint8Array;

export function largeContexts(message: Message, bytesMin: number): readonly PlacedContext[] {
  const found: PlacedContext[] = [];
  if ('object' in message && (message.object?.length ?? 0) <= bytesMin) return found;
  mapFields(message, bytesMin, (encoded, field, holder) => {
    for (const bytes of contextsIn(encoded, holder))
      if (bytes.length > bytesMin) found.push({ field, offset: bytes.byteOffset - encoded.byteOffset, bytes });
    return encoded;
  });
  return found;
}

export function withoutContexts(message: Message, contexts: readonly PlacedContext[]): Message {
  return splice(message, contexts, (reader, writer, { offset, bytes }, length) => {
    writer.raw(reader.raw(offset - (length - reader.left)));
    reader.raw(bytes.length);
  });
}

/** @throws MalformedError */
export function insertMessageContexts(message: Message, contexts: readonly PlacedContext[]): Message {
  return splice(message, contexts, (reader, writer, { offset, bytes }) => {
    if (offset < writer.length) throw new MalformedError('contexts overlap');
    writer.raw(reader.raw(offset - writer.length)).raw(bytes);
  });
}

function splice(
  message: Message,
  contexts: readonly PlacedContext[],
  copy: (reader: ByteReader, writer: ByteWriter, context: PlacedContext, length: number) => void,
): Message {
  return mapFields(message, 0, (bytes, field) => {
    const own = contexts.filter((context) => context.field === field);
    if (own.length === 0) return bytes;
    const [reader, writer] = [new ByteReader(bytes), new ByteWriter()];
    for (const context of own) copy(reader, writer, context, bytes.length);
    return writer.raw(reader.rest).finish();
  });
}

/** Changes the fields that hold contexts, if they have at least `lengthMin`. */
function mapFields(message: Message, lengthMin: number, change: Change): Message {
  let field = -1;
  const binary = (bytes: Uint8Array, holder: ContextHolder): Uint8Array => {
    field += 1;
    return bytes.length < lengthMin ? bytes : change(bytes, field, holder);
  };
  const token = (text: string): string => {
    field += 1;
    const bytes = text.length < lengthMin ? undefined : fromBase64url(text);
    const changed = bytes && change(bytes, field, 'token');
    return changed === undefined || changed === bytes ? text : toBase64url(changed);
  };
  switch (message.kind) {
    case 'replicate':
    case 'read-reply':
      return message.object === undefined ? message : { ...message, object: binary(message.object, 'object') };
    case 'read-group-reply':
      return {
        ...message,
        copies: message.copies.map((one) => (one.object ? { ...one, object: binary(one.object, 'object') } : one)),
      };
    case 'replicate-group':
      return { ...message, copies: message.copies.map((one) => ({ ...one, object: binary(one.object, 'object') })) };
    case 'forward-put':
    case 'forward-put-reply':
      return message.context === undefined ? message : { ...message, context: token(message.context) };
    case 'history':
      return { ...message, seen: message.seen.map((one) => binary(one, 'context')) };
    case 'history-reply':
      return { ...message, versions: message.versions.map((one) => binary(one, 'sibling')) };
    case 'versions-reply':
      return {
        ...message,
        versions: message.versions.map((one) => ({ ...one, sibling: binary(one.sibling, 'sibling') })),
      };
    case 'fetch-keys-reply':
      return { ...message, objects: message.objects.map((one) => ({ ...one, object: binary(one.object, 'object') })) };
    default:
      return message;
  }
}
