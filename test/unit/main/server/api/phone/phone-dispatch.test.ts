import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ApiError } from '../../../../../../main/contract/api-error.ts';
import type { ApiEvent, CallName, Job, MemberInfo, Status } from '../../../../../../main/contract/index.ts';
import type { SessionDispatch } from '../../../../../../main/server/api/socket/frames.ts';
import { CALL_NAMES, CALLS, PHONE_CALL_NAMES } from '../../../../../../main/server/api/calls.ts';
import { phoneDispatch } from '../../../../../../main/server/api/phone/phone-dispatch.ts';

const DISK_FULL = 'the disk refuses writes: IO error: /home/ada/Ringleaf/store/000005.log: No space left on device';
const STATUS = {
  dataDir: '/home/ada/Ringleaf',
  warnings: ['It was set aside: /home/ada/Ringleaf/store.foreign-1.'],
  disk: { readOnly: DISK_FULL, corruptRecords: 0 },
  closing: { verdict: 'read-only', words: 'Read only', detail: DISK_FULL },
  safety: { verdict: 'read-only', words: 'Read only', detail: DISK_FULL },
  listen: ['/ip4/192.168.1.20/tcp/4001'],
  team: { name: 'Orchard' },
  access: {
    http: { address: 'http://127.0.0.1:4000', tokenFile: '/home/ada/Ringleaf/http-token' },
    key: { file: '/home/ada/Ringleaf/identity.key', mode: '600', isProtected: false, protectedBy: null },
  },
} as unknown as Status;

function fakeDispatch(answers: Readonly<Partial<Record<CallName, unknown>>> = {}) {
  const asked: string[] = [];
  const handlers: ((event: ApiEvent) => void)[] = [];
  const dispatch = {
    call: (name: CallName) => {
      asked.push(name);
      return Promise.resolve(answers[name] ?? { kind: 'move', failures: [], jobs: [] });
    },
    onEvent: (handler: (event: ApiEvent) => void) => {
      handlers.push(handler);
      return () => undefined;
    },
  } as unknown as SessionDispatch;
  return { dispatch, asked, tell: (event: ApiEvent) => handlers.forEach((handler) => handler(event)) };
}

test('a phone can make only the calls declared for phones', async () => {
  const { dispatch, asked } = fakeDispatch({ status: STATUS, members: [] });
  const phone = phoneDispatch(
    dispatch,
    'Ada’s phone',
    () => true,
    () => false,
  );
  const refused: string[] = [];
  for (const call of CALL_NAMES)
    await phone.call(call, {}).catch(({ code }: { code: string }) => refused.push(`${call} ${code}`));
  assert.deepEqual(
    [...new Set(asked)],
    CALL_NAMES.filter((call) => PHONE_CALL_NAMES.includes(call)),
  );
  assert.deepEqual(
    refused,
    CALL_NAMES.filter((call) => !PHONE_CALL_NAMES.includes(call)).map((call) => `${call} FORBIDDEN`),
  );
  await assert.rejects(phone.call('constructor' as CallName, {}), { code: 'FORBIDDEN' });
  assert.deepEqual([...PHONE_CALL_NAMES].sort(), [
    'addComment',
    'appendRows',
    'beginBucket',
    'beginFile',
    'buckets',
    'changeSchema',
    'claimFolder',
    'comments',
    'compareWorkbooks',
    'conflicts',
    'copies',
    'declaredTables',
    'delete',
    'deleteComment',
    'deleteRecord',
    'due',
    'duplicate',
    'editComment',
    'fileText',
    'findFolder',
    'findRecord',
    'folderTitles',
    'followRecord',
    'get',
    'getBucket',
    'history',
    'inbox',
    'job',
    'jobs',
    'keepBoth',
    'keepTitle',
    'keys',
    'linkingRows',
    'links',
    'localExpiry',
    'madeFolders',
    'markDone',
    'markRead',
    'members',
    'mergeItself',
    'merging',
    'moveRow',
    'movements',
    'patch',
    'people',
    'placement',
    'previewDeletion',
    'previewSheet',
    'put',
    'putFile',
    'putPart',
    'readFile',
    'recordIds',
    'renameChoices',
    'reopenComment',
    'resolveComment',
    'resolveIds',
    'resolveLinks',
    'restoreComment',
    'restoreConflict',
    'restoreVersion',
    'rowPlaces',
    'rows',
    'sayMerging',
    'sayTyping',
    'schema',
    'search',
    'setFolderTitle',
    'startDeletion',
    'startMove',
    'startTableChange',
    'status',
    'stopJob',
    'summaries',
    'tagged',
    'tags',
    'titles',
    'undelete',
    'undoDone',
    'undoJob',
  ]);
});

test('results do not reveal the computer’s setup', async () => {
  const member = {
    name: 'Front desk',
    machine: 'a1',
    zone: 'cellar',
    address: '/ip4/192.168.1.20/tcp/4001',
  } as MemberInfo;
  const phone = phoneDispatch(
    fakeDispatch({ status: STATUS, members: [member] }).dispatch,
    'Ada’s phone',
    () => true,
    () => false,
  );
  const answers = JSON.stringify([await phone.call('status', {}), await phone.call('members', {})]);
  assert.match(answers, /the disk refuses writes.*Orchard.*Ada’s phone.*Front desk/);
  assert.doesNotMatch(answers, /home|192\.168|127\.0|a1|cellar/);
});

