/** Starts a read or a write for the caller: checks its arguments, and takes its context from the memory. */
import { randomUUID } from 'node:crypto';
import type { Readable } from 'node:stream';
import { keyId } from '../shared/same-key.ts';
import { checkText } from './codecs.ts';
import type { ContextMemory, Use } from './contexts.ts';
import { contextRequired } from './error-kinds.ts';
import type { KeyWriteOptions } from './types.ts';

/** Everything that identifies a write, fixed before its first attempt. */
export interface Write<Body = Buffer> {
  readonly key: string;
  /** `undefined` for a deletion. */
  readonly value: Body | undefined;
  readonly contentType: string;
  readonly context: string;
  readonly writeId: string;
  readonly ifMatch?: string;
  readonly ifAbsent?: true;
  /** `Keys.write` reads the context. */
  readonly overwrites?: true;
}

/** Identifies a key as the member does, which normalizes names. @throws TypeError */
export function normalizedKeyId(bucket: string, key: string): string {
  return keyId({ bucket, key: checkText(key, 'key') }).normalize('NFC');
}

/**
 * Fixes the context at the time of the call, so that a read that ends later cannot widen it.
 * @throws RingleafError `CONTEXT_REQUIRED`.
 */
export function beginWrite<Body extends Buffer | Readable>(
  contexts: ContextMemory,
  bucket: string,
  { key, value, contentType }: Pick<Write<Body>, 'key' | 'value' | 'contentType'>,
  { context: given, writeId = randomUUID(), ifMatch, ifAbsent, overwrite }: KeyWriteOptions,
): { readonly write: Write<Body>; readonly use: Use } {
  const id = normalizedKeyId(bucket, key);
  const conditions = { ...(ifMatch !== undefined && { ifMatch }), ...(ifAbsent === true && { ifAbsent }) };
  const isConditional = Object.keys(conditions).length > 0;
  const context = given ?? (isConditional ? '' : undefined);
  if (context === undefined && overwrite === true)
    return { write: { key, value, contentType, context: '', writeId, overwrites: true }, use: contexts.writeApart(id) };
  const use = context === undefined ? contexts.write(id, writeId) : { ...contexts.writeApart(id), context };
  if (value !== undefined || use.context !== '' || isConditional)
    return { write: { key, value, contentType, context: use.context, writeId, ...conditions }, use };
  use.end();
  throw contextRequired(`The delete of "${key}" names no version.`);
}
