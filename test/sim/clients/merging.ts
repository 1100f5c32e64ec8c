/** Runs the real auto-merge (`main/data/records/merge-scheduler.ts`) on simulated members, in virtual time. */
import { hasSameValue } from '../../../main/base/formats/values.ts';
import { MergeScheduler, type MergePorts } from '../../../main/data/records/merge-scheduler.ts';
import type { Notice, Outcome, ReadOutcome } from '../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { DEFAULT_SETTINGS } from '../../../p2p/buckets.ts';
import { checkReading } from '../checkers/corruption.ts';
import { checkBase } from '../checkers/merged.ts';
import type { History, WriteRecord } from '../checkers/history.ts';
import type { SimMember } from '../world/member.ts';
import { identityOf } from '../world/network.ts';
import type { Simulator } from '../world/simulator.ts';
import type { Tamper } from '../mutants/tamper.ts';

interface Shown {
  readonly siblings: readonly WriteRecord[];
  readonly rounds: readonly Round[];
}

/** One merge step: the dots of the merged versions and of their base. The result replaces the first version. */
interface Round {
  readonly of: readonly string[];
  readonly base: string;
}

export class Merging {
  readonly #sim: Simulator;
  readonly #history: History;
  readonly #tamper: Tamper;
  readonly #merges = new Map<string, MergeScheduler>();

  constructor(sim: Simulator, history: History, tamper: Tamper) {
    this.#sim = sim;
    this.#tamper = tamper;
    this.#history = history;
  }

  /** Called when a process starts. Cancels the merges that its previous boot had scheduled. */
  started(process: string): void {
    const { buckets } = this.#sim.options;
    if (!buckets.some(({ settings }) => settings.merging === 'auto') || identityOf(process) !== process) return;
    this.#merges.get(process)?.stop();
    this.#merges.set(process, new MergeScheduler(this.#portsOf(this.#sim.member(process))));
  }

  noticed(process: string, notice: Notice): void {
    if (notice.kind === 'conflict') this.#merges.get(process)?.found(notice);
  }

  stop(): void {
    for (const merges of this.#merges.values()) merges.stop();
    this.#merges.clear();
  }

  #portsOf(member: SimMember): MergePorts {
    const { queue, options } = this.#sim;
    /** The result of the last read of each key. */
    const shown = new Map<string, Shown>();
    return {
      self: member.name,
      execute: (asked, done) => {
        if (!member.isRunning) return done(undefined);
        const command = asked.kind === 'put' ? (this.#tamper.merge?.(asked, member.name) ?? asked) : asked;
        const ref = 'key' in command ? keyRef(command.bucket, command.key, options.partitions) : undefined;
        const write =
          ref !== undefined && command.kind === 'put' ? this.#begin(ref, command, shown.get(ref.id)) : undefined;
        member.execute(command, (outcome: Outcome | undefined) => {
          if (ref !== undefined && outcome?.kind === 'read')
            shown.set(ref.id, { siblings: checkReading(this.#history, ref, outcome), rounds: roundsIn(outcome) });
          if (write !== undefined && outcome?.kind === 'written') write.isAcknowledged = true;
          done(outcome);
        });
      },
      // The merge queue survives a simulated crash, so return the default settings, which disable auto-merge, while the
      // member is down.
      bucketSettings: (bucket) =>
        member.node === undefined ? DEFAULT_SETTINGS : this.#team(member).buckets.settings(bucket),
      ownersOf: (bucket, key) => {
        const team = this.#team(member);
        const { primaries } = team.placement.preferenceList(
          team.keyRef(bucket, key).partition,
          team.buckets.settings(bucket).n,
        );
        return primaries.filter((owner) => team.liveness(owner) === 'alive');
      },
      clock: {
        after: (ms, run) => {
          let isOn = true;
          // Timers do not fire while the member is stopped.
          queue.after(ms, () => {
            if (isOn && member.isRunning) run();
          });
          return () => (isOn = false);
        },
        nowMs: () => queue.nowMs,
      },
      failed: (error) => {
        throw error;
      },
    };
  }

  /** Records a merge in the history. Identical merges by several members count as one write. */
  #begin(
    ref: KeyRef,
    { writeId = '', value }: { readonly writeId?: string; readonly value: Uint8Array | undefined },
    { siblings: seen, rounds }: Shown = { siblings: [], rounds: [] },
  ): WriteRecord {
    if (this.#history.knowsAll) this.#check(ref, rounds);
    const write = this.#history.begin(writeId, ref, new TextDecoder().decode(value), this.#history.closure(seen));
    write.attempts += 1;
    return write;
  }

  #check(ref: KeyRef, rounds: readonly Round[]): void {
    const merged = new Map<string, ReadonlySet<string>>();
    for (const { of, base } of rounds) {
      const seen = of.map((dot) => merged.get(dot) ?? this.#history.writeOf(ref, dot).seen);
      checkBase(this.#history, seen, this.#history.writeOf(ref, base));
      merged.set(of[0] ?? '', new Set(seen.flatMap((ids) => [...ids])));
    }
  }

  #team(member: SimMember) {
    const { node } = member;
    if (node === undefined) throw new Error(`${member.name} is not running`);
    return node.core.team;
  }
}

function roundsIn({ siblings, base, isBaseOld, rounds }: ReadOutcome): readonly Round[] {
  if (rounds !== undefined) return rounds.map((round) => ({ of: round.of, base: round.base.dot }));
  // Equal siblings are joined without their old base.
  if (isBaseOld === true && siblings.every((one) => hasSameValue(one, siblings[0]!))) return [];
  return base === undefined ? [] : [{ of: siblings.map(({ dot }) => dot), base: base.dot }];
}
