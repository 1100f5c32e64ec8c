/** mDNS messages, including compatibility with @libp2p/mdns. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decode, encode } from 'dns-packet';
import * as fc from 'fast-check';
import { decodeMdnsMessage, encodeMdnsAnswer, encodeQuery } from '../../../../p2p/libp2p/discovery/mdns-message.ts';

const SERVICE = '_rl0123456789ab._udp.local';
const MEMBER = '12D3KooWEZLqAqeyrJfMBhqcyYmtNqjgcKRk9yAcf2p9bkHXoxpz';
const ADDRESS = `/ip4/10.0.0.1/tcp/4001/p2p/${MEMBER}`;

test('MB-153 messages are compatible with @libp2p/mdns', () => {
  const question = encode({ type: 'query', questions: [{ name: SERVICE, type: 'PTR' }] });
  assert.deepEqual(decodeMdnsMessage(SERVICE, question), { kind: 'question', by: '', known: [] });
  const answer = encode({
    type: 'response',
    answers: [
      { name: SERVICE, type: 'PTR', ttl: 120, data: `x1.${SERVICE}` },
      { name: `x1.${SERVICE}`, type: 'TXT', ttl: 120, data: `dnsaddr=${ADDRESS}` },
    ],
  });
  assert.deepEqual(decodeMdnsMessage(SERVICE, answer), {
    kind: 'answer',
    by: 'x1',
    member: MEMBER,
    addresses: [ADDRESS],
    texts: [],
  });

  assert.equal(decode(Buffer.from(encodeQuery(SERVICE, 'x2'))).questions?.[0]?.name, SERVICE);
  const [pointer, text] = decode(Buffer.from(encodeMdnsAnswer(SERVICE, 'x2', [ADDRESS]))).answers ?? [];
  assert.deepEqual(
    [pointer?.type, pointer?.name, text?.type === 'TXT' && String(text.data)],
    ['PTR', SERVICE, `dnsaddr=${ADDRESS}`],
  );
});

test('MB-153 an answer fits into one datagram; other services are ignored', () => {
  const answer = encodeMdnsAnswer(
    SERVICE,
    'x2',
    Array.from({ length: 64 }, () => ADDRESS),
  );
  assert.ok(answer.byteLength <= 1_400);
  const decoded = decodeMdnsMessage(SERVICE, answer);
  assert.ok(decoded?.kind === 'answer' && decoded.addresses.length > 4);
  assert.equal(decodeMdnsMessage('_other._udp.local', answer), undefined);
});

test('MB-160 a response carries names as well as addresses', () => {
  const texts = ['team=Orchard', 'person=Zoë'];
  assert.deepEqual(decodeMdnsMessage(SERVICE, encodeMdnsAnswer(SERVICE, 'x2', [ADDRESS], texts)), {
    kind: 'answer',
    by: 'x2',
    member: MEMBER,
    addresses: [ADDRESS],
    texts,
  });
});

test('MB-153 decoding arbitrary bytes never throws', async () => {
  const like = Buffer.from(encodeMdnsAnswer(SERVICE, 'x2', [ADDRESS]));
  const damaged = fc
    .tuple(fc.nat(like.length - 1), fc.nat(255))
    .map(([at, byte]) => Buffer.from(like).fill(byte, at, at + 1));
  await fc.assert(
    fc.property(fc.oneof(fc.uint8Array({ maxLength: 200 }), damaged), (bytes) => {
      decodeMdnsMessage(SERVICE, bytes);
    }),
    { seed: 1 },
  );
});
