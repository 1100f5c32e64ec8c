// @tier ci
// @needs nginx
/** The client behind nginx, with the configuration of the operator's page and with a bare `proxy_pass`. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { nginxProgram } from '../../provide/nginx.ts';
import { blocksOf, pageAt } from '../../unit/house/documents.ts';
import { freePort, removeDir, soon, startMember, temporaryDir } from '../harness/member-harness.ts';

function configuration(port: number, barePort: number, memberPort: number): string {
  const block = blocksOf(pageAt('docs/reference/service.md')).find(({ language }) => language === 'nginx');
  const server = (block ?? assert.fail()).text.replace(':8080;', `:${port};`).replace(':9400;', `:${memberPort};`);
  const bare = `server { listen 127.0.0.1:${barePort}; location / { proxy_pass http://127.0.0.1:${memberPort}; } }`;
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`);
  return `daemon off; master_process off; pid nginx.pid; events {}
    http { access_log access.log; ${paths.join(' ')}\n${server}\n${bare} }`;
}

test('behind nginx, a watch gets its events, and calls survive a restart', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  let member = await startMember(join(dir, 'm1'), 'm1', ['--create-team', 'Test', '--partitions', '2']);
  t.after(() => member.kill());
  const [port, barePort] = [await freePort(), await freePort()];
  await writeFile(join(dir, 'nginx.conf'), configuration(port, barePort, member.port));
  const nginx = spawn(nginxProgram(), ['-p', dir, '-c', 'nginx.conf', '-e', 'error.log'], { stdio: 'ignore' });
  const exited = once(nginx, 'exit');
  t.after(async () => {
    nginx.kill('SIGKILL');
    await exited;
    await removeDir(dir);
  });
  const bucketAt = async (at: number) => {
    const client = await connect({ url: `http://127.0.0.1:${at}`, token: member.token, retryForMs: PATIENCE_MS });
    t.after(() => client.close());
    return client.bucket('b', { as: 'text' });
  };
  const [bucket, bare] = [await bucketAt(port), await bucketAt(barePort)];
  const large = 'x'.repeat(2_000_000);
  await bucket.put('a/large', large);
  assert.ok((await bucket.get('a/large')) === large);

  const watches = [bucket, bare].map((one) => one.watch({ prefix: 'k', signal: AbortSignal.timeout(2 * PATIENCE_MS) }));
  const allReport = (event: object) =>
    Promise.all(watches.map(async (watch) => assert.deepEqual((await watch.next()).value, event)));
  await allReport({ type: 'ready' });
  await bucket.put('k', 'before');
  await allReport({ type: 'put', key: 'k' });

  await member.kill();
  const resumed = Promise.all([allReport({ type: 'missed' }), bucket.put('during', 'restart')]);
  resumed.catch(() => undefined);
  await soon(async () => {
    const log = await readFile(join(dir, 'access.log'), 'utf8');
    for (const request of [/"PUT [^"]*" 502/, /"GET \/v1\/watch[^"]*" 502/]) assert.match(log, request);
  });
  member = await startMember(member.dataDir, 'm1', ['--http', `127.0.0.1:${member.port}`]);
  await resumed;
  assert.equal(await bare.get('during'), 'restart');
});
