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
/** This many compressed records fit in a query. */
const KNOWN_ANSWERS_MAX = 40;
const INSTANCE_NAME = /^[\da-f]{16}$/;
const ANSWER_COUNT_OFFSET = 6;
/** A compression pointer to the question's name, which follows the header (RFC 1035, section 4.1.4). */
const SERVICE_POINTER = [0xc0, 12];
const TYPE_PTR_CLASS_IN = [0, 12, 0, 1];

export type MdnsMessage = MdnsQuery | MdnsResponse;

interface MdnsQuery {
  readonly kind: 'question';
  /** The sender's instance name, which is stable while it runs. */
  readonly by: string;
  /** The instances whose response the sender has cached, with at least half of its TTL left. */
  readonly known: readonly string[];
}

interface MdnsResponse {
  readonly kind: 'answer';
  readonly by: string;
  /** Taken from the `/p2p/<member>` suffix of the addresses. */
  readonly member: MemberId;
  readonly addresses: readonly string[];
  /** The response's other TXT strings. */
  readonly texts: readonly string[];
}

/**
 * The first known answer (RFC 6762, section 7.1) names the sender, which recognizes its own query by it. The cached
 * responses follow, sorted so that all members of a large team omit the same ones.
 */
export function encodeQuery(
  service: string,
  by: string,
  cached: readonly { readonly name: string; readonly ageMs: number }[] = [],
): Uint8Array {
  const known = cached
    .map(({ name, ageMs }) => ({ name, ttl: TTL_S - Math.ceil(ageMs / 1_000) }))
    .filter(({ name, ttl }) => INSTANCE_NAME.test(name) && isFresh(ttl))
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    .slice(0, KNOWN_ANSWERS_MAX);
  const head = encode({
    type: 'query',
    questions: [{ name: service, type: 'PTR' }],
    answers: [{ name: service, type: 'PTR', ttl: TTL_S, data: `${by}.${service}` }],
  });
  head.writeUInt16BE(1 + known.length, ANSWER_COUNT_OFFSET);
  return Buffer.concat([head, ...known.map(({ name, ttl }) => encodeKnownAnswer(name, ttl))]);
}

function isFresh(ttl = 0): boolean {
  return ttl >= TTL_S / 2;
}

/** `dns-packet` does not compress names, and would fit only 15 records. The TTL and the length are below 256. */
function encodeKnownAnswer(name: string, ttl: number): Uint8Array {
  const data = [name.length, ...Buffer.from(name), ...SERVICE_POINTER];
  return Uint8Array.of(...SERVICE_POINTER, ...TYPE_PTR_CLASS_IN, 0, 0, 0, ttl, 0, data.length, ...data);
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
  const instances = records.flatMap((record) =>
    record.type === 'PTR' && record.name === service
      ? [{ name: record.data.slice(0, -service.length - 1), ttl: record.ttl }]
      : [],
  );
  const by = instances[0]?.name ?? '';
  if (message.type === 'query') {
    return message.questions?.some(({ name }) => name === service) === true
      ? { kind: 'question', by, known: instances.filter(({ ttl }) => isFresh(ttl)).map(({ name }) => name) }
      : undefined;
  }
  if (instances.length === 0) return undefined;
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
