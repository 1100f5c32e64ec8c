// @tier ci
/** Runs Electron's own installer against a mock on loopback, which is both the proxy and the mirror. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, relative } from 'node:path';
import { test } from 'node:test';
import { zipSync } from 'fflate';
import { electronPath, findElectron } from '../../../../main/scripts/electron-binary.ts';
import { TIMEOUT } from '../../../patience.ts';
import { folderWith } from '../exchange/imports/folders.ts';

const MODULES = join(import.meta.dirname, '../../../../node_modules');

test(
  'the download uses the proxy, reports its error, and is retried after a failure or an interruption',
  TIMEOUT,
  async (t) => {
    const { env } = process;
    t.after(() => (process.env = env));
    t.mock.method(console, 'error', () => undefined);
    process.env = { ...env, ELECTRON_OVERRIDE_DIST_PATH: undefined };
    const executable = relative('node_modules/electron/dist', electronPath('.'));
    const zip = zipSync({ [executable]: Buffer.from('program') });
    const hash = createHash('sha256').update(zip).digest('hex');
    const root = folderWith(t, {
      'node_modules/electron/install.js': readFileSync(join(MODULES, 'electron/install.js'), 'utf8'),
      'node_modules/electron/package.json': '{"version":"45.0.0"}',
      'node_modules/electron/checksums.json': JSON.stringify({
        [`electron-v45.0.0-${process.platform}-x64.zip`]: hash,
      }),
    });
    for (const scope of ['@electron', '@electron-internal'])
      symlinkSync(join(MODULES, scope), join(root, 'node_modules', scope), 'junction');

    let tunnels = 0;
    let isRefusing = true;
    const mirror = createServer((_request, response) => response.setHeader('connection', 'close').end(zip));
    const proxy = createServer((_request, response) => response.writeHead(404).end());
    proxy.on('connect', (_request, socket) => {
      tunnels += 1;
      socket.on('error', () => socket.destroy());
      if (isRefusing) socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
      else socket.write('HTTP/1.1 200 OK\r\n\r\n', () => mirror.emit('connection', socket));
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    t.after(() => proxy.close());
    const address = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    const find = async (scheme: 'http' | 'https'): Promise<string> => {
      process.env = {
        ELECTRON_MIRROR: `${scheme}://${address}/`,
        [`${scheme.toUpperCase()}_PROXY`]: `http://${address}`,
        electron_config_cache: join(root, 'downloads'),
        npm_config_arch: 'x64',
      };
      const search = await findElectron(root);
      return search.found ? readFileSync(search.path, 'utf8') : search.why;
    };

    assert.match(await find('https'), /Proxy response \(407\)/);
    assert.match(await find('https'), /Proxy response \(407\)/);
    assert.equal(tunnels, 1, 'a recent failure is remembered');

    const hourAgo = new Date(Date.now() - 3_600_000);
    utimesSync(join(root, '.cache/electron-download-failed'), hourAgo, hourAgo);
    await find('https');
    assert.equal(tunnels, 2);

    isRefusing = false;
    assert.equal(await find('http'), 'program', 'other settings are tried at once');

    // The installer writes `path.txt` after it has unpacked everything.
    rmSync(join(root, 'node_modules/electron/path.txt'));
    writeFileSync(electronPath(root), 'prog');
    assert.equal(await find('http'), 'program', 'a partly unpacked Electron is replaced');
  },
);
