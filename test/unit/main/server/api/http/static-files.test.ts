import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { serveFiles } from '../../../../../../main/server/api/http/static-files.ts';
import { removeDir, temporaryDir } from '../../../../../cluster/harness/member-harness.ts';

test('only content-hashed files are cacheable', async () => {
  const root = await temporaryDir();
  await mkdir(join(root, 'assets'));
  for (const name of ['index.html', 'assets/first-D_b3L2-B.js', 'assets/plain.js', 'other-D_b3L2-B.js'])
    await writeFile(join(root, name), '<head>');
  const serve = serveFiles(root);
  const server = createServer(
    (request, response) =>
      void serve(
        (request.url ?? '').split('/').filter((part) => part !== ''),
        response,
      ),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const keptOf = async (path: string): Promise<string | null> => {
    const answer = await fetch(`http://127.0.0.1:${port}/${path}`);
    assert.equal((await answer.text()).startsWith('<head>'), true);
    return answer.headers.get('cache-control');
  };
  try {
    assert.match((await keptOf('assets/first-D_b3L2-B.js')) ?? '', /immutable/);
    for (const path of ['', 'assets/plain.js', 'other-D_b3L2-B.js']) assert.equal(await keptOf(path), 'no-store', path);
  } finally {
    server.close();
    await removeDir(root);
  }
});
