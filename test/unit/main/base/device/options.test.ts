import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';

test('options have their defaults', () => {
  const options = parseStartOptions([], {});
  assert.deepEqual(
    [
      options.listen,
      options.peers,
      options.mdns,
      options.dht,
      options.http,
      options.weight,
      options.partitions,
      options.open,
    ],
    [['/ip4/0.0.0.0/tcp/0', '/ip6/::/tcp/0'], [], true, true, undefined, undefined, 1024, false],
  );
  assert.match(options.dataDir, /Ringleaf$/);
});

test('host names are normalized as clients send them', () => {
  const { httpHosts } = parseStartOptions([], { RINGLEAF_HTTP_HOST: 'NAS, büro.example:80,[0::1]:9401' });
  assert.deepEqual(httpHosts, ['nas', 'xn--bro-hoa.example:80', '[::1]:9401']);
});

test('the command line wins over the environment', () => {
  const env = {
    RINGLEAF_NAME: 'env',
    RINGLEAF_ZONE: 'z',
    RINGLEAF_NO_MDNS: '1',
    RINGLEAF_NO_DHT: 'false',
    RINGLEAF_PEER: '/ip4/1.2.3.4/tcp/1, /ip4/1.2.3.4/tcp/2',
    RINGLEAF_DATA_DIR: '/x',
    RINGLEAF_HTTP: '[::1]:80',
  };
  const options = parseStartOptions(
    ['--name', 'argv', '--listen', '/ip4/127.0.0.1/tcp/0', '--listen=/ip4/127.0.0.1/tcp/1'],
    env,
  );
  assert.deepEqual(
    [
      options.name,
      options.zone,
      options.mdns,
      options.dht,
      options.peers.length,
      options.listen.length,
      options.dataDir,
      options.http,
    ],
    ['argv', 'z', false, true, 2, 2, resolve('/x'), { host: '::1', port: 80 }],
  );
});

test('invalid options exit with 1 and are named', () => {
  const wrong: [string[], RegExp][] = [
    [['--nope'], /nope/],
    [['word'], /word/],
    [['--partitions', '3'], /--partitions/],
    [['--partitions', '0'], /--partitions/],
    [['--partitions', '131072'], /--partitions/],
    [['--http', '127.0.0.1'], /--http/],
    [['--http', 'evil.example:1'], /--http/],
    [['--http', '127.0.0.1:70000'], /--http/],
    [['--http-host', '*'], /--http-host/],
    [['--http-host', 'http://nas'], /--http-host/],
    [['--http-host', 'nas:70000'], /--http-host/],
    [['--http-host='], /--http-host/],
    [['--tls-key', 'key.pem'], /--tls-cert/],
    [['--tls-cert', 'cert.pem'], /--http/],
    [['--weight', '-1'], /weight/],
    [['--weight', 'x'], /--weight/],
    [['--weight='], /--weight/],
    [['--listen', 'localhost:1'], /--listen/],
    [['--listen', '/ip4/0.0.0.0/24001'], /--listen/],
    [['--listen', '/ip4/0.0.0.0/tcp/99999'], /--listen/],
    [['--name', '\u0007'], /--name/],
    [['--name', 'a', '--name', 'b'], /--name/],
    [['--create-team', 'a', '--join', 'b'], /can't be used together/],
    [['--data-dir'], /data-dir/],
  ];
  for (const [argv, message] of wrong)
    assert.throws(() => parseStartOptions(argv, {}), { exitCode: 1, message }, argv.join(' '));
  assert.throws(() => parseStartOptions([], { RINGLEAF_OPEN: 'perhaps' }), { exitCode: 1 });
});
