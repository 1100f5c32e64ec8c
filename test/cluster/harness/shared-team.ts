/** A team of two that the test files of one process share. Each file must write keys of its own. */
import { after, before } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, type RunningMember, startTeam, temporaryDir } from './member-harness.ts';

const members: RunningMember[] = [];
let dir: string | undefined;
let holders = 0;

/**
 * Registers the hooks that start and stop the team. If an earlier file left a member stopped, a new team starts.
 * @returns The members, from the first hook on. A test that restarts a member replaces its element.
 */
export function useSharedTeam(setUp?: () => Promise<void>): RunningMember[] {
  before(async () => {
    await start();
    await setUp?.();
  }, TIMEOUT);
  after(holdSharedTeam());
  return members;
}

/** Keeps a started team running until the returned function is called. */
export function holdSharedTeam(): () => Promise<void> {
  holders += 1;
  return async () => {
    holders -= 1;
    if (holders === 0) await stop();
  };
}

async function start(): Promise<void> {
  if (members.length > 0 && members.every(({ child }) => child.exitCode === null && child.signalCode === null)) return;
  await stop();
  dir = await temporaryDir();
  members.push(...(await startTeam(dir, 2)));
}

async function stop(): Promise<void> {
  await Promise.all(members.splice(0).map((member) => member.kill()));
  if (dir !== undefined) await removeDir(dir);
}
