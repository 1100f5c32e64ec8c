import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createDispatch, type Backend } from '../../../../../main/server/api/dispatch.ts';
import { CallGate } from '../../../../../main/server/encryption/gate.ts';
import { errorBody } from '../../../../../main/contract/api-error.ts';
import type { ApiEvent, ServerFrame } from '../../../../../main/contract/index.ts';
import { openSession } from '../../../../../main/server/api/socket/frames.ts';
import { ActivityLog } from '../../../../../main/server/status/activity.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import {
  DEFAULT_SETTINGS,
  StoreReadOnlyError,
  type Command,
  type Notice,
  type Outcome,
} from '../../../../../p2p/index.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { VirtualClock } from '../../../../virtual-time.ts';

/** A member whose engine returns the given outcomes and records its commands. */
function fakeMember(answer: (command: Command) => Outcome) {
  const asked: Command[] = [];
  const handlers = new Set<(event: ApiEvent) => void>();
  const listeners = new Set<(notice: Notice) => void>();
  const state = { inTeam: true };
  const engine = {
    clock: systemClock,
    execute: (command: Command) => {
      asked.push(command);
      return Promise.resolve(answer(command));
    },
    standing: () => ({ status: 'up', access: 'admin' }),
    bucketSettings: () => DEFAULT_SETTINGS,
    onKeyChange: () => () => undefined,
    onNotice: (handler: (notice: Notice) => void) => {
      listeners.add(handler);
      return () => listeners.delete(handler);
    },
    nameOf: (member: string) => (member === 'm1' ? 'Front desk' : ''),
    personOf: (member: string) => (member === 'm1' ? 'Ada' : undefined),
  } as unknown as Engine;
  const clock = new VirtualClock();
  const activity = new ActivityLog(clock, () => handlers.forEach((handler) => handler({ type: 'activity' })));
  const backend = {
    memberId: 'm1',
    engine: () => (state.inTeam ? engine : undefined),
    gate: new CallGate(),
    metrics: { observeCall: () => undefined },
    activity,
    scope: { clock },
    onEvent: (handler: (event: ApiEvent) => void) => {
      handlers.add(handler);
      return () => handlers.delete(handler);
    },
  } as unknown as Backend;
  return { dispatch: createDispatch(backend), asked, state, handlers, listeners, activity, clock };
}

const written: Outcome = {
  kind: 'written',
  context: 'c',
  copies: [],
  needed: 1,
  acks: 1,
  siblings: 1,
  hereOnly: false,
};

test('a put becomes a command with NFC names and bytes', async () => {
  const { dispatch, asked } = fakeMember(() => written);
  await dispatch.call('put', {
    bucket: 'b',
    key: 'e\u0301',
    value: 'YQ==',
    encoding: 'base64',
    contentType: 't/x',
    w: 2,
  });
  const [command] = asked;
  assert.ok(command?.kind === 'put');
  assert.deepEqual([command.key, command.w, [...(command.value ?? [])]], ['\u00e9', 2, [97]]);
  assert.equal('encoding' in command, false);
});

test('CV-11 only valid write ids reach the engine', async () => {
  const { dispatch, asked } = fakeMember(() => written);
  const put = { bucket: 'b', key: 'k', value: 'v', encoding: 'utf8', contentType: 't/x' };
  await dispatch.call('put', { ...put, writeId: 'w-1_A' });
  await dispatch.call('delete', { bucket: 'b', key: 'k', context: 'c', writeId: 'w2' });
  assert.deepEqual(
    asked.map((command) => command.kind === 'put' && command.writeId),
    ['w-1_A', 'w2'],
  );
  for (const writeId of ['', 'a b', 'x'.repeat(65), 'é'])
    await assert.rejects(dispatch.call('put', { ...put, writeId }), { code: 'BAD_REQUEST' });
});

test('a delete without a context never reaches the engine', async () => {
  const { dispatch, asked } = fakeMember(() => written);
  await assert.rejects(dispatch.call('delete', { bucket: 'b', key: 'k' }), { code: 'CONTEXT_REQUIRED' });
  assert.equal(asked.length, 0);
  await dispatch.call('delete', { bucket: 'b', key: 'k', context: 'c' });
  assert.ok(asked[0]?.kind === 'put' && asked[0].value === undefined);
});

