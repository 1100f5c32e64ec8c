/** The mark of a watch that misses changes, from the server to the client. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { noTeam } from '../../../../../../main/base/engine/call.ts';
import { connect } from '../../../../../../main/client/index.ts';
import type { ApiEvent } from '../../../../../../main/contract/index.ts';
import type { Dispatch } from '../../../../../../main/server/api/dispatch.ts';
import { createWatchers } from '../../../../../../main/server/api/http/watch.ts';
import { TIMEOUT } from '../../../../../patience.ts';

test('a watch that is or becomes partial fails, or with `allowPartial` warns once', TIMEOUT, async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] });
  const handlers = new Set<(event: ApiEvent) => void>();
  let hasJoined = false;
  const watchers = createWatchers({
    onEvent: (handler: (event: ApiEvent) => void) => (handlers.add(handler), () => handlers.delete(handler)),
    engine: () => ({ standing: () => ({ status: 'up' }) }),
    session() {
      if (!hasJoined) throw noTeam();
      return { feed: { findPartialBucket: () => 'b' } };
    },
  } as unknown as Dispatch);
  const server = createServer(({ url = '' }, response) =>
    url.startsWith('/v1/watch') ? watchers.add(response, { bucket: 'b', prefix: '' }) : response.end('{"teamId":"t"}'),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const client = await connect({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, token: 't' });
  t.after(() => {
    client.close();
    watchers.stop();
    server.close().closeAllConnections();
  });
  const warnings: string[] = [];
  const open = async (name: string) => {
    const watch = client
      .bucket('b')
      .watch({ allowPartial: true, onWarning: ({ code }) => warnings.push(`${name} ${code}`) });
    assert.deepEqual((await watch.next()).value, { type: 'ready' });
    return watch;
  };

  const early = await open('early');
  const whole = client.bucket('b').watch();
  await whole.next();
  hasJoined = true;
  const refused = { code: 'PARTIAL_FEED', message: /n: "all".*allowPartial/ };
  await assert.rejects(client.bucket('b').watch().next(), refused);
  const late = await open('late');
  t.mock.timers.tick(60_000);
  for (const handler of handlers) handler({ type: 'put', bucket: 'b', key: 'k', context: '' });
  for (const watch of [early, late]) assert.deepEqual((await watch.next()).value, { type: 'put', key: 'k' });
  await assert.rejects(whole.next(), refused);
  assert.deepEqual(warnings, ['late PARTIAL_WATCH', 'early PARTIAL_WATCH']);
});
