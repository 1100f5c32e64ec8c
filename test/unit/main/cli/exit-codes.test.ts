import assert from 'node:assert/strict';
import { relative } from 'node:path';
import { test } from 'node:test';
import { commandNamed } from '../../../../main/cli/commands.ts';
import { exitCodeOf } from '../../../../main/cli/exit-codes.ts';
import { invocationOf } from '../../../../main/cli/input/arguments.ts';
import { pipePath } from '../../../../main/base/device/data-dir-name.ts';
import { parseStartOptions } from '../../../../main/base/device/options.ts';

const status = commandNamed('status') ?? assert.fail();

test('refusals exit with 4, missing members 5, bad use 1', () => {
  const codes = [
    'QUARANTINED',
    'STORE_READ_ONLY',
    'OVERLOADED',
    'QUORUM_UNREACHABLE',
    'NOT_YET',
    'NO_TEAM',
    'INVITER_UNREACHABLE',
    'INTERNAL',
    'NOT_FOUND',
    'BAD_REQUEST',
    'a code of later',
    'constructor',
  ];
  assert.deepEqual(codes.map(exitCodeOf), [4, 4, 4, 4, 4, 5, 5, 5, 2, 1, 1, 1]);
});

test('command line and member agree on a data folder', () => {
  const given = '/tmp/ringleaf here/data';
  const { dataDir } = parseStartOptions(['--data-dir', given], {});
  for (const one of [given, `${given}/`, relative('.', given), '/tmp/x/../ringleaf here//data']) {
    assert.equal(invocationOf(status, ['--data-dir', one], {}).dataDir, dataDir, one);
    assert.equal(invocationOf(status, [], { RINGLEAF_DATA_DIR: one }).dataDir, dataDir, one);
  }
});

test('a folder has one Windows pipe, however it is written', () => {
  const pipe = pipePath('C:\\Users\\Ada\\Ringleaf');
  assert.match(pipe, /^\\\\\.\\pipe\\ringleaf-[0-9a-f]{32}$/);
  for (const same of [
    'c:\\users\\ada\\ringleaf',
    'C:/Users/Ada/Ringleaf',
    'C:\\Users\\Ada\\Ringleaf\\',
    'C:\\Users\\Ada\\x\\..\\Ringleaf',
    'C:\\Users\\ÅDA\\..\\Ada\\Ringleaf',
  ])
    assert.equal(pipePath(same), pipe, same);
  assert.notEqual(pipePath('D:\\Users\\Ada\\Ringleaf'), pipe);
});
