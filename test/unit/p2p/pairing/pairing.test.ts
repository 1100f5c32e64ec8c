/** Pairing two devices, and a man in the middle who must show both the same words. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { encodePairingAnswer, encodeRequest, PAIRING_NONCE_BYTES } from '../../../../p2p/pairing/messages.ts';
import { PairingJoiner, PairingMember } from '../../../../p2p/pairing/pairing.ts';
import type { JoinerStep, MemberStep } from '../../../../p2p/pairing/pairing.ts';

const BEN = { name: 'Workshop', person: 'Ben Ito' };

/** Each side takes its own id and the id of the peer it believes it is talking to. */
const joinerAt = (joiner: string, member: string, nonce = randomBytes(PAIRING_NONCE_BYTES)) =>
  new PairingJoiner({ joiner, member, nonce }, BEN);
const memberAt = (member: string, joiner: string, nonce = randomBytes(PAIRING_NONCE_BYTES)) =>
  new PairingMember({ joiner, member, nonce });

function is<K extends string, S extends { readonly kind: string }>(step: S, kind: K): Extract<S, { readonly kind: K }> {
  assert.equal(step.kind, kind);
  return step as Extract<S, { readonly kind: K }>;
}

/** Runs the protocol up to the comparison, without interference. */
function meet(joiner: PairingJoiner, member: PairingMember) {
  const asked = is<'asked', MemberStep>(member.take(joiner.opening), 'asked');
  const there = is<'compare', JoinerStep>(joiner.take(asked.reply), 'compare');
  return { there, here: is<'compare', MemberStep>(member.take(there.reply), 'compare') };
}

test('SC-160 two devices that meet show the same words', () => {
  const joiner = joinerAt('J', 'M');
  const { there, here } = meet(joiner, memberAt('M', 'J'));
  assert.deepEqual(there.digest, here.digest);
  assert.deepEqual(here.asker, BEN);
  assert.deepEqual(joiner.take(encodePairingAnswer({ kind: 'invite', invite: 'link' })), {
    kind: 'invited',
    invite: 'link',
  });
  const again = meet(joinerAt('J', 'M'), memberAt('M', 'J'));
  assert.notDeepEqual(again.here.digest, here.digest, 'each connection must have different words');
});

test('SC-161 a device in between shows both sides different words', () => {
  const joiner = joinerAt('J', 'T');
  const member = memberAt('M', 'T');
  const passedOn = is<'asked', MemberStep>(member.take(joiner.opening), 'asked');
  const there = is<'compare', JoinerStep>(joiner.take(passedOn.reply), 'compare');
  is<'broken', MemberStep>(member.take(there.reply), 'broken');
  // The attacker runs two sessions, reusing its nonce wherever it can choose one.
  const own = randomBytes(PAIRING_NONCE_BYTES);
  const towardsMember = meet(joinerAt('T', 'M', own), memberAt('M', 'T'));
  const towardsJoiner = meet(joinerAt('J', 'T'), memberAt('T', 'J', own));
  assert.notDeepEqual(towardsMember.here.digest, towardsJoiner.there.digest);
});

test('SC-161 a joiner cannot change its nonce after committing', () => {
  const member = memberAt('M', 'T');
  const inBetween = joinerAt('T', 'M');
  const { reply } = is<'asked', MemberStep>(member.take(inBetween.opening), 'asked');
  is<'compare', JoinerStep>(inBetween.take(reply), 'compare');
  // The attacker now has the member's nonce, and could compute the words for any nonce of its own.
  is<'broken', MemberStep>(member.take(randomBytes(PAIRING_NONCE_BYTES)), 'broken');
  is<'broken', MemberStep>(member.take(randomBytes(PAIRING_NONCE_BYTES)), 'broken');
});

test('SC-161 an answer out of order ends the pairing', () => {
  const early = joinerAt('J', 'M');
  is<'broken', JoinerStep>(early.take(encodePairingAnswer({ kind: 'invite', invite: 'link' })), 'broken');
  const nonce = encodePairingAnswer({ kind: 'nonce', nonce: randomBytes(PAIRING_NONCE_BYTES) });
  is<'compare', JoinerStep>(early.take(nonce), 'compare');
  is<'broken', JoinerStep>(early.take(nonce), 'broken');
  assert.deepEqual(joinerAt('J', 'M').take(encodePairingAnswer({ kind: 'refused', why: 'busy' })), {
    kind: 'refused',
    why: 'busy',
  });
});

test('SC-162 arbitrary bytes never throw', async () => {
  const like = encodeRequest({ ...BEN, commitment: randomBytes(32) });
  const damaged = fc
    .tuple(fc.nat(like.length - 1), fc.nat(255))
    .map(([at, byte]) => Uint8Array.from(like).fill(byte, at, at + 1));
  await fc.assert(
    fc.property(fc.oneof(fc.uint8Array({ maxLength: 200 }), damaged), (bytes) => {
      assert.ok(['asked', 'broken'].includes(memberAt('M', 'J').take(bytes).kind));
      assert.ok(['compare', 'refused', 'broken'].includes(joinerAt('J', 'M').take(bytes).kind));
    }),
    { seed: 1 },
  );
});
