/** Creates, starts and queries Syncthing devices. */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ask, freePort, until, type Answer } from '../cluster/harness/member-harness.ts';

const run = promisify(execFile);
const API_KEY = 'bench';

/** Turns off everything that would contact the internet, the browser, and the lowered priority. */
export const OFFLINE_OPTIONS = `<globalAnnounceEnabled>false</globalAnnounceEnabled>
    <relaysEnabled>false</relaysEnabled>
    <natEnabled>false</natEnabled>
    <stunKeepaliveStartS>0</stunKeepaliveStartS>
    <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
    <urAccepted>-1</urAccepted>
    <crashReportingEnabled>false</crashReportingEnabled>
    <startBrowser>false</startBrowser>
    <setLowPriority>false</setLowPriority>`;

export interface Device {
  readonly id: string;
  readonly port: number;
  readonly dir: string;
}

export async function makeDevice(dir: string, program: string): Promise<Device> {
  await mkdir(join(dir, 'shared/.stfolder'), { recursive: true });
  await run(program, ['generate', `--home=${dir}`, '--no-default-folder', '--skip-port-probing']);
  const { stdout } = await run(program, ['serve', `--home=${dir}`, '--device-id']);
  return { id: stdout.trim(), port: await freePort(), dir };
}

export function serve({ dir }: Device, [program = '', ...args]: readonly string[]): ChildProcess {
  // STMONITORED omits the supervising process, which would survive or restart a killed device.
  return spawn(program, [...args, 'serve', `--home=${dir}`, '--no-browser', '--no-restart', '--no-upgrade'], {
    stdio: 'ignore',
    env: { ...process.env, STMONITORED: 'yes' },
  });
}

export function rest({ dir }: Device, method: string, path: string): Promise<Answer> {
  return ask(join(dir, 'api.sock'), method, path, { headers: { 'x-api-key': API_KEY } });
}

export function untilConnected(device: Device, peers: readonly Device[]): Promise<void> {
  return until('Syncthing is connected', () =>
    rest(device, 'GET', '/rest/system/connections').then(
      (answer) => answer.status === 200 && peers.every(({ id }) => answer.json().connections[id]?.connected === true),
      () => false,
    ),
  );
}

export function guiConfig(own: Device): string {
  return `<gui enabled="true" tls="false"><address>${join(own.dir, 'api.sock')}</address><apikey>${API_KEY}</apikey></gui>`;
}

/** One shared folder, without discovery. Without default timers, a device scans only on request, and redials sooner. */
export function loopbackConfig(
  own: Device,
  all: readonly Device[],
  { hasDefaultTimers }: { readonly hasDefaultTimers: boolean },
): string {
  return `<configuration version="36">
  <folder id="bench" path="${join(own.dir, 'shared')}" type="sendreceive" rescanIntervalS="${hasDefaultTimers ? 3_600 : 0}" fsWatcherEnabled="${hasDefaultTimers}" fsWatcherDelayS="10">
    ${all.map(({ id }) => `<device id="${id}"/>`).join('')}
  </folder>
  ${all.map(({ id, port }) => `<device id="${id}"><address>tcp://127.0.0.1:${port}</address></device>`).join('')}
  ${guiConfig(own)}
  <options>
    <listenAddress>tcp://127.0.0.1:${own.port}</listenAddress>
    <localAnnounceEnabled>false</localAnnounceEnabled>
    ${OFFLINE_OPTIONS}
    <reconnectionIntervalS>${hasDefaultTimers ? 60 : 5}</reconnectionIntervalS>
  </options>
</configuration>
`;
}
