/** The clients and systems that `--only` selects. Each system starts with its first client. */
import { join, resolve } from 'node:path';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { findProgram } from '../provide/programs.ts';
import { startCouchdb } from './couchdb.ts';
import { startEtcd } from './etcd.ts';
import { startFloor } from './floor-over-http.ts';
import { MEMBERS, type PeerSystem } from './peer-system.ts';
import { TABLES_FILE } from './results.ts';
import { RINGLEAF_CLIENTS, startRingleaf, type Ringleaf } from './ringleaf.ts';
import type { Contender } from './turns.ts';

export const RINGLEAF_ENTRIES = RINGLEAF_CLIENTS.map((client) => ({
  ...client,
  size: MEMBERS,
  checkout: PROJECT_ROOT,
}));

/** Each client in this checkout, followed by the same client in the `other` checkout, if there is one. */
export function inCheckouts<T extends { readonly name: string; readonly title: string }>(
  clients: readonly T[],
  other: string | undefined,
): (T & { readonly checkout: string })[] {
  return clients.flatMap((client) => {
    const ours = { ...client, checkout: PROJECT_ROOT };
    if (other === undefined) return [ours];
    const [name, title] = [`${client.name}-other`, `${client.title}, other checkout`];
    return [ours, { ...client, name, title, checkout: resolve(other) }];
  });
}

export const COUCHDB = {
  name: 'couchdb',
  title: 'CouchDB',
  start: startCouchdb,
  needs: {
    program: 'couchdb',
    install: 'micromamba create -p DIR -c conda-forge couchdb=3.3.1, and add DIR/bin to PATH',
  },
};

export const ETCD = {
  name: 'etcd',
  title: 'etcd',
  start: startEtcd,
  needs: { program: 'etcd', install: 'apt-get install etcd-server' },
};

export const ENTRIES = [...RINGLEAF_ENTRIES, COUCHDB, ETCD, { name: 'floor', title: 'floor', start: startFloor }];

export type ContenderSpec = (typeof ENTRIES)[number];

/**
 * Leaves out the peers that are not installed, and says how to install them.
 * @throws in the report, which must not publish a comparison without its peer.
 */
export function installed<T extends { readonly title: string; readonly needs?: typeof ETCD.needs }>(
  entries: readonly T[],
): T[] {
  return entries.filter(({ title, needs }) => {
    if (needs === undefined || findProgram(needs.program) !== undefined) return true;
    const advice = `${needs.program} is not installed. To install it: ${needs.install}`;
    if (process.env[TABLES_FILE] !== undefined) throw new Error(advice);
    console.error(`${title} is left out, because ${advice}`);
    return false;
  });
}

/** Starts the entries' systems, and stops them after `measure`. */
export async function withContenders<T>(
  entries: readonly ContenderSpec[],
  measure: (contenders: readonly Contender[]) => Promise<T>,
  contentType?: string,
): Promise<T> {
  await build({ only: ['main', 'client'] });
  const dir = await temporaryDir();
  const teams = new Map<string, Promise<Ringleaf>>();
  const systems: PeerSystem[] = [];
  const track = <System extends PeerSystem>(system: System): System => {
    systems.push(system);
    return system;
  };
  const starting = entries.map(async (entry): Promise<Contender> => {
    const { name } = entry;
    if ('start' in entry) {
      const system = track(await entry.start(dir));
      return { name, system, client: system.client };
    }
    const { size, checkout, isSearched } = entry;
    const id = `${size} ${checkout} ${isSearched}`;
    const team =
      teams.get(id) ?? startRingleaf(join(dir, `team${teams.size}`), checkout, contentType, size).then(track);
    teams.set(id, team);
    return { name, system: await team, client: await entry.open(await team) };
  });
  try {
    return await measure(await Promise.all(starting));
  } finally {
    await Promise.allSettled(starting);
    await Promise.all(systems.map((system) => system.stop()));
    await removeDir(dir);
  }
}
