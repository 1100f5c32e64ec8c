/** Members that a test stops and starts by name. */
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { otherPlace, removeDir, type RunningMember, startMember, temporaryDir } from './member-harness.ts';

type Start = (name: string, args?: string[]) => Promise<RunningMember>;

/** @returns a function that starts the named member, always in the same folder and at the same address. */
export async function createStarter(t: TestContext): Promise<Start> {
  const dir = await temporaryDir();
  const started: RunningMember[] = [];
  const places: Record<string, readonly string[]> = {};
  t.after(() => Promise.all(started.map((member) => member.kill())).then(() => removeDir(dir)));
  return async (name, args = []) => {
    places[name] ??= await otherPlace();
    const member = await startMember(join(dir, name), name, [...places[name], ...args]);
    started.push(member);
    return member;
  };
}

export const invitedBy = async (member: RunningMember) => [
  '--join',
  (await member.ask('POST', '/v1/invites')).json().invite,
];
export const statusOf = async (member: RunningMember) => (await member.ask('GET', '/v1/status')).json();
