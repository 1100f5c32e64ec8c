/** Preloaded into a member: writes a line to stderr for each `os.networkInterfaces()`, including those of libraries. */
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';

const list = os.networkInterfaces;
os.networkInterfaces = (): ReturnType<typeof list> => {
  process.stderr.write(`adapters listed at ${Date.now()}\n`);
  return list();
};
syncBuiltinESMExports();
