/** The programs that the desktop app is compared with. */
import assert from 'node:assert/strict';
import type { ChildProcess } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { WINDOW_DEFAULT } from '../../../main/desktop/window-state.ts';
import { until } from '../../cluster/harness/member-harness.ts';
import { killProcess } from '../processes.ts';
import { loopbackConfig, makeDevice, rest, serve, untilConnected, type Device } from '../syncthing.ts';
import { App, type Site } from './app.ts';
import { filesOf, notesOf, type Office } from './office.ts';

/** The spell checker would download a dictionary. */
const EMPTY_WINDOW = `
import { session } from 'electron';
app.setPath('userData', process.env.RINGLEAF_DATA_DIR);
const options = ${JSON.stringify({ ...WINDOW_DEFAULT, webPreferences: { spellcheck: false } })};
void app.whenReady().then(() => {
  session.defaultSession.setSpellCheckerLanguages([]);
  return new BrowserWindow(options).loadURL('data:text/html,<p>Empty');
});
`;

export interface Syncthing {
  readonly version: string;
  /** The measured device. */
  readonly pid: number;
}

export function createEmptyWindow(site: Site): Promise<App> {
  return App.create(site, EMPTY_WINDOW);
}

/** Syncs the notes and files among three devices, and restarts the measured one, as at login. */
export async function startSyncthing({ dir, cleanup }: Site, program: string, office: Office): Promise<Syncthing> {
  const make = (name: string): Promise<Device> => makeDevice(join(dir, name), program);
  const devices = [await make('ana'), await make('ben'), await make('laptop')] as const;
  const [ana, ben, laptop] = devices;
  const start = async (device: Device): Promise<ChildProcess> => {
    await writeFile(join(device.dir, 'config.xml'), loopbackConfig(device, devices, { hasDefaultTimers: true }));
    const child = serve(device, [program]);
    cleanup(() => killProcess(child));
    await untilConnected(device, devices.slice(0, devices.indexOf(device)));
    return child;
  };
  const files = [...notesOf(office), ...filesOf(office)];
  for (const { key, value } of files) await writeFile(join(ana.dir, 'shared', key), value);
  await start(ana);
  await start(ben);
  const filling = await start(laptop);
  const hasAll = async (device: Device): Promise<boolean> =>
    (await rest(device, 'GET', '/rest/db/status?folder=bench')).json().localFiles === files.length;
  for (const device of devices) await until('Syncthing has all files', () => hasAll(device), 1_000);
  await killProcess(filling, 'SIGTERM');
  const { pid = assert.fail('Syncthing did not start.') } = await start(laptop);
  return { pid, version: /[\d.]+/.exec((await rest(laptop, 'GET', '/rest/system/version')).json().version)?.[0] ?? '' };
}
