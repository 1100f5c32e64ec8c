/**
 * mDNS messages as in libp2p's specification: a query for the team's service name, and a response with one `dnsaddr=`
 * TXT record per address. All input is untrusted.
 */
import { AUTHORITATIVE_ANSWER, decode, encode } from 'dns-packet';
import type { Answer } from 'dns-packet';
import type { MemberId } from '../../types.ts';
import { memberOf, parseAddress } from '../dialling/addresses.ts';

/** Fits in one datagram without fragmentation. */
const MESSAGE_BYTES_MAX = 1_400;
/** The limit for a TXT string (RFC 1035). */
const TEXT_BYTES_MAX = 255;
const PREFIX = 'dnsaddr=';
const TTL_S = 120;

export interface MdnsMessage {
  readonly kind: 'question' | 'answer';
  /** The sender's instance name, which is stable while it runs. */
  readonly by: string;
  /** The member named in a response, taken from the `/p2p/<member>` suffix of its addresses. */
  readonly member: MemberId | undefined;
  readonly addresses: readonly string[];
  /** The response's other TXT strings. */
  readonly texts: readonly string[];
}

/**
 * The query lists its sender as a known answer (RFC 6762, section 7.1), so that the sender can recognize its own query.
 */
export function encodeQuery(service: string, by: string): Uint8Array {
  return encode({
    type: 'query',
    questions: [{ name: service, type: 'PTR' }],
    answers: [{ name: service, type: 'PTR', ttl: TTL_S, data: `${by}.${service}` }],
  });
}

/**
 * Encodes a response with as many of the addresses as fit.
 * @param texts Extra TXT strings, which take priority over the addresses.
 */
export function encodeMdnsAnswer(
  service: string,
  by: string,
  addresses: readonly string[],
  texts: readonly string[] = [],
): Uint8Array {
  const name = `${by}.${service}`;
  const answers: Answer[] = [{ name: service, type: 'PTR', ttl: TTL_S, data: name }];
  let message = encode({ type: 'response', flags: AUTHORITATIVE_ANSWER, answers });
  for (const text of [...texts, ...addresses.map((address) => PREFIX + address)]) {
    if (Buffer.byteLength(text) > TEXT_BYTES_MAX) continue;
    answers.push({ name, type: 'TXT', ttl: TTL_S, data: text });
    const longer = encode({ type: 'response', flags: AUTHORITATIVE_ANSWER, answers });
    if (longer.byteLength > MESSAGE_BYTES_MAX) break;
    message = longer;
  }
  return message;
}

/** Returns `undefined` for invalid messages and for other services. */
export function decodeMdnsMessage(service: string, bytes: Uint8Array): MdnsMessage | undefined {
  const message = decoded(bytes);
  if (message === undefined) return undefined;
  const records = [...(message.answers ?? []), ...(message.additionals ?? [])];
  const pointer = records.find(({ type, name }) => type === 'PTR' && name === service);
  const by = pointer?.type === 'PTR' ? pointer.data.slice(0, -service.length - 1) : '';
  if (message.type === 'query') {
    return message.questions?.some(({ name }) => name === service) === true
      ? { kind: 'question', by, member: undefined, addresses: [], texts: [] }
      : undefined;
  }
  if (pointer === undefined) return undefined;
  const all = records.flatMap((record) => (record.type === 'TXT' ? textsOf(record.data) : []));
  const addresses = all.flatMap((text) => (text.startsWith(PREFIX) ? [text.slice(PREFIX.length)] : []));
  const [first] = addresses.flatMap((text) => parseAddress(text) ?? []);
  const member = first && memberOf(first);
  return member === undefined
    ? undefined
    : { kind: 'answer', by, member, addresses, texts: all.filter((text) => !text.startsWith(PREFIX)) };
}

function decoded(bytes: Uint8Array): ReturnType<typeof decode> | undefined {
  try {
    return decode(Buffer.from(bytes));
  } catch {
    return undefined;
  }
}

function textsOf(data: unknown): readonly string[] {
  const parts: readonly unknown[] = Array.isArray(data) ? data : [data];
  return parts.map((part) => (part instanceof Uint8Array ? Buffer.from(part).toString('utf8') : String(part)));
}
