/**
 * Two Syncthing devices with default settings, except that everything is off that would contact another host. The file
 * watcher and periodic scans are off too: the benchmark requests one scan of the saved file.
 */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createReadStream, createWriteStream } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { ask, freePort, until, type Answer } from '../../cluster/harness/member-harness.ts';
import type { Pair } from './pair.ts';

const run = promisify(execFile);
const API_KEY = 'bench';
const FINISHED = '/rest/events?events=ItemFinished';
const TRANSFER_S_MAX = 300;

interface Device {
  readonly id: string;
  readonly port: number;
  readonly dir: string;
}

export async function startSyncthingPair(dir: string, program: string): Promise<Pair> {
  const [first, second] = [await makeDevice(join(dir, 's1'), program), await makeDevice(join(dir, 's2'), program)];
  for (const device of [first, second])
    await writeFile(join(device.dir, 'config.xml'), config(device, [first, second]));
  const children: [ChildProcess, ChildProcess] = [serve(first, program), serve(second, program)];
  const stop = async (): Promise<void> => void (await Promise.all(children.map((child) => end(child, 'SIGTERM'))));
  await untilConnected(second, first).catch(async (error: unknown) => {
    await stop();
    throw error;
  });
  return {
    name: 'Syncthing',
    copiesWritten: 1,
    folders: [first.dir, second.dir],
    pids: () => children.flatMap(({ pid }) => pid ?? []),
    async save(name, source) {
      await pipeline(createReadStream(source), createWriteStream(join(first.dir, 'shared', name), { flush: true }));
      const earlier: { id: number }[] = (await rest(second, 'GET', `${FINISHED}&timeout=0`)).json();
      return async () => {
        await rest(first, 'POST', `/rest/db/scan?folder=bench&sub=${name}`);
        const since = earlier.at(-1)?.id ?? 0;
        const answer = await rest(second, 'GET', `${FINISHED}&since=${since}&timeout=${TRANSFER_S_MAX}`);
        const [event]: { data: { item: string; error: string | null } }[] = answer.json();
        if (event?.data.item !== name || event.data.error !== null)
          throw new Error(`Syncthing did not transfer the file: ${answer.text}`);
      };
    },
    read: (name) => Promise.resolve(createReadStream(join(second.dir, 'shared', name))),
    async crash() {
      await end(children[1], 'SIGKILL');
      children[1] = serve(second, program);
      await untilConnected(second, first);
    },
    stop,
  };
}

async function makeDevice(dir: string, program: string): Promise<Device> {
  await mkdir(join(dir, 'shared/.stfolder'), { recursive: true });
  await run(program, ['generate', `--home=${dir}`, '--no-default-folder', '--skip-port-probing']);
  const { stdout } = await run(program, ['serve', `--home=${dir}`, '--device-id']);
  return { id: stdout.trim(), port: await freePort(), dir };
}

function serve({ dir }: Device, program: string): ChildProcess {
  // STMONITORED omits the supervising process, which would survive or restart a killed device.
  return spawn(program, ['serve', `--home=${dir}`, '--no-browser', '--no-restart', '--no-upgrade'], {
    stdio: 'ignore',
    env: { ...process.env, STMONITORED: 'yes' },
  });
}

async function end(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode === null && child.signalCode === null && child.kill(signal)) await once(child, 'exit');
}

function rest({ dir }: Device, method: string, path: string): Promise<Answer> {
  return ask(join(dir, 'api.sock'), method, path, { headers: { 'x-api-key': API_KEY } });
}

function untilConnected(device: Device, peer: Device): Promise<void> {
  return until('Syncthing is connected', () =>
    rest(device, 'GET', '/rest/system/connections').then(
      (answer) => answer.status === 200 && answer.json().connections[peer.id]?.connected === true,
      () => false,
    ),
  );
}

function config(own: Device, all: readonly Device[]): string {
  return `<configuration version="36">
  <folder id="bench" path="${join(own.dir, 'shared')}" type="sendreceive" rescanIntervalS="0" fsWatcherEnabled="false">
    ${all.map(({ id }) => `<device id="${id}"/>`).join('')}
  </folder>
  ${all.map(({ id, port }) => `<device id="${id}"><address>tcp://127.0.0.1:${port}</address></device>`).join('')}
  <gui enabled="true" tls="false"><address>${join(own.dir, 'api.sock')}</address><apikey>${API_KEY}</apikey></gui>
  <options>
    <listenAddress>tcp://127.0.0.1:${own.port}</listenAddress>
    <globalAnnounceEnabled>false</globalAnnounceEnabled>
    <localAnnounceEnabled>false</localAnnounceEnabled>
    <relaysEnabled>false</relaysEnabled>
    <natEnabled>false</natEnabled>
    <stunKeepaliveStartS>0</stunKeepaliveStartS>
    <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
    <urAccepted>-1</urAccepted>
    <crashReportingEnabled>false</crashReportingEnabled>
    <startBrowser>false</startBrowser>
    <setLowPriority>false</setLowPriority>
    <reconnectionIntervalS>5</reconnectionIntervalS>
  </options>
</configuration>
`;
}
