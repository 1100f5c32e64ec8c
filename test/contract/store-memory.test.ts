import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MemoryDisks } from '../members/memory-store.ts';
import { changeLogContract } from './change-log-contract.ts';

changeLogContract('memory', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-store-'));
  const disks = new MemoryDisks();
  return { store: disks.open(dir), reopen: async () => disks.open(dir), cleanup: () => rm(dir, { recursive: true }) };
});
