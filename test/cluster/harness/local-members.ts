/**
 * Members in the test's own process, with the real network on loopback, the real store and the real HTTP server. They
 * share loaded and optimized code, and so cost a fraction of a member process.
 */
import { parseStartOptions } from '../../../main/base/device/options.ts';
import type { DeviceKey, Engine, Parts } from '../../../main/base/engine/engine.ts';
import { MemberGroup } from '../../../main/server/member/member-group.ts';
import { realParts } from '../../../main/server/member/parts.ts';
import { offer } from '../../../main/server/member/team-slot.ts';
import { inlineSearch } from '../../members/inline-threads.ts';
import { PASSPHRASE } from './encryption-steps.ts';
import { formTeamWith, loopbackArgs, nameArgs, type ServingMember, servedAt } from './member-harness.ts';

/** The real cost takes half a second for each unlock. */
const SCRYPT_COST = { log2N: 10, r: 8, p: 1 };

inlineSearch();

/** The real parts, except that a passphrase is cheap to check. */
export const localParts: Parts = {
  ...realParts,
  async openKey(...args) {
    const key = await realParts.openKey(...args);
    const { protect } = key;
    return Object.assign<DeviceKey, Partial<DeviceKey>>(key, {
      protect: (by) => protect(by?.by === 'passphrase' ? { ...by, cost: SCRYPT_COST } : by),
    });
  },
};

/**
 * Like `startMember`. The member has the passphrase of `protectKey`. Its `kill` sends no sign-off, so peers see a crash,
 * but it closes the store cleanly.
 * @throws StartError with the exit code that a process would have.
 */
export async function startLocalMember(
  dataDir: string,
  machine: string,
  args: readonly string[] = [],
): Promise<ServingMember> {
  let isKilled = false;
  const parts: Parts = {
    ...localParts,
    async openMembership(init) {
      const membership = await localParts.openMembership(init);
      const { execute } = membership.engine;
      Object.assign<Engine, Partial<Engine>>(membership.engine, {
        execute: (command) => execute(isKilled && command.kind === 'sign-off' ? { kind: 'resume' } : command),
      });
      return membership;
    },
  };
  const options = parseStartOptions(nameArgs(dataDir, machine, loopbackArgs(args)), {});
  const group = new MemberGroup({ options, log: () => undefined, keychain: undefined, parts });
  let stopped: Promise<void> | undefined;
  const stop = (): Promise<void> => (stopped ??= group.stop());
  try {
    const member = await group.start(offer(PASSPHRASE), PASSPHRASE);
    await member.online;
    await group.settled();
    const { memberId, teamId, listen, http } = member.ready;
    const kill = (): Promise<void> => {
      isKilled = true;
      return stop();
    };
    return { ...(await servedAt(http, dataDir)), memberId, teamId, listen, dataDir, stop, kill };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Like `startTeam`. */
export function startLocalTeam(dir: string, count: number): Promise<ServingMember[]> {
  return formTeamWith(startLocalMember, dir, count, ['--create-team', 'Test', '--partitions', '16']);
}
