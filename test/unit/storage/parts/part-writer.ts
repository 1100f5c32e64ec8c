/** Keeps a store open until it is killed. With `write`, it rewrites eight parts and prints each acknowledged write. */
import { writeSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { openStore } from '../../../contract/tested-store.ts';
import { partBytes, putPart } from './part-samples.ts';

const [dir = '', mode] = process.argv.slice(2);
const store = await openStore({ dir, maintenanceDelayMs: 0 });
async function write(number: number): Promise<void> {
  for (let round = 0; round < 1_000; round += 1) {
    await store.commit([putPart(number, partBytes(`${number} ${round}`))]);
    writeSync(1, `${number} ${round}\n`);
  }
}
await (mode === 'write' ? Promise.all(Array.from({ length: 8 }, (_, number) => write(number))) : setTimeout(300_000));
