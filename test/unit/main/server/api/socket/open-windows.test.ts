import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openWindows } from '../../../../../../main/base/runtime/open-windows.ts';
import { CLIENT_SOCKET_PATH } from '../../../../../../main/shared/joined-calls.ts';
import { until } from '../../../../../cluster/harness/member-harness.ts';
import { startInterfaces } from '../interfaces.ts';

const api = await startInterfaces();

test("a window's socket counts as an open window until it closes, and a program's never does", async () => {
  const program = await api.openSocket(CLIENT_SOCKET_PATH);
  const window = await api.openSocket(`/v1/socket?token=${api.address.token}`);
  assert.equal(openWindows.isEmpty, false);
  window.close();
  await until('no window is open', () => Promise.resolve(openWindows.isEmpty));
  program.close();
});
