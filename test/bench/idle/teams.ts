/** Starts the teams of the idle benchmark. `cleanup` stops their processes, also after a failed start. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { startMemberIn, type SeatedMember } from '../../cluster/harness/member-harness.ts';
import type { NamespaceLab } from '../../cluster/harness/namespace-lab.ts';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { killProcess } from '../processes.ts';
import { guiConfig, makeDevice, OFFLINE_OPTIONS, serve, untilConnected, type Device } from '../syncthing.ts';

export interface Site {
  readonly dir: string;
  readonly lab: NamespaceLab;
  readonly names: readonly string[];
  readonly cleanup: (stop: () => Promise<void>) => void;
}

export interface Team {
  readonly pids: readonly number[];
  readonly untilConnected: () => Promise<unknown>;
}

const LAUNCHER = join(import.meta.dirname, '../../../dist/main/cli.js');

export async function startRingleaf({ dir, lab, names, cleanup }: Site): Promise<Team> {
  const members: SeatedMember[] = [];
  for (const name of names) {
    const invited = await members[0]?.ask('POST', '/v1/invites');
    const args = invited === undefined ? ['--create-team', 'Idle'] : ['--join', invited.json().invite];
    const member = await startMemberIn(lab.prefix(name), join(dir, name), name, args, LAUNCHER);
    cleanup(() => member.kill());
    members.push(member);
  }
  return { pids: members.flatMap(({ child }) => child.pid ?? []), untilConnected: () => allSeeAll(members) };
}

export async function startSyncthing({ dir, lab, names, cleanup }: Site, program: string): Promise<Team> {
  const devices = await Promise.all(
    names.map(async (name) => ({ ...(await makeDevice(join(dir, name), program)), name, host: lab.address(name) })),
  );
  const pids: number[] = [];
  for (const [index, device] of devices.entries()) {
    await writeFile(join(device.dir, 'config.xml'), config(device, devices));
    const child = serve(device, [...lab.prefix(device.name), program]);
    cleanup(() => killProcess(child));
    if (child.pid !== undefined) pids.push(child.pid);
    // Devices that dial each other at once may drop both connections.
    await untilConnected(device, devices.slice(0, index));
  }
  return {
    pids,
    untilConnected: () => Promise.all(devices.map((device, index) => untilConnected(device, devices.slice(0, index)))),
  };
}

/** Local discovery and the file watcher are on, as by default. The fixed addresses only shorten the start. */
function config(own: Device, all: readonly (Device & { readonly host: string })[]): string {
  const devices = all.map(
    ({ id, host, port }) =>
      `<device id="${id}"><address>dynamic</address><address>tcp://${host}:${port}</address></device>`,
  );
  return `<configuration version="36">
  <folder id="bench" path="${join(own.dir, 'shared')}" type="sendreceive" rescanIntervalS="3600" fsWatcherEnabled="true" fsWatcherDelayS="10">
    ${all.map(({ id }) => `<device id="${id}"/>`).join('')}
  </folder>
  ${devices.join('')}
  ${guiConfig(own)}
  <options>
    <listenAddress>tcp://0.0.0.0:${own.port}</listenAddress>
    ${OFFLINE_OPTIONS}
  </options>
</configuration>
`;
}
