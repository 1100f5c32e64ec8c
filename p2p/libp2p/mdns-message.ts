/**
 * What members say by mDNS, as libp2p's specification has it: a question for the team's service name,
 * and an answer with one `dnsaddr=` text an address. Hostile: anybody in the network can say anything.
 */
import { AUTHORITATIVE_ANSWER, decode, encode } from 'dns-packet';
import type { Answer } from 'dns-packet';
import type { MemberId } from '../types.ts';
import { memberOf, parseAddress } from './addresses.ts';

/** One datagram that no network takes apart. */
const MESSAGE_BYTES_MAX = 1_400;
/** RFC 1035: of a text. */
const TEXT_BYTES_MAX = 255;
const PREFIX = 'dnsaddr=';
const TTL_S = 120;

export interface Spoken {
  readonly kind: 'question' | 'answer';
  /** The name under which its sender goes, for as long as it runs. */
  readonly by: string;
  /** The member that an answer names; each of its addresses ends with `/p2p/<member>`. */
  readonly member: MemberId | undefined;
  readonly addresses: readonly string[];
  /** Other texts of an answer. */
  readonly texts: readonly string[];
}

/** The question names who asks, as an answer that is known already (RFC 6762, 7.1): so one hears oneself. */
export function encodeQuestion(service: string, by: string): Uint8Array {
  return encode({
    type: 'query',
    questions: [{ name: service, type: 'PTR' }],
    answers: [{ name: service, type: 'PTR', ttl: TTL_S, data: `${by}.${service}` }],
  });
}

/** With as many of the addresses as fit, the first ones. @param texts What else is to be known; they go first. */
export function encodeAnswer(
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

/** Undefined for what is no mDNS, or of another service. */
export function decodeSpoken(service: string, bytes: Uint8Array): Spoken | undefined {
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
