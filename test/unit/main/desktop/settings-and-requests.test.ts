import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock, test } from 'node:test';
import { cliArgsOf } from '../../../../main/desktop/cli-mode.ts';
import { MemberLink } from '../../../../main/desktop/member-link.ts';
import { pageRequestOf } from '../../../../main/desktop/page-request.ts';
import {
  namesChange,
  SETTINGS_DEFAULT,
  SettingsFile,
  settingsOf,
  showsNames,
} from '../../../../main/desktop/settings.ts';
import { packageFolderOf } from '../../../../main/scripts/licences.ts';

test('settings persist, and invalid ones fall back to defaults', () => {
  for (const text of ['', '{', 'null', '[]', '{"notifications":"yes"}'])
    assert.deepEqual(settingsOf(text), SETTINGS_DEFAULT);
  assert.deepEqual(settingsOf('{"keyNames":false,"closeToTray":7}'), { ...SETTINGS_DEFAULT, keyNames: false });
  const folder = mkdtempSync(join(tmpdir(), 'ringleaf-settings-'));
  try {
    const file = join(folder, 'desktop.json');
    new SettingsFile(file).change({ closeToTray: true });
    assert.equal(new SettingsFile(file).now.closeToTray, true);
    assert.match(readFileSync(file, 'utf8'), /"closeToTray": true/);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('an encrypted device shows names in notifications only after its user has turned them on there', () => {
  const settings = settingsOf('{"keyNames":true}');
  assert.deepEqual(
    [false, true, undefined].map((isEncrypted) => showsNames(settings, isEncrypted)),
    [true, false, false],
  );
  assert.equal(showsNames({ ...settings, ...namesChange(true, false) }, true), false);
  assert.equal(showsNames({ ...settings, ...namesChange(true, true) }, true), true);
  for (const isEncrypted of [false, true])
    assert.equal(showsNames({ ...settings, ...namesChange(false, true) }, isEncrypted), false);
});

test('only known requests from the page are accepted', () => {
  assert.deepEqual(pageRequestOf({ type: 'state' }), { type: 'state' });
  assert.deepEqual(pageRequestOf({ type: 'change', change: { keyNames: false, startAtLogin: undefined } }), {
    type: 'change',
    change: { keyNames: false },
  });
  assert.deepEqual(pageRequestOf({ type: 'uploads', state: 'running' }), { type: 'uploads', state: 'running' });
  for (const good of [
    { type: 'language', choice: 'de' },
    { type: 'go-menu', entries: [{ label: 'Team', route: '#/team' }] },
  ])
    assert.deepEqual(pageRequestOf(good), good);
  for (const bad of [
    null,
    'state',
    {},
    { type: 'quit' },
    { type: 'language', choice: 'tlh' },
    { type: 'go-menu', entries: [{ label: 'Team', route: 'https://example.org' }] },
    { type: 'change' },
    { type: 'change', change: { path: '/x' } },
    { type: 'change', change: { keyNames: 1 } },
    { type: 'state', path: '/etc' },
  ]) {
    assert.equal(pageRequestOf(bad), null, JSON.stringify(bad));
  }
});

test('only the launcher starts the command line, with all arguments', () => {
  assert.deepEqual(cliArgsOf(['/opt/ringleaf', '--ringleaf-cli', '--', 'put', 'b', '--type', 't']), [
    'put',
    'b',
    '--type',
    't',
  ]);
  assert.deepEqual(cliArgsOf(['electron', '/app', '--ringleaf-cli', '--']), []);
  for (const argv of [
    ['/opt/ringleaf'],
    ['/opt/ringleaf', '--ringleaf-cli'],
    ['/opt/ringleaf', '--', '--ringleaf-cli'],
    ['/opt/ringleaf', 'ringleaf://join/a', '--', 'start'],
  ]) {
    assert.equal(cliArgsOf(argv), null, argv.join(' '));
  }
});

test('every call to the member settles', async () => {
  mock.timers.enable({ apis: ['setTimeout'] });
  try {
    const sent: { id: number }[] = [];
    let receive = (_data: unknown): void => assert.fail('not listening');
    let end = (): void => assert.fail('not listening');
    const events: unknown[] = [];
    const link = new MemberLink(
      {
        onMessage: (handler) => (receive = handler),
        onClose: (handler) => (end = handler),
        send: (frame) => sent.push(frame as { id: number }),
        close: () => undefined,
      },
      (event) => events.push(event),
    );
    const [answered, refused, silent, lost] = ['status', 'status', 'status', 'status'].map(() =>
      link.call('status', {}),
    );
    receive({ id: sent[0]!.id, result: 1 });
    receive({ id: sent[1]!.id, error: { code: 'NO_TEAM' } });
    receive({ event: { type: 'team' } });
    for (const junk of [null, 1, {}, { id: 99, result: 1 }]) receive(junk);
    assert.equal(await answered, 1);
    await assert.rejects(refused!, /refused/);
    assert.deepEqual(events, [{ type: 'team' }]);
    silent!.catch(() => undefined);
    lost!.catch(() => undefined);
    mock.timers.tick(60_000);
    await assert.rejects(silent!, /silent/);
    const pending = link.call('status', {});
    end();
    await assert.rejects(pending, /gone/);
    await assert.rejects(link.call('status', {}), /cannot be asked/);
  } finally {
    mock.timers.reset();
  }
});

test('a bundled module is attributed to its innermost package', () => {
  assert.equal(
    packageFolderOf('/p/node_modules/a/node_modules/@s/b/x/y.js?v=1'),
    '/p/node_modules/a/node_modules/@s/b',
  );
  assert.equal(packageFolderOf('\0/p/node_modules/a/x.js'), '/p/node_modules/a');
  assert.equal(packageFolderOf('/p/main/index.ts'), null);
});
