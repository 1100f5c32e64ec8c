/**
 * The stored form of replies and resolutions, in the bucket of comments. These keys are separate from the comments,
 * because 0.11 hides a comment of another format. They hold no text.
 *
 *     RECORD-ID/REPLY-ID/link       {version: 1, to}
 *     RECORD-ID/COMMENT-ID/state    {version: 1, resolved?: {by, at, seen}}
 */
import * as v from 'valibot';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { commentTime, decodeComment, encodeComment } from './format.ts';

type Values = readonly (Uint8Array | string | undefined)[];

const KEY = /^([A-Z]{16})\/([0-9a-f]{32}(?:\/(link|state))?)$/;
const version = v.literal(1);
const link = v.object({ version, to: v.string() });
/** `seen` lists the replies that the resolver had seen. */
const resolution = v.object({ by: v.string(), at: commentTime, seen: v.array(v.string()) });
const state = v.object({ version, resolved: v.exactOptional(resolution) });

export type ThreadState = Pick<v.InferOutput<typeof state>, 'resolved'>;

export interface ThreadKey {
  readonly record: string;
  /** The rest of the key, which is the same under each of the record's ids. */
  readonly id: string;
  readonly kind: 'comment' | 'link' | 'state';
}

/** Parses the key of a comment, a link or a state. */
export function parseThreadKey(key: string): ThreadKey | undefined {
  const [, record, id, kind] = KEY.exec(key) ?? [];
  if (record === undefined || id === undefined) return undefined;
  return { record, id, kind: kind === 'link' || kind === 'state' ? kind : 'comment' };
}

export const linkId = (reply: string): string => `${reply}/link`;
export const stateId = (comment: string): string => `${comment}/state`;

export function encodeLink(to: string): Uint8Array {
  return Buffer.from(JSON.stringify({ version: 1, to }));
}

/** Returns the id of the comment that is replied to. */
export function decodeLink(values: Values): string | undefined {
  return parseAll(link, values)
    .map(({ to }) => to)
    .toSorted()[0];
}

export function encodeState({ resolved }: ThreadState): Uint8Array {
  return Buffer.from(JSON.stringify({ version: 1, resolved }));
}

/** Joins concurrent states. A reopening wins, and resolutions add up the replies that they have seen. */
export function decodeState(values: Values): ThreadState | undefined {
  const states = parseAll(state, values);
  if (states.length === 0) return undefined;
  const resolutions = states.flatMap(({ resolved }) => resolved ?? []);
  const [latest] = resolutions.toSorted((a, b) => (a.at + a.by < b.at + b.by ? 1 : -1));
  if (latest === undefined || resolutions.length < states.length) return {};
  return { resolved: { ...latest, seen: [...new Set(resolutions.flatMap(({ seen }) => seen))].toSorted() } };
}

/** Joins the values of any of these keys into one. Returns `undefined` if each is a deletion or has an unknown format. */
export function joinValues(key: string, values: Values): Uint8Array | undefined {
  const encoded = <T>(found: T | undefined, encode: (value: T) => Uint8Array): Uint8Array | undefined =>
    found === undefined ? undefined : encode(found);
  const kind = parseThreadKey(key)?.kind;
  if (kind === 'link') return encoded(decodeLink(values), encodeLink);
  return kind === 'state' ? encoded(decodeState(values), encodeState) : encoded(decodeComment(values), encodeComment);
}

function parseAll<T>(schema: v.GenericSchema<unknown, T>, values: Values): readonly T[] {
  return values.flatMap((value = '') => parseJsonOrNull(schema, Buffer.from(value).toString()) ?? []);
}
