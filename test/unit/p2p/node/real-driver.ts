/** Ada's driver on a real store and clock, without a network. */
import { engineClock, systemRandom } from '../../../../main/base/engine/system-ports.ts';
import { DEFAULT_CONFIG, type NodeConfig } from '../../../../p2p/config.ts';
import type { TraceEvent } from '../../../../p2p/kernel/trace.ts';
import { admitMember, signRecord } from '../../../../p2p/membership/admission.ts';
import { foundTeam } from '../../../../p2p/membership/team.ts';
import { Driver } from '../../../../p2p/node/driver.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import type { Store } from '../../../../p2p/ports.ts';
import { systemClock } from '../../../../main/base/runtime/clock.ts';

export const PARTITIONS = 32;

export async function startDriver(store: Store, others: readonly string[], config: Partial<NodeConfig> = {}) {
  const traced: TraceEvent[] = [];
  const team = foundTeam({ name: 'x', partitions: PARTITIONS, founder: 'ada', nonce: new Uint8Array(16) });
  const record = (member: string) =>
    signRecord(
      {
        member,
        incarnation: 1,
        status: 'up',
        name: member,
        machine: member,
        zone: undefined,
        weight: 1,
        addresses: [],
        admission: admitMember(team, fakeSigner('ada'), member, 0),
      },
      fakeSigner(member),
    );
  const clock = engineClock(systemClock);
  const driver = await Driver.start({
    team,
    store,
    clock,
    random: systemRandom(),
    signer: fakeSigner('ada'),
    config: { ...DEFAULT_CONFIG, ...config },
    trace: (event) => traced.push(event),
    setAside: () => undefined,
    profile: {
      name: 'ada',
      machine: 'ada',
      zone: undefined,
      weight: 1,
      admission: admitMember(team, fakeSigner('ada'), 'ada', 0),
      firstStatus: 'up',
      introduced: ['ada', ...others].map(record),
    },
  });
  return { driver, clock, traced };
}