test('unknown fields, wrong types and hostile shapes are bad requests', async () => {
  const { dispatch, asked } = fakeMember(() => written);
  for (const params of [
    null,
    [],
    'x',
    1,
    { bucket: 'b' },
    { bucket: 'b', key: 1 },
    { bucket: 'b', key: 'k', x: 1 },
    { bucket: 'b', key: 'k', r: 0 },
  ]) {
    await assert.rejects(dispatch.call('get', params), { code: 'BAD_REQUEST' }, JSON.stringify(params));
  }
  assert.equal(asked.length, 0);
});

test('CQ-160 a listing skips pages that hold only deleted keys', async () => {
  const row = {
    key: 'z',
    live: 1,
    siblings: 1,
    contentType: 't',
    size: 1,
    writtenBy: 'm1',
    writtenAt: 1,
    hash: new Uint8Array(),
  };
  const { dispatch, asked } = fakeMember((command) => {
    const step = asked.length;
    const isLast = step === 3;
    if (command.kind === 'list')
      return { kind: 'listed', entries: isLast ? [row] : [], next: isLast ? undefined : `k${step}`, partial: [7] };
    return {
      kind: 'conflicts',
      entries: [],
      next: step < 7 ? { bucket: 'b', key: `k${step}` } : undefined,
      partial: [],
    };
  });
  const { keys, next, partial } = await dispatch.call('keys', { bucket: 'b', prefix: 'p', after: 'k0' });
  assert.deepEqual([keys.map(({ key }) => key), next, partial], [['z'], undefined, [7]]);
  assert.deepEqual(
    asked.map((command) => command.kind === 'list' && [command.prefix, command.after]),
    [
      ['p', 'k0'],
      ['p', 'k1'],
      ['p', 'k2'],
    ],
  );
  assert.deepEqual(await dispatch.call('conflicts', {}), { conflicts: [] });
  assert.equal(asked.length, 7);
});

test('engine refusals keep their code and counts', async () => {
  const { dispatch } = fakeMember(() => ({ kind: 'unreachable', needed: 2, acks: 1, durable: 1 }));
  const error: unknown = await dispatch.call('get', { bucket: 'b', key: 'k' }).catch((thrown: unknown) => thrown);
  const { code, needed, acks, durable } = errorBody(error);
  assert.deepEqual({ code, needed, acks, durable }, { code: 'QUORUM_UNREACHABLE', needed: 2, acks: 1, durable: 1 });
});

test('data calls fail with NO_TEAM without a team', async () => {
  const member = fakeMember(() => written);
  member.state.inTeam = false;
  for (const call of ['members', 'ring', 'buckets'] as const)
    await assert.rejects(member.dispatch.call(call, {}), { code: 'NO_TEAM' });
});

test('a subscriber from before joining receives later events', () => {
  const member = fakeMember(() => written);
  member.state.inTeam = false;
  const events: ApiEvent[] = [];
  const stop = member.dispatch.onEvent((event) => events.push(event));
  member.state.inTeam = true;
  for (const handler of member.handlers) handler({ type: 'team' });
  for (const listener of member.listeners)
    listener({ kind: 'put', bucket: 'b', key: 'k', context: () => 'c', by: 'm1', writtenAt: 0 });
  assert.deepEqual(
    events.map(({ type }) => type),
    ['team', 'put'],
  );
  stop();
  assert.deepEqual([member.handlers.size, member.listeners.size], [0, 0]);
});

test('activity is paged by revision, and subscribers are notified', async () => {
  const { dispatch, activity, state, clock } = fakeMember(() => written);
  const events: ApiEvent[] = [];
  const stop = dispatch.onEvent((event) => events.push(event));
  for (const key of ['a', 'b'])
    activity.notice({ kind: 'put', bucket: 'b', key, context: () => '', by: 'm1', writtenAt: 0 });
  const { entries, latest } = await dispatch.call('activity', { after: 1 });
  assert.deepEqual([entries.map((entry) => 'key' in entry && entry.key), latest], [['b'], 2]);
  for (const params of [{ after: -1 }, { limit: 0 }, { limit: 1_001 }, { since: 1 }])
    await assert.rejects(dispatch.call('activity', params), { code: 'BAD_REQUEST' });
  await clock.advance(700);
  assert.deepEqual(events, [{ type: 'activity' }]);
  stop();
  activity.notice({ kind: 'put', bucket: 'b', key: 'c', context: () => '', by: 'm1', writtenAt: 0 });
  await clock.advance(700);
  assert.equal(events.length, 1);
  state.inTeam = false;
  await assert.rejects(dispatch.call('activity', {}), { code: 'NO_TEAM' });
});

