import assert from 'node:assert/strict';
import type { IncomingMessage } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { test } from 'node:test';
import { socketGuard, sourceCheck, tcpGuard } from '../../../../../../main/server/api/http/guard.ts';

const guard = tcpGuard({ host: '127.0.0.1', port: 4000, token: 'secret' });
const from = (headers: Record<string, string>): IncomingMessage => ({ headers }) as unknown as IncomingMessage;

test('only this listener’s names are accepted as Host', () => {
  for (const host of ['127.0.0.1:4000', 'localhost:4000', 'LOCALHOST:4000', '[::1]:4000'])
    guard.checkSource(from({ host }));
  for (const host of ['', '127.0.0.1', '127.0.0.1:4001', 'localhost.evil:4000', '127.0.0.2:4000']) {
    assert.throws(() => guard.checkSource(from({ host })), { code: 'FORBIDDEN' }, host);
  }
});

test('a foreign or null Origin is rejected', () => {
  const host = '127.0.0.1:4000';
  guard.checkSource(from({ host, origin: 'http://localhost:4000' }));
  for (const origin of [
    'null',
    '',
    'file://',
    'https://127.0.0.1:4000',
    'http://127.0.0.1',
    'http://x@127.0.0.1:4000',
  ]) {
    assert.throws(() => guard.checkSource(from({ host, origin })), { code: 'FORBIDDEN' }, origin);
  }
});

test('the token must match exactly', () => {
  guard.checkToken(from({ authorization: 'Bearer secret' }));
  for (const authorization of ['', 'Bearer', 'Bearer ', 'Bearer secre', 'Bearer secrets', 'secret', 'Basic secret']) {
    assert.throws(() => guard.checkToken(from({ authorization })), { code: 'UNAUTHORIZED' });
  }
  assert.throws(() => guard.checkGivenToken(undefined), { code: 'UNAUTHORIZED' });
});

test('a listener on all addresses rejects unknown host names', () => {
  assert.throws(
    () => tcpGuard({ host: '0.0.0.0', port: 1, token: 't' }).checkSource(from({ host: 'evil.example:1' })),
    { code: 'FORBIDDEN' },
  );
});

test('the socket needs no token, and serves no browser', () => {
  socketGuard().checkToken(from({}));
  assert.throws(() => socketGuard().checkSource(from({ origin: 'http://localhost' })), { code: 'FORBIDDEN' });
});

test('further names are served, also behind a proxy that adds TLS', () => {
  const check = sourceCheck('127.0.0.1', 4000, { names: ['NAS.test', 'mapped.test:8080', 'proxy.test:443'] });
  for (const host of ['nas.test', 'nas.test:4000', 'mapped.test:8080', 'proxy.test'])
    for (const scheme of ['http', 'https']) check(from({ host, origin: `${scheme}://${host}` }));
  for (const host of ['nas.test:8080', 'mapped.test', 'mapped.test:4000', 'a.nas.test'])
    assert.throws(() => check(from({ host })), { code: 'FORBIDDEN' }, host);
});

test('with HTTPS, the certificate’s names are served, but neither its other sites nor http: as Origin', () => {
  const certificate = { covers: (name: string) => name.endsWith('.office.test') };
  const check = sourceCheck('127.0.0.1', 443, { names: ['nas.test'], certificate });
  const host = 'a.office.test';
  check(from({ host, origin: `https://${host}` }));
  for (const origin of [`http://${host}`, 'http://nas.test', 'https://b.office.test', `https://${host}:8443`])
    assert.throws(() => check(from({ host, origin })), { code: 'FORBIDDEN' }, origin);
});

test('a listener on all addresses serves an address that appears after its start', (t) => {
  const check = sourceCheck('0.0.0.0', 4000);
  const request = from({ host: '203.0.113.7:4000' });
  assert.throws(() => check(request), { code: 'FORBIDDEN' });
  const { mock } = t.mock.method(os, 'networkInterfaces', () => ({ eth0: [{ address: '203.0.113.7' }] }));
  try {
    syncBuiltinESMExports();
    check(request);
  } finally {
    mock.restore();
    syncBuiltinESMExports();
  }
});
