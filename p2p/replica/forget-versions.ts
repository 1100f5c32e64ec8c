/** Removes the forgotten versions of keys from this device's history, each under its key's lock. */
import { EMPTY_OBJECT } from '../causality/key-object.ts';
import type { Outcome, RowName } from '../kernel/commands.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { TeamState } from '../membership/team-state.ts';
import { visibleSiblings } from './object-summary.ts';
import type { Replica } from './replica.ts';

const KEYS_AT_ONCE = 32;

export function forgetVersions(
  team: TeamState,
  replica: Replica,
  keys: readonly RowName[],
  respond: (outcome: Outcome) => void,
): void {
  const [behind, failed]: [RowName[], RowName[]] = [[], []];
  const forget = ({ bucket, key }: RowName, next: () => void): void => {
    const ref = team.keyRef(bucket, key);
    replica.mutate({
      ref,
      onDamage: 'fail',
      change: (object) => (object === EMPTY_OBJECT ? undefined : { object, also: 'history', hintTargets: [] }),
      done: ({ ok }, { object }) => {
        if (!ok) failed.push({ bucket, key });
        else if (replica.forgotten.isCurrentIn(ref, visibleSiblings(team, ref, object))) behind.push({ bucket, key });
        next();
      },
    });
  };
  forEachLimit(keys, KEYS_AT_ONCE, forget, () => respond({ kind: 'forgotten', behind, failed }));
}
