import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Invites } from '../../../../main/team/invites.ts';
import type { Mutation, Store } from '../../../../p2p/index.ts';

function fixture() {
  const rows = new Map<string, Uint8Array>();
  let fails = false;
  let wallMs = 1_000;
  const store = {
    meta: (prefix: string) =>
      Promise.resolve([...rows].filter(([name]) => name.startsWith(prefix)).map(([name, bytes]) => ({ name, bytes }))),
    commit: async (batch: readonly Mutation[]) => {
      await new Promise((resolve) => setImmediate(resolve));
      if (fails) throw new Error('disk');
      for (const one of batch)
        if (one.kind === 'meta') one.bytes === undefined ? rows.delete(one.name) : rows.set(one.name, one.bytes);
    },
  } as unknown as Store;
  const logged: string[] = [];
  const open = (): Invites => new Invites(store, { wallMs: () => wallMs }, (_, message) => logged.push(message));
  return {
    logged,
    invites: open(),
    reopen: open,
    rows,
    wait: (ms: number) => (wallMs += ms),
    breakDisk: (broken: boolean) => (fails = broken),
  };
}
const knows = (): boolean => true;

test('an invite admits one device, which may retry', async () => {
  const { invites } = fixture();
  const { inviteId } = await invites.issue(1_000);
  assert.equal(await invites.redeem(inviteId, () => false, 'eve'), false);
  assert.equal(await invites.redeem(inviteId, knows, 'ada'), true);
  assert.equal(await invites.redeem(inviteId, knows, 'ada'), true);
  assert.equal(await invites.redeem(inviteId, knows, 'ben'), false);
  assert.equal(await invites.redeem('00'.repeat(8), knows, 'ben'), false);
});

test('MB-161 an invite for one device lets in nobody else', async () => {
  const { invites, reopen } = fixture();
  const { inviteId } = await invites.issue(1_000, 'ada');
  assert.equal(await invites.redeem(inviteId, knows, 'ben'), false);
  assert.equal(await reopen().redeem(inviteId, knows, 'ben'), false);
  assert.equal(await invites.redeem(inviteId, knows, 'ada'), true);
});

test('only one of two simultaneous devices is admitted', async () => {
  const { invites } = fixture();
  const { inviteId } = await invites.issue(1_000);
  const both = await Promise.all([invites.redeem(inviteId, knows, 'ada'), invites.redeem(inviteId, knows, 'ben')]);
  assert.equal(both.filter(Boolean).length, 1);
});

test('SC-3 an expired invite lets nobody in and is swept', async () => {
  const { invites, wait, rows } = fixture();
  const { inviteId } = await invites.issue(1_000);
  wait(1_000);
  assert.equal(await invites.redeem(inviteId, knows, 'ada'), false);
  await invites.issue(1_000);
  assert.deepEqual([...rows.keys()].includes(`invite/${inviteId}`), false);
});

test('nobody is admitted if marking the invite fails', async () => {
  const { invites, breakDisk } = fixture();
  const { inviteId } = await invites.issue(1_000);
  breakDisk(true);
  await assert.rejects(invites.redeem(inviteId, knows, 'ada'));
  breakDisk(false);
  assert.equal(await invites.redeem(inviteId, knows, 'ben'), true);
});

test('the list has open and used invites, no secret', async () => {
  const { invites, wait } = fixture();
  const first = await invites.issue(5_000);
  wait(10);
  const second = await invites.issue(5_000);
  wait(10);
  const short = await invites.issue(1);
  await invites.redeem(first.inviteId, knows, 'ada');
  wait(1);
  const listed = await invites.list();
  assert.deepEqual(
    listed,
    [
      { inviteId: second.inviteId, madeAt: 1_010, expiresAt: 6_010, usedBy: null, usedAt: null },
      { inviteId: first.inviteId, madeAt: 1_000, expiresAt: 6_000, usedBy: 'ada', usedAt: 1_020 },
    ],
    'expected the newest invite first, and no expired unused one',
  );
  for (const { secret } of [first, second, short])
    assert.equal(JSON.stringify(listed).includes(Buffer.from(secret).toString('hex')), false);
});

test('a withdrawn invite lets nobody in, also after a restart', async () => {
  const { invites, reopen, rows } = fixture();
  const { inviteId } = await invites.issue(1_000);
  await invites.withdraw(inviteId);
  assert.equal(rows.size, 0, 'the invite must be deleted from disk before the reply');
  assert.equal(await invites.redeem(inviteId, knows, 'ada'), false);
  assert.equal(await reopen().redeem(inviteId, knows, 'ada'), false);
  assert.deepEqual(await invites.list(), []);
  await assert.rejects(invites.withdraw(inviteId), { code: 'NOT_FOUND' });
});

test('only one of a concurrent withdrawal and use succeeds', async () => {
  for (const withdrawFirst of [true, false]) {
    const { invites } = fixture();
    const { inviteId } = await invites.issue(1_000);
    const use = (): Promise<boolean> => invites.redeem(inviteId, knows, 'ada');
    const withdraw = (): Promise<string> =>
      invites.withdraw(inviteId).then(
        () => 'withdrawn',
        (error: { code: string }) => error.code,
      );
    const [used, withdrawn] = withdrawFirst
      ? await both(withdraw, use).then(([one, two]) => [two, one])
      : await both(use, withdraw);
    assert.deepEqual([used, withdrawn], withdrawFirst ? [false, 'withdrawn'] : [true, 'INVITE_USED']);
  }
});

test('a withdrawal that the disk refuses is an error', async () => {
  const { invites, breakDisk } = fixture();
  const { inviteId } = await invites.issue(1_000);
  breakDisk(true);
  await assert.rejects(invites.withdraw(inviteId), /disk/);
  breakDisk(false);
  assert.equal((await invites.list()).length, 1);
});

test('an invite of an earlier version works and is listed', async () => {
  const { invites, rows } = fixture();
  rows.set('invite/00ff00ff00ff00ff', Buffer.from('{"secret":"00","expiresAt":2000,"usedBy":null}'));
  assert.deepEqual(await invites.list(), [
    { inviteId: '00ff00ff00ff00ff', madeAt: null, expiresAt: 2_000, usedBy: null, usedAt: null },
  ]);
  assert.equal(await invites.redeem('00ff00ff00ff00ff', knows, 'ada'), true);
});

// @tier ci
test('too many open invites are refused until one is withdrawn', async () => {
  const { invites } = fixture();
  const made = await Promise.all(Array.from({ length: 1_000 }, () => invites.issue(1_000)));
  await assert.rejects(invites.issue(1_000), { code: 'OVERLOADED' });
  await invites.withdraw(made[0]?.inviteId ?? assert.fail());
  await invites.issue(1_000);
});

function both<A, B>(one: () => Promise<A>, two: () => Promise<B>): Promise<[A, B]> {
  return Promise.all([one(), two()]);
}

test('an unreadable invite admits nobody, stays in the store and is logged once', async () => {
  const { invites, rows, logged } = fixture();
  rows.set('invite/00', Buffer.from('{"secret":'));
  const { inviteId } = await invites.issue(1_000);
  assert.equal(await invites.redeem('00', knows, 'ada'), false);
  assert.deepEqual(
    (await invites.list()).map((one) => one.inviteId),
    [inviteId],
  );
  assert.equal(rows.has('invite/00'), true);
  assert.deepEqual(logged, ['An invite cannot be read.']);
});
