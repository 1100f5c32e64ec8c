import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CALL_NAMES, CALLS } from '../../../../../main/server/api/calls.ts';
import { type Backend, createDispatch } from '../../../../../main/server/api/dispatch.ts';
import { CallGate } from '../../../../../main/server/encryption/gate.ts';
import type { Exchange } from '../../../../../main/server/api/http/exchange.ts';
import { allRoutes } from '../../../../../main/server/api/http/routes/index.ts';
import type { Access } from '../../../../../main/contract/index.ts';
import { testScope } from '../../../../virtual-time.ts';

/** A member that can only tell its access, so that any other step of a call throws a `TypeError`. */
function memberWith(access: Access, status = 'up') {
  const engine = {
    standing: () => ({ status, access }),
    members: () => [{ access: 'admin', record: { status: 'up', name: 'Office', person: 'Ada' } }],
  };
  const backend = {
    scope: testScope(),
    engine: () => engine,
    gate: new CallGate(),
    metrics: { observeCall: () => undefined },
  };
  return createDispatch(backend as unknown as Backend);
}

const needing = (access: Access) => CALL_NAMES.filter((name) => CALLS[name].needs === access);

test('every call and route declares the access that it needs', () => {
  for (const name of CALL_NAMES) {
    const { needs } = CALLS[name];
    assert.ok(typeof needs === 'function' || ['reader', 'editor', 'admin'].includes(needs), name);
  }
  for (const { method, path, needs, operation } of allRoutes(memberWith('admin'), {} as never, {} as never)) {
    if (needs === 'call') assert.notEqual(operation.call, undefined, path);
    else assert.equal(needs, method === 'GET' ? 'reader' : 'editor', `${method} ${path}`);
  }
  assert.deepEqual(needing('admin').toSorted(), [
    'answerDoor',
    'answerEverywhere',
    'createRecovery',
    'enableAccess',
    'invite',
    'limitFiles',
    'openDoor',
    'removeExpiry',
    'removeMember',
    'removeMembers',
    'runExpiry',
    'setAccess',
    'setExpiry',
    'setMembersAccess',
    'setTeamTitle',
  ]);
});

test('a call or route that needs more access is refused before it does anything', async () => {
  const [reader, editor] = [memberWith('reader'), memberWith('editor')];
  const refused = { code: 'FORBIDDEN', message: /ask an admin \(Ada\)\.$|an admin can do this\. Ask Ada\.$/ };
  for (const name of [...needing('editor'), ...needing('admin')])
    await assert.rejects(reader.call(name, {}), refused, name);
  for (const name of needing('admin')) await assert.rejects(editor.call(name, {}), refused, name);
  await assert.rejects(reader.call('batch', { bucket: 'b', gets: ['a'], puts: [{ key: 'a', value: '' }] }), refused);
  await assert.rejects(reader.call('sayMerging', { bucket: 'b', key: 'a', isOn: true }), refused);
  await assert.rejects(reader.call('answerMirror', { bucket: 'b', answer: 'delete' }), refused);
  for (const route of allRoutes(reader, {} as never, {} as never).filter(({ needs }) => needs === 'editor'))
    await assert.rejects(async () => route.handle({} as Exchange, {}), refused, route.path);
});

test('a removed device is not told to ask an administrator', async () => {
  await assert.rejects(memberWith('reader', 'removed').call('put', {}), { code: 'BAD_REQUEST' });
});
