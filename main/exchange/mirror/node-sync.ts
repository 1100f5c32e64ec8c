/** Connects a `Sync` to the real disk, its watcher and the member's services. */
import { randomBytes } from 'node:crypto';
import type { Scope } from '../../base/runtime/scope.ts';
import { nodeDisk } from './node-disk.ts';
import type { MirrorSettings } from './settings.ts';
import { Sync } from './sync.ts';
import { createMirrorTeam, type MirrorServices } from './team.ts';
import type { Watcher } from './watcher.ts';

/** Collects the events of one save, and the notices of one move. */
export const DELAY_MS = 200;
export const UNWATCHED_SCAN_MS = 30_000;

export function createSync(
  { clock, signal }: Pick<Scope, 'clock' | 'signal'>,
  services: MirrorServices,
  settings: MirrorSettings,
  watcher: Watcher,
): Sync {
  const disk = nodeDisk(settings.dir, clock, signal);
  const { store, migrateLedger } = services;
  const ports = { disk, team: createMirrorTeam(services, signal), store, migrateLedger, signal, newId, clock };
  return new Sync(ports, settings, (folder, id) => watcher.add(folder, id));
}

export function newId(): string {
  return randomBytes(8).toString('hex');
}
