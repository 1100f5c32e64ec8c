/** Removes the forgotten versions of keys from this device's history and hints, each under its key's lock. */
import { EMPTY_OBJECT } from '../causality/key-object.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Outcome, RowName } from '../kernel/commands.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { StoredHint } from '../ports.ts';
import type { KeyRef } from '../types.ts';
import { decodeStored, visibleSiblings } from './object-summary.ts';
import type { Replica } from './replica.ts';

const KEYS_AT_ONCE = 32;

interface ForgetParts {
  readonly kernel: Kernel;
  readonly team: TeamState;
  readonly fencing: Fencing;
  readonly replica: Replica;
}

export function forgetVersions(
  parts: ForgetParts,
  keys: readonly RowName[],
  respond: (outcome: Outcome) => void,
): void {
  const { team, replica } = parts;
  const [behind, failed]: [RowName[], RowName[]] = [[], []];
  const forget = ({ bucket, key }: RowName, next: () => void): void => {
    const ref = team.keyRef(bucket, key);
    const end = (list?: RowName[]): void => {
      list?.push({ bucket, key });
      next();
    };
    replica.mutate({
      ref,
      onDamage: 'fail',
      change: (object) => (object === EMPTY_OBJECT ? undefined : { object, also: 'history', hintTargets: [] }),
      done: ({ ok }, { object }) => {
        if (!ok) end(failed);
        else if (replica.forgotten.isCurrentIn(ref, visibleSiblings(team, ref, object))) end(behind);
        else if (object === EMPTY_OBJECT) end();
        else renewHints(parts, ref, (isRenewed) => end(isRenewed ? undefined : failed));
      },
    });
  };
  forEachLimit(keys, KEYS_AT_ONCE, forget, () => respond({ kind: 'forgotten', behind, failed }));
}

/** Updates the hints that still have a deleted value, because another member holds the hint of its deletion. */
function renewHints({ kernel, team, fencing, replica }: ForgetParts, ref: KeyRef, done: (ok: boolean) => void): void {
  const { readEpoch } = fencing.epoch;
  const isOutdated = ({ target, object }: StoredHint): boolean => {
    const hinted = decodeStored(object);
    // A reader's own writes wait for an editor's decision (`read-only-members/kept-writes.ts`).
    return target !== team.self && hinted !== undefined && replica.forgotten.isCurrentIn(ref, hinted);
  };
  kernel.query({ kind: 'hints-of', ref }, (answer) => {
    if (answer?.kind !== 'hints') return done(false);
    const outdated = team.isCopyOnly ? [] : answer.hints.filter(isOutdated);
    let isRenewed = true;
    const renew = ({ target, object }: StoredHint, next: () => void): void =>
      replica.readdress(ref, object, { readEpoch, targets: [target] }, ({ ok }) => {
        isRenewed &&= ok;
        next();
      });
    forEachLimit(outdated, 1, renew, () => done(isRenewed));
  });
}
