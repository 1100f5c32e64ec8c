import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MESSAGE_BYTES_MAX, TAG_BYTES } from '../../../../../main/shared/noise/handshake.ts';
import { hashSecret, startHandshake } from '../../../../../main/shared/noise/phone-protocol.ts';
import { TextChannel } from '../../../../../main/shared/noise/text-channel.ts';

const PIECE_BYTES = MESSAGE_BYTES_MAX - TAG_BYTES;
const PSK = hashSecret('secret');

function connect(bytesMax?: number): { readonly phone: TextChannel; readonly member: TextChannel } {
  const [initiator, responder] = [startHandshake(PSK), startHandshake(PSK)];
  responder.read(initiator.write());
  initiator.read(responder.write());
  return { phone: new TextChannel(initiator.split()), member: new TextChannel(responder.split(), bytesMax) };
}

const carry = (from: TextChannel, to: TextChannel, text: string): string[] =>
  from.encrypt(text).flatMap((message) => to.decrypt(message) ?? []);

test('texts of any length arrive whole, in both directions', () => {
  const { phone, member } = connect();
  const lengths = [0, 1, PIECE_BYTES - 1, PIECE_BYTES, PIECE_BYTES + 1, 2 * PIECE_BYTES];
  for (const text of [...lengths.map((length) => 'x'.repeat(length)), '🌳'.repeat(PIECE_BYTES)]) {
    assert.deepEqual(carry(phone, member, text), [text]);
    assert.deepEqual(carry(member, phone, text), [text]);
  }
  assert.ok(phone.encrypt('x'.repeat(3 * PIECE_BYTES)).every(({ length }) => length <= MESSAGE_BYTES_MAX));
});

test('a text over the limit is refused', () => {
  const { phone, member } = connect(PIECE_BYTES + 1);
  assert.equal(carry(phone, member, 'x'.repeat(PIECE_BYTES + 1)).length, 1);
  assert.throws(() => carry(phone, member, 'x'.repeat(PIECE_BYTES + 2)), RangeError);
});

test('a repeated, reordered, reflected, altered or foreign message is refused', () => {
  const { phone, member } = connect();
  const [first, second] = [phone.encrypt('first')[0]!, phone.encrypt('second')[0]!];
  assert.throws(() => member.decrypt(second));
  assert.throws(() => phone.decrypt(first));
  assert.throws(() => member.decrypt(first.with(0, first[0]! ^ 1)));
  assert.throws(() => connect().member.decrypt(first));
  assert.equal(member.decrypt(first), 'first');
  assert.throws(() => member.decrypt(first));
});

test('a handshake fails with another secret, or with the reply to another handshake', () => {
  const first = startHandshake(PSK).write();
  assert.throws(() => startHandshake(hashSecret('other')).read(first));
  const [initiator, responder] = [startHandshake(PSK), startHandshake(PSK)];
  initiator.write();
  responder.read(first);
  assert.throws(() => initiator.read(responder.write()));
});