test('unexpected errors are not leaked, and bad frames are dropped', async () => {
  const { dispatch } = fakeMember(() => {
    throw new Error('secret /path');
  });
  const sent: ServerFrame[] = [];
  const inside: unknown[] = [];
  const session = openSession(
    dispatch,
    (frame) => sent.push(frame),
    (error) => inside.push(error),
  );
  for (const frame of [null, 1, {}, { id: 'x' }, { id: 1.5 }]) session.receive(frame);
  session.receive({ id: 7, call: 'buckets', params: {} });
  session.receive({ id: 8, call: '__proto__', params: {} });
  await new Promise((resolve) => setImmediate(resolve));
  assert.equal(sent.length, 2);
  assert.doesNotMatch(JSON.stringify(sent), /secret/);
  assert.equal(inside.length, 1);
});

test('CQ-7 names of writers are looked up one by one', async () => {
  const sibling = (writtenBy: string) => ({
    value: new Uint8Array(1),
    contentType: 't/x',
    dot: `${writtenBy}:1`,
    past: { upper: new Map(), except: [] },
    writtenBy,
    writtenAt: 0,
    writeId: '',
  });
  const read = {
    kind: 'read',
    context: 'c',
    siblings: [sibling('m1'), sibling('m2')],
    replies: [],
    needed: 1,
    acks: 1,
  } as unknown as Outcome;
  // The fake engine has no `members()`, so scanning the list would throw.
  const { dispatch } = fakeMember(() => read);
  const { siblings } = await dispatch.call('get', { bucket: 'b', key: 'k' });
  assert.deepEqual(
    siblings.map(({ writtenByName, writtenByPerson }) => [writtenByName, writtenByPerson]),
    [
      ['Front desk', 'Ada'],
      ['', null],
    ],
  );
});

test('a client receives typing events only for its open keys', async () => {
  const { dispatch, asked, listeners } = fakeMember(() => ({ kind: 'typing', windows: [] }));
  const sent: ServerFrame[] = [];
  const session = openSession(
    dispatch,
    (frame) => sent.push(frame),
    () => assert.fail(),
  );
  const typed = (key: string, unsaved: string | undefined): void => {
    for (const listener of listeners)
      listener({ kind: 'typing', bucket: 'b', key, member: 'm2', window: 'theirs', unsaved });
  };
  const nothing = { over: [], cursor: null };
  session.receive({ id: 1, call: 'sayTyping', params: { bucket: 'b', key: 'k', window: 'mine', unsaved: nothing } });
  typed('other', '');
  typed('k', '{"over":[],"cursor":3}');
  typed('k', '{"over":[{"saved":"x"}]}');
  typed('k', undefined);
  await new Promise((resolve) => setImmediate(resolve));
  const events = sent.flatMap((frame) =>
    'event' in frame && frame.event.type === 'typing' ? [[frame.event.key, frame.event.unsaved]] : [],
  );
  assert.deepEqual(
    events,
    [
      ['k', { over: [], cursor: 3 }],
      ['k', nothing],
      ['k', null],
    ],
    'a malformed payload must count as empty',
  );
  session.close();
  assert.deepEqual(
    asked.map((command) => command.kind === 'say-typing' && command.unsaved),
    ['', undefined],
    'closing the client must end its typing',
  );
});

test('too large or disordered typing is refused', async () => {
  const { dispatch } = fakeMember(() => ({ kind: 'typing', windows: [] }));
  const say = (splices: readonly object[]): Promise<unknown> =>
    dispatch.call('sayTyping', {
      bucket: 'b',
      key: 'k',
      window: 'w',
      unsaved: { over: [{ saved: '0'.repeat(16), splices }], cursor: 0 },
    });
  await say([
    { from: 1, to: 2, insert: 'a' },
    { from: 2, to: 2, insert: 'b' },
  ]);
  for (const splices of [
    [{ from: 2, to: 1, insert: '' }],
    [
      { from: 1, to: 4, insert: '' },
      { from: 3, to: 4, insert: '' },
    ],
    [{ from: 0, to: 0, insert: 'x'.repeat(33_000) }],
  ]) {
    await assert.rejects(say(splices), { code: 'BAD_REQUEST' });
  }
});

test('ST-5 a disk write error becomes STORE_READ_ONLY', async () => {
  const failures: readonly Error[] = [
    new StoreReadOnlyError('the disk refuses writes: full'),
    Object.assign(new Error('no space left on device'), { code: 'ENOSPC' }),
  ];
  for (const failure of failures) {
    const { dispatch } = fakeMember(() => {
      throw failure;
    });
    await assert.rejects(dispatch.call('buckets', {}), {
      code: 'STORE_READ_ONLY',
      message: /^the disk refuses writes: /,
    });
  }
});
