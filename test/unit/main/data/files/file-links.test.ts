/** Download links, which need no token. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ApiError } from '../../../../../main/contract/api-error.ts';
import type { Dispatch } from '../../../../../main/server/api/dispatch.ts';
import { FileLinks } from '../../../../../main/data/files/file-links.ts';
import { startHttp } from '../../../../../main/server/api/http/http-server.ts';
import { tcpGuard } from '../../../../../main/server/api/http/guard.ts';
import { VirtualClock } from '../../../../virtual-time.ts';

const NAME = { bucket: 'b', key: 'plan.txt' };
const HOURS_MS = 3_600_000;
const idOf = (path: string): string => path.split('/')[1] ?? '';

test('an unused download link expires', async () => {
  const clock = new VirtualClock();
  const links = new FileLinks(clock);
  const id = idOf(links.make(NAME, 'a:1'));
  for (const at of [10, 20, 30]) {
    await clock.advance(at * HOURS_MS - clock.nowMs());
    assert.equal(links.find(id)?.dot, 'a:1');
  }
  await clock.advance(13 * HOURS_MS);
  assert.equal(links.find(id), undefined);
  const first = idOf(links.make(NAME, 'a:2'));
  const second = idOf(links.make(NAME, 'a:3'));
  links.find(first);
  for (let more = 0; more < 1_023; more += 1) links.make(NAME, 'a:4');
  assert.deepEqual(
    [links.find(first)?.dot, links.find(second)],
    ['a:2', undefined],
    'the least recently used link must be evicted',
  );
});

const VERSION = {
  dot: 'a:1',
  value: 'Prune in March',
  encoding: 'utf8',
  contentType: 'text/html',
  writtenBy: 'm',
  writtenAt: '2026-01-01T00:00:00.000Z',
  deleted: false,
};

type Get = (path: string, headers?: Readonly<Record<string, string>>) => Promise<Response>;

async function served(dispatch: Partial<Dispatch>, use: (get: Get) => Promise<void>): Promise<void> {
  const server = await startHttp({
    dispatch: { onEvent: () => () => undefined, ...dispatch } as unknown as Dispatch,
    backend: {} as never,
    serveFile: () => Promise.reject(new Error('no page is asked for')),
    listen: { host: '127.0.0.1', port: 0 },
    guard: (port) => tcpGuard({ host: '127.0.0.1', port, token: 'secret' }),
    onUnexpected: () => undefined,
  });
  try {
    await use((path, headers = {}) => fetch(`http://127.0.0.1:${server.port}/${path}`, { headers }));
  } finally {
    await server.stop();
  }
}

test('a download link serves one version', async () => {
  const links = new FileLinks(new VirtualClock());
  const call = (() => Promise.resolve({ siblings: [VERSION], versions: [] })) as unknown as Dispatch['call'];
  await served({ links, call }, async (get) => {
    const path = links.make(NAME, 'a:1');
    const part = await get(path, { range: 'bytes=6-7' });
    assert.deepEqual([part.status, await part.text()], [206, 'in']);
    assert.equal(part.headers.get('content-disposition'), 'attachment', 'the file must never be served inline');
    assert.match(part.headers.get('content-security-policy') ?? '', /sandbox/);
    for (const wrong of [links.make(NAME, 'a:2'), `${path}/x`, 'files/AAAA', 'files'])
      assert.equal((await get(wrong)).status, 404, wrong);
    assert.equal((await get(path, { origin: 'http://example.org' })).status, 403);
  });
});

test('a replaced version can be read while other devices are offline', async () => {
  const links = new FileLinks(new VirtualClock());
  const call = ((_call: string, { r }: { readonly r?: string }) =>
    r === 'one'
      ? Promise.resolve({ siblings: [{ ...VERSION, dot: 'a:2' }], versions: [VERSION] })
      : Promise.reject(new ApiError('QUORUM_UNREACHABLE', 'Others are away.'))) as unknown as Dispatch['call'];
  await served({ links, call }, async (get) => {
    const answer = await get(links.make(NAME, 'a:1'));
    assert.deepEqual([answer.status, await answer.text()], [200, 'Prune in March']);
  });
});

test('a version stored only on other devices is fetched', async () => {
  const links = new FileLinks(new VirtualClock());
  // Simulates a local replica with a full disk, which still has an older version.
  const older = { ...VERSION, dot: 'a:0' };
  const call = ((_call: string, { r }: { readonly r?: string }) =>
    Promise.resolve({ siblings: [r === 'one' ? older : VERSION], versions: [] })) as unknown as Dispatch['call'];
  await served({ links, call }, async (get) => {
    const answer = await get(links.make(NAME, 'a:1'));
    assert.deepEqual([answer.status, await answer.text()], [200, 'Prune in March']);
    assert.equal((await get(links.make(NAME, 'a:2'))).status, 404);
  });
});
