/**
 * Two Syncthing devices with default settings, except that everything is off that would contact another host. The file
 * watcher and periodic scans are off too: the benchmark requests one scan of the saved file.
 */
import type { ChildProcess } from 'node:child_process';
import { createReadStream, createWriteStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { killProcess } from '../processes.ts';
import { loopbackConfig, makeDevice, rest, serve, untilConnected } from '../syncthing.ts';
import type { Pair } from './pair.ts';

const FINISHED = '/rest/events?events=ItemFinished';
const TRANSFER_S_MAX = 300;

export async function startSyncthingPair(dir: string, program: string): Promise<Pair> {
  const [first, second] = [await makeDevice(join(dir, 's1'), program), await makeDevice(join(dir, 's2'), program)];
  for (const device of [first, second])
    await writeFile(
      join(device.dir, 'config.xml'),
      loopbackConfig(device, [first, second], { hasDefaultTimers: false }),
    );
  const children: [ChildProcess, ChildProcess] = [serve(first, [program]), serve(second, [program])];
  const stop = async (): Promise<void> =>
    void (await Promise.all(children.map((child) => killProcess(child, 'SIGTERM'))));
  await untilConnected(second, [first]).catch(async (error: unknown) => {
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
      await killProcess(children[1]);
      children[1] = serve(second, [program]);
      await untilConnected(second, [first]);
    },
    stop,
  };
}
