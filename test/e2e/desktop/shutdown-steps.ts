/** The steps of the shutdown tests, which the packed and the unpacked app share. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { TestContext } from 'node:test';
import type { ElectronApplication } from 'playwright-core';
import { STORE_DIR } from '../../../main/base/device/data-dir.ts';
import { readMarker } from '../../../storage/marker-file.ts';
import {
  ask,
  removeDir,
  type RunningMember,
  socketOf,
  soon,
  startMember,
  temporaryDir,
} from '../../cluster/harness/member-harness.ts';
import { type DesktopOptions, type DesktopUnderTest, launchDesktop, untilShown } from './electron-harness.ts';
import { startFakeLogind } from './fake-logind.ts';

/** A member on Node that stays on, and the folder for everything else of a test. */
export interface Office {
  readonly dir: string;
  readonly server: RunningMember;
}

export async function openOffice(t: TestContext): Promise<Office> {
  const dir = await temporaryDir();
  const server = await startMember(join(dir, 'server'), 'server', ['--create-team', 'Lab']);
  t.after(async () => {
    await server.stop();
    await removeDir(dir);
  });
  return { dir, server };
}

/** The environment of a desktop that has a tray. */
export function withTray(dir: string): Record<string, string> {
  const bin = join(dir, 'bin');
  mkdirSync(bin);
  writeFileSync(join(bin, 'dbus-send'), '#!/bin/sh\necho "boolean true"\n', { mode: 0o755 });
  return { PATH: `${bin}${delimiter}${process.env['PATH'] ?? ''}`, RINGLEAF_MACHINE: 'desk', RINGLEAF_NO_DHT: '1' };
}

/** Kills whatever is left of the app when `check` ends, because these tests never quit it normally. */
export async function withDoomedDesktop(
  options: DesktopOptions,
  check: (desktop: DesktopUnderTest) => Promise<void>,
): Promise<void> {
  const desktop = await launchDesktop(options);
  try {
    await check(desktop);
  } finally {
    await desktop.kill();
  }
}

/** Joins the office's team by `--join INVITE --hidden`, stores a key on both devices, and then opens the window. */
export async function joiningOptions({ dir, server }: Office): Promise<DesktopOptions & { readonly dataDir: string }> {
  const { invite } = (await server.ask('POST', '/v1/invites')).json() as { invite: string };
  assert.match(invite, /^ringleaf:\/\/join\//);
  const dataDir = join(dir, 'desk');
  const beforeWindow = async (app: ElectronApplication): Promise<void> => {
    await soon(async () => {
      for (const socket of [socketOf(dataDir), socketOf(server.dataDir)]) {
        const status = (await ask(socket, 'GET', '/v1/status')).json();
        assert.deepEqual([status.membership?.status, status.counts.alive], ['up', 2]);
      }
      const written = await ask(socketOf(dataDir), 'PUT', '/v1/buckets/notes/keys/evening?w=2', { body: 'Done' });
      assert.equal(written.status, 200, written.text);
    });
    assert.equal(await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().length), 0);
    await app.evaluate(({ app: electron }) => void electron.emit('activate'));
  };
  return { dataDir, env: withTray(dir), args: ['--join', invite, '--hidden'], beforeWindow };
}

/** Checks that the desktop's store was closed, and that the server's backup is complete without the desktop. */
export async function assertSignedOff({ dir, server }: Office, dataDir: string): Promise<void> {
  assert.match(readMarker(join(dataDir, STORE_DIR)) ?? '', / closed$/, 'the store was not closed');
  await soon(async () => assert.equal((await server.ask('GET', '/v1/status')).json().counts.alive, 1));
  const body = JSON.stringify({ dir: join(dir, 'backups') });
  const set = await server.ask('PUT', '/v1/backups', { headers: { 'content-type': 'application/json' }, body });
  assert.equal(set.status, 200, set.text);
  const { last } = (await server.ask('POST', '/v1/backups/run')).json();
  assert.deepEqual([last.complete, last.signedOff?.length], [true, 1], JSON.stringify(last));
}

export async function checkJoinAndShutdown(t: TestContext, app: Pick<DesktopOptions, 'executablePath'>): Promise<void> {
  const office = await openOffice(t);
  const logind = await startFakeLogind(t, office.dir);
  const options = await joiningOptions(office);
  const env = { ...options.env, DBUS_SYSTEM_BUS_ADDRESS: logind.address };
  await withDoomedDesktop({ ...options, ...app, env }, async ({ page }) => {
    await page.getByTestId('team-switcher').waitFor();
    await untilShown(() => logind.events.includes('inhibit shutdown delay'));
    logind.announceShutdown();
    // The system kills the app as soon as the lock is released.
    await untilShown(() => logind.events.includes('release shutdown'));
  });
  assert.deepEqual(
    logind.events.filter((event) => event.includes('shutdown')),
    ['inhibit shutdown delay', 'release shutdown'],
  );
  await assertSignedOff(office, options.dataDir);
}