test('a disk error does not reveal the file’s path', async () => {
  const failing = {
    call: () => Promise.reject(new ApiError('STORE_READ_ONLY', DISK_FULL)),
    onEvent: () => () => undefined,
  } as unknown as SessionDispatch;
  await assert.rejects(
    phoneDispatch(
      failing,
      'Ada’s phone',
      () => true,
      () => false,
    ).call('put', {}),
    { code: 'STORE_READ_ONLY', message: 'the disk refuses writes' },
  );
});

test('a job’s disk errors do not reveal the file’s path', async () => {
  const job = {
    kind: 'move',
    failures: [{ bucket: 'b', key: 'k', code: 'STORE_READ_ONLY', message: DISK_FULL }],
  } as unknown as Job;
  const calls = { startMove: job, startDeletion: job, stopJob: job, undoJob: job, jobs: { jobs: [job] } };
  const { dispatch, tell } = fakeDispatch(calls);
  const phone = phoneDispatch(
    dispatch,
    'Ada’s phone',
    () => true,
    () => false,
  );
  const received: unknown[] = [];
  phone.onEvent((event) => received.push(event));
  tell({ type: 'job', job });
  for (const call of Object.keys(calls)) received.push(await phone.call(call as CallName, {}));
  assert.equal(JSON.stringify(received).match(/"the disk refuses writes"/g)?.length, 6);
});

test('a phone can neither read, stop nor undo a kind of job that it cannot start', async () => {
  const { dispatch, asked } = fakeDispatch({ job: { kind: 'backup-restore', failures: [] } });
  const phone = phoneDispatch(
    dispatch,
    'Ada’s phone',
    () => true,
    () => false,
  );
  for (const call of ['job', 'stopJob', 'undoJob'] as const)
    await assert.rejects(phone.call(call, {}), { code: 'NOT_FOUND' }, call);
  assert.deepEqual(asked, ['job', 'job', 'job']);
});

test('a key revoked during a call gets no result', async () => {
  let isLetIn = true;
  const { dispatch, asked, tell } = fakeDispatch();
  const phone = phoneDispatch(
    dispatch,
    'Ada’s phone',
    () => isLetIn,
    () => false,
  );
  const heard: string[] = [];
  phone.onEvent(({ type }) => heard.push(type));
  tell({ type: 'members' });
  tell({ type: 'phones' });
  const answer = phone.call('keys', {});
  isLetIn = false;
  tell({ type: 'members' });
  await assert.rejects(answer, { code: 'UNAUTHORIZED' });
  await assert.rejects(phone.call('put', {}), { code: 'UNAUTHORIZED' });
  assert.deepEqual([asked, heard], [['keys'], ['members']]);
});

test('a read-only phone makes no call that writes, and learns when that changes', async () => {
  const status = { ...STATUS, teamAccess: { enabled: false, own: 'admin', kept: 2 } };
  const { dispatch, asked, tell } = fakeDispatch({ status, members: [] });
  let isReadOnly = true;
  const phone = phoneDispatch(
    dispatch,
    'Ada’s phone',
    () => true,
    () => isReadOnly,
  );
  const events: string[] = [];
  phone.onEvent(({ type }) => events.push(type));
  const writing = PHONE_CALL_NAMES.filter((call) => CALLS[call].needs === 'editor');
  assert.ok(writing.includes('put') && writing.includes('startMove'));
  for (const call of writing) await assert.rejects(phone.call(call, {}), { code: 'FORBIDDEN' }, call);
  const open = { bucket: 'notes', key: 'Plan.md', window: 'w1' };
  await assert.rejects(phone.call('sayTyping', { ...open, unsaved: { over: [], cursor: 3 } }), { code: 'FORBIDDEN' });
  await phone.call('sayTyping', { ...open, unsaved: { over: [], cursor: null } });
  assert.deepEqual((await phone.call('status', {})).teamAccess, { enabled: false, own: 'reader', kept: 0 });
  assert.deepEqual(asked, ['sayTyping', 'status']);

  tell({ type: 'phones' });
  isReadOnly = false;
  tell({ type: 'phones' });
  assert.deepEqual(events, ['members']);
  await phone.call('put', {});
  assert.equal((await phone.call('status', {})).teamAccess.own, 'admin');
});

test('a phone does not see the path of an unstored file in a mirror', async () => {
  const safety = { verdict: 'unstored', detail: '/home/ada/Plans/Budget.ods' };
  const status = { ...STATUS, disk: { readOnly: null }, closing: { verdict: 'safe' }, safety };
  const phone = phoneDispatch(
    fakeDispatch({ status }).dispatch,
    'Phone',
    () => true,
    () => false,
  );
  assert.doesNotMatch(JSON.stringify(await phone.call('status', {})), /home\/ada/);
});
