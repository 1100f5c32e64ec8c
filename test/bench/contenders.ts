/** The clients and systems that `--only` selects. Each system starts with its first client. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { provideRelease } from '../provide/release.ts';
import { startEtcd } from './etcd.ts';
import { startFloor } from './floor-over-http.ts';
import { MEMBERS, type PeerSystem } from './peer-system.ts';
import { RINGLEAF_CLIENTS, startRingleaf, type Ringleaf } from './ringleaf.ts';
import type { Contender } from './turns.ts';

export const RELEASE = { name: '0.6', commit: 'fcc70895' };

/** This checkout has buckets with and without search. The release cannot switch search off. */
export const RINGLEAF_ENTRIES = [
  ...RINGLEAF_CLIENTS.map((client) => ({ ...client, isRelease: false, size: MEMBERS })),
  ...RINGLEAF_CLIENTS.filter(({ hasSearch }) => hasSearch).map((client) => ({
    ...client,
    name: `${client.name}-release`,
    title: `${client.title} of ${RELEASE.name}`,
    isRelease: true,
    size: MEMBERS,
  })),
];

export const ENTRIES = [
  ...RINGLEAF_ENTRIES,
  { name: 'etcd', title: 'etcd', start: startEtcd },
  { name: 'floor', title: 'floor', start: startFloor },
];

export type Entry = (typeof ENTRIES)[number];

/** Starts the entries' systems, and stops them after `measure`. */
export async function withContenders(
  entries: readonly Entry[],
  measure: (contenders: readonly Contender[]) => Promise<void>,
  contentType?: string,
): Promise<void> {
  const dir = await temporaryDir();
  const teams = new Map<string, Promise<Ringleaf>>();
  const systems: PeerSystem[] = [];
  const track = <T extends PeerSystem>(system: T): T => {
    systems.push(system);
    return system;
  };
  const starting = entries.map(async (entry): Promise<Contender> => {
    const { name } = entry;
    if ('start' in entry) {
      const system = track(await entry.start(dir));
      return { name, system, client: system.client };
    }
    const { isRelease, size } = entry;
    const id = `${isRelease ? 'release' : 'team'}${size}`;
    const start = async () => startRingleaf(join(dir, id), await buildCheckout(isRelease), contentType, size);
    const team = teams.get(id) ?? start().then(track);
    teams.set(id, team);
    return { name, system: await team, client: await entry.open(await team) };
  });
  try {
    await measure(await Promise.all(starting));
  } finally {
    await Promise.allSettled(starting);
    await Promise.all(systems.map((system) => system.stop()));
    await removeDir(dir);
  }
}

/** The release is built by its own script, with this checkout's packages. @returns the checkout's folder. */
async function buildCheckout(isRelease: boolean): Promise<string> {
  const root = isRelease ? await provideRelease(RELEASE.commit) : PROJECT_ROOT;
  const script = (await import(pathToFileURL(join(root, 'main/scripts/build.ts')).href)) as { build: typeof build };
  await script.build({ only: ['main', 'client'] });
  return root;
}
