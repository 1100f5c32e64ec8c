/** Flips a bit in one row's value, or deletes the row. The store must be closed. */
import { ClassicLevel } from 'classic-level';
import { stored } from './tested-store.ts';

const BUFFERS = { keyEncoding: 'buffer', valueEncoding: 'buffer' } as const;

export async function spoilRow(dir: string, plain: Buffer): Promise<void> {
  const key = stored(plain);
  const level = new ClassicLevel<Buffer, Buffer>(dir, BUFFERS);
  await level.open();
  const value = await level.get(key);
  if (value === undefined) throw new Error(`there is no row ${key.toString('hex')}`);
  value[value.length - 1] = (value.at(-1) ?? 0) ^ 0x10;
  await level.put(key, value, { ...BUFFERS, sync: true });
  await level.close();
}

export async function loseRow(dir: string, plain: Buffer): Promise<void> {
  const key = stored(plain);
  const level = new ClassicLevel<Buffer, Buffer>(dir, BUFFERS);
  await level.open();
  await level.del(key, { ...BUFFERS, sync: true });
  await level.close();
}
