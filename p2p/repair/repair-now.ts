/** Runs anti-entropy with every live peer, on a user's request. */
import type { RepairOutcome } from '../kernel/commands.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Scope } from '../ring/scope.ts';
import { classOf, toCopiesSetting } from '../ring/scope.ts';
import type { BucketName, MemberId } from '../types.ts';
import type { AntiEntropy } from './anti-entropy.ts';

const PEERS_AT_ONCE = 4;

export function repairNow(
  team: TeamState,
  exchange: Pick<AntiEntropy, 'round'>,
  bucket: BucketName | undefined,
  respond: (outcome: RepairOutcome) => void,
): void {
  const scopes: readonly Scope[] =
    bucket === undefined ? team.classes() : [{ n: classOf(team.buckets.settings(bucket).n), bucket }];
  const peers = team.alivePeers();
  const compared = new Set<string>();
  const leftOut: MemberId[] = [];
  let [exchanged, differing, repaired] = [0, 0, 0];
  forEachLimit(
    peers,
    PEERS_AT_ONCE,
    (peer, next) => {
      exchange.round(peer, scopes, (result) => {
        if (result.partitions > 0) {
          for (const scope of scopes)
            for (const partition of team.sharedPartitions(team.self, peer, toCopiesSetting(scope)))
              compared.add(`${scope.n} ${partition}`);
        }
        if (result.status !== 'complete') leftOut.push(peer);
        exchanged += result.partitions;
        differing += result.differing;
        repaired += result.repaired;
        next();
      });
    },
    () =>
      respond({
        kind: 'repaired',
        partitions: compared.size,
        exchanged,
        differing,
        repaired,
        ...(leftOut.length > 0 && { leftOut }),
      }),
  );
}
