import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ENABLE, grant, Logs } from './logs.ts';

function withTwoAdmins(): Logs {
  const logs = new Logs();
  logs.sign('ada', ENABLE);
  logs.sign('ada', grant('ben', 'admin'));
  logs.meet();
  return logs;
}

function validKeys(logs: Logs): readonly string[] {
  logs.meet();
  return logs.cleo.recoveryKeys.filter(({ isLapsed }) => !isLapsed).map(({ key }) => key);
}

test('AX-9 an administrator without a record is no recovery key', () => {
  const logs = withTwoAdmins();
  logs.sign('ada', { kind: 'grant', member: 'invited', access: 'admin', force: true });
  logs.sign('ada', grant('promoted', 'editor'));
  logs.sign('ada', grant('promoted', 'admin'));
  assert.deepEqual(validKeys(logs), []);
  logs.sign('ada', grant('paper', 'admin'));
  assert.deepEqual(validKeys(logs), ['paper']);
});

test('AX-10 concurrent keys hold until a later key or a demotion', () => {
  const logs = withTwoAdmins();
  logs.sign('ada', grant('first', 'admin'));
  logs.sign('ben', grant('second', 'admin'));
  assert.deepEqual(validKeys(logs), ['first', 'second']);
  logs.sign('ben', grant('third', 'admin'));
  assert.deepEqual(validKeys(logs), ['third']);
  logs.sign('ada', grant('ben', 'editor'));
  assert.deepEqual(validKeys(logs), []);
});
