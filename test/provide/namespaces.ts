import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { provideProgram } from './apt.ts';

const run = promisify(execFile);

/** @throws if this process cannot create the network namespaces that the network tests use. */
export async function provideNamespaces(): Promise<void> {
  const ip = await provideProgram(['ip']);
  await provideProgram(['nft']);
  const probe = `rl-probe-${process.pid}`;
  try {
    await run(ip, ['netns', 'add', probe]);
    await run(ip, ['netns', 'del', probe]);
  } catch (error) {
    throw new Error('network namespaces are needed by test/cluster: run as root (ip netns add is refused)', {
      cause: error,
    });
  }
}
