/** Unpacks the data folders of a virtual team that a release wrote. Never regenerate such a fixture. */
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { markAsOriginal } from '../original-store.ts';
import { untar } from '../untar.ts';
import { withDiskStores } from './disk-stores.ts';
import { VirtualTeam } from './virtual-team.ts';

/** No device runs yet. The clock continues at the time of the archive's files, which is when the devices stopped. */
export async function unpackTeam(t: TestContext, fixture: string, devices: readonly string[]): Promise<VirtualTeam> {
  const team = new VirtualTeam(t, {}, withDiskStores);
  const stoppedAtMs = await untar(join(import.meta.dirname, `../fixtures/${fixture}.tar.gz`), team.dir);
  for (const name of devices) await markAsOriginal(join(team.dir, name));
  team.clock.jump(stoppedAtMs - team.clock.wallMs());
  return team;
}
