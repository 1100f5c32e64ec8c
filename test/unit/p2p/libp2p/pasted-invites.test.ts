import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseDeepLink } from '../../../../main/desktop/deep-link.ts';
import { decodeInvite, encodeInvite, type Invite } from '../../../../p2p/libp2p/joining/invite.ts';

const INVITE: Invite = {
  teamId: 'team-1',
  teamName: 'Shop',
  inviter: 'ada',
  addresses: ['/ip4/127.0.0.1/tcp/24001'],
  inviteId: new Uint8Array(8).fill(7),
  secret: new Uint8Array(16).fill(251),
  expiresAt: 1_800_000_000_000,
};
const LINK = encodeInvite(INVITE);
/** Every length modulo 3, with and without the optional last byte. */
const INVITES = ['a', 'ab', 'abc'].flatMap((teamName): Invite[] => [
  { ...INVITE, teamName },
  { ...INVITE, teamName, level: 1 },
  { ...INVITE, teamName, level: 1, access: 'editor' },
]);
const SURROUNDINGS = [
  ...['§.', '§/.', '"§"', "'§'", '„§“', '«§»', '(§)', '<§>', '[§](§)', '`§`', '_§_', '\u200e§\u200e', '请用§加入。'],
  'Ada says: use § and tell me when you are in',
  'Hello Ben,\r\n\r\n§\r\nAll the best\r\nAda',
];

test('SC-8 an invite is found amid punctuation and sentences, also if a mail wrapped and quoted it', () => {
  for (const invite of INVITES) {
    const link = encodeInvite(invite);
    const code = link.slice('ringleaf://join/'.length);
    const wrapped = ['\n', '\n> ', ' >> ', '\u00ad', '\u200b'].map((gap) => link.replaceAll(/.{20}/g, `$&${gap}`));
    for (const form of [link, code, `Ringleaf://join/${code}`, `RINGLEAF://JOIN/${code}`, ...wrapped])
      for (const text of SURROUNDINGS.map((around) => around.replaceAll('§', form)))
        assert.deepEqual(decodeInvite(text), invite, text);
  }
});

test('SC-8 a clicked link may end with the punctuation of its sentence', () => {
  for (const end of ['.', '/.', ',', ').', '!', '>', '“', '%22', '%E2%80%9C'])
    assert.deepEqual(decodeInvite(parseDeepLink(`R${LINK.slice(1)}${end}`)?.invite ?? ''), INVITE, end);
});

test('SC-8 a shortened or lengthened link is damaged, unless the whole link follows', () => {
  for (const link of [LINK.slice(0, -5), `${LINK}xy`]) {
    assert.throws(() => decodeInvite(`Use ${link}.`), /damaged/);
    assert.deepEqual(decodeInvite(`${link}… <${LINK}>`), INVITE);
  }
});

test('SC-8 a text with two different invites is refused', () => {
  assert.throws(() => decodeInvite(`${LINK} or ${encodeInvite({ ...INVITE, teamId: 'team-2' })}`), /several invites/);
});

test('SC-8 only a well-formed invite of a higher level advises an update', () => {
  const body = Buffer.from(LINK.slice('ringleaf://join/'.length), 'base64url').subarray(1);
  const codeOf = (version: number): string => Buffer.from([version, ...body, 1, 2, 3]).toString('base64url');
  assert.throws(() => decodeInvite(`ringleaf://join/${codeOf(50)}`), /Update this device/);
  for (const code of ['abc', 'a', 'PASTE-YOUR-INVITE-HERE', codeOf(0)])
    assert.throws(() => decodeInvite(`ringleaf://join/${code}`), /is damaged\. Copy/, code);
  for (const code of ['abc'.repeat(60), codeOf(1).slice(1), codeOf(50).slice(0, 60)])
    assert.throws(() => decodeInvite(`ringleaf://join/${code}`), /is damaged.* Copy/, code);
});
