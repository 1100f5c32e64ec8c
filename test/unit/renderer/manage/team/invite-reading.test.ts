import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { beforeEach, mock, test } from 'node:test';
import type { InviteFacts, InviteInfo } from '../../../../../main/contract/index.ts';

const { InviteReading } = await import('../../../../../renderer/manage/team/invite-reading.svelte.ts');
const { Invitation } = await import('../../../../../renderer/manage/team/invitation.svelte.ts');
const { itemAction } = await import('../../../../../renderer/client/action.svelte.ts');
const { LiveQuery } = await import('../../../../../renderer/client/live-query.svelte.ts');
const { CallError } = await import('../../../../../renderer/client/client.ts');

const factsOf = (teamName: string): InviteFacts => ({ teamId: 't', teamName, inviter: 'm', words: [], expiresAt: '' });
const settle = () => new Promise((resolve) => setImmediate(resolve));

beforeEach(() => mock.timers.reset());

test('the latest invitation wins, in any order of responses', async () => {
  mock.timers.enable({ apis: ['setTimeout'] });
  const waiting: { readonly invite: string; readonly answer: (facts: InviteFacts) => void }[] = [];
  const reading = new InviteReading({
    readInvite: ({ invite }) => new Promise((answer) => waiting.push({ invite, answer })),
  });
  reading.read('a');
  reading.read('ab');
  mock.timers.tick(300);
  reading.read('abc');
  mock.timers.tick(300);
  assert.deepEqual(
    waiting.map(({ invite }) => invite),
    ['ab', 'abc'],
    'keystrokes must be debounced',
  );
  waiting[1]?.answer(factsOf('late'));
  await settle();
  waiting[0]?.answer(factsOf('early'));
  await settle();
  assert.equal(reading.facts?.teamName, 'late');
  reading.read('  ');
  mock.timers.tick(300);
  assert.deepEqual([reading.facts, reading.error, waiting.length], [null, null, 2]);
});

test('invalid input shows an error message', async () => {
  mock.timers.enable({ apis: ['setTimeout'] });
  const reading = new InviteReading({
    readInvite: ({ invite }) =>
      Promise.reject(
        new CallError(invite.length > 9 ? 'BAD_REQUEST' : 'INVITE_INVALID', 'This is not a Ringleaf invite.'),
      ),
  });
  for (const [text, error] of [
    ['hello', /not a Ringleaf invite/],
    ['x'.repeat(10), /too long to be a Ringleaf invite/],
  ] as const) {
    reading.read(text);
    mock.timers.tick(300);
    await settle();
    assert.match(reading.error ?? '', error);
    assert.equal(reading.facts, null);
  }
});

const infoOf = (inviteId: string, by?: string): InviteInfo => ({
  inviteId,
  access: 'admin' as const,
  madeAt: '',
  expiresAt: '',
  used: by === undefined ? null : { by, byName: by, byPerson: null, at: '' },
});
type Client = ConstructorParameters<typeof Invitation>[0];

test('an invitation shows only the member that used it', async () => {
  let all: readonly InviteInfo[] = [];
  let made = 0;
  const client = {
    invite: () => Promise.resolve({ invite: 'ringleaf://join/x', inviteId: `i${(made += 1)}`, expiresAt: '' }),
    invites: () => Promise.resolve(all),
  } as unknown as Client;
  const invitation = new Invitation(client);
  await invitation.refresh();
  await invitation.create('admin');
  all = [infoOf('i0', 'eve'), infoOf('i1')];
  await invitation.refresh();
  assert.deepEqual([invitation.used], [null]);
  all = [infoOf('i1', 'ben')];
  await invitation.refresh();
  assert.equal(invitation.used?.by, 'ben');
  await invitation.create('admin');
  assert.deepEqual([invitation.made?.inviteId, invitation.used], ['i2', null]);
  all = [infoOf('i1', 'ben'), infoOf('i2')];
  await invitation.dismiss();
  assert.deepEqual([invitation.made, invitation.others], [null, [infoOf('i2')]]);
});

test('a link that is revoked during its creation is not shown, and stays listed if revoking fails', async () => {
  const all: InviteInfo[] = [];
  const client = {
    invite: () => Promise.resolve({ inviteId: `i${all.push(infoOf(`i${all.length + 1}`))}` }),
    invites: () => Promise.resolve([...all]),
    withdrawInvite: () => Promise.reject(new CallError('STORE_READ_ONLY', 'The disk is full.')),
  } as unknown as Client;
  const invitation = new Invitation(client);
  await Promise.all([invitation.create('admin'), invitation.create('admin'), invitation.revokeShown()]);
  assert.deepEqual([invitation.made, invitation.others], [null, [infoOf('i1')]]);
  assert.notEqual(invitation.error, null);
});

test('a late withdrawal shows who used the invitation', async () => {
  const used = [infoOf('i1', 'ben')];
  const subscribe = () => () => undefined;
  const answers = [[], used];
  const invitations = new LiveQuery({ onEvent: subscribe, onReconnect: subscribe }, async () => answers.shift());
  const withdrawal = itemAction(invitations);
  await withdrawal.run('i1', () => Promise.reject(new CallError('INVITE_USED', 'It was used already.')));
  assert.deepEqual([invitations.value, withdrawal.error, withdrawal.running], [used, 'It was used already.', null]);
});
