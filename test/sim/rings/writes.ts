/** Makes the strict writes of a history, each to a key of its own, and checks the laws about them. */
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { demand } from '../checkers/violation.ts';
import type { PartTimeTeam } from '../office/part-time-team.ts';
import type { SimMember } from '../world/member.ts';

const TIMEOUT_MS = 600;
const LIST_LIMIT = 1_000;

interface Write {
  readonly ref: KeyRef;
  readonly acknowledgedBy: readonly string[];
}

export class Writes {
  readonly #team: PartTimeTeam;
  readonly #bucket: string;
  #writes: Write[] = [];
  #keys = 0;
  #turn = 0;

  constructor(team: PartTimeTeam, bucket: string) {
    this.#team = team;
    this.#bucket = bucket;
  }

  /** Writes one key in each of these partitions. */
  write(partitions: readonly number[]): void {
    const refs = partitions.map((partition) => this.#newKey(partition));
    const how = { value: Uint8Array.of(1), contentType: 'text/plain', sloppy: false, timeoutMs: TIMEOUT_MS };
    const puts = refs.map(({ bucket, key }): Command => ({ kind: 'put', bucket, key, ...how }));
    for (const [index, outcome] of this.#ask(this.#nextMember(), puts).entries()) {
      if (outcome?.kind !== 'written') continue;
      this.#writes.push({ ref: refs[index]!, acknowledgedBy: outcome.copies.map(({ member }) => member) });
      this.#team.counts.writes += 1;
    }
  }

  /** The remaining devices that have each write. */
  holders(): readonly (readonly string[])[] {
    return this.#writes.map((write) => this.#holdersOf(write));
  }

  /** Call when a device has gone without a handover. It may take the writes that no remaining device acknowledged. */
  acceptLoss(): void {
    const remaining = this.#team.remaining.map(({ name }) => name);
    this.#writes = this.#writes.filter(
      (write) => this.#holdersOf(write).length > 0 || write.acknowledgedBy.some((name) => remaining.includes(name)),
    );
  }

  checkKept(): void {
    for (const write of this.#writes)
      demand(this.#holdersOf(write).length > 0, 'kept', () => `no device has ${describe(write)}`);
  }

  /** The list comes first, because the other reads repair. Those skip the keys that every online owner has. */
  checkFound(): void {
    const member = this.#nextMember();
    if (member === undefined) return;
    const listed = this.#unmarkedKeys(member);
    const missed = listed && this.#writes.find(({ ref }) => !listed.includes(ref.key));
    demand(missed === undefined, 'found', () => `${member.name}'s unmarked list lacks ${describe(missed!)}`);
    const reads = this.#writes
      .filter((write) => this.#mayBeMissed(member, write))
      .flatMap((write) => readsOf(write.ref).map((command) => ({ write, command })));
    const outcomes = this.#ask(
      member,
      reads.map(({ command }) => command),
    );
    for (const [index, { write, command }] of reads.entries())
      demand(
        !this.#isUnmarked(outcomes[index]) || hasValue(outcomes[index]),
        'found',
        () => `${member.name}'s unmarked ${command.kind} lacks ${describe(write)}`,
      );
  }

  /** Returns a read that is marked or refused, if there is one. */
  doubtfulRead(partitions: readonly number[]): string | undefined {
    const member = this.#nextMember();
    const reads = [this.#list(), ...partitions.flatMap((partition) => readsOf(this.#newKey(partition)))];
    const outcomes = this.#ask(member, reads);
    const at = outcomes.findIndex((outcome) => !this.#isUnmarked(outcome));
    return at === -1 ? undefined : `${member?.name}'s ${reads[at]?.kind} is ${verdictOf(outcomes[at])}`;
  }

  #mayBeMissed({ team }: SimMember, write: Write): boolean {
    const holders = this.#holdersOf(write);
    const owners = team!.preferenceList(write.ref).primaries.filter((owner) => this.#team.isOnline(owner));
    return owners.length === 0 || owners.some((owner) => !holders.includes(owner));
  }

  #isUnmarked(outcome: Outcome | undefined): boolean {
    const verdict = verdictOf(outcome);
    this.#team.counts.reads += 1;
    if (verdict !== 'unmarked') this.#team.counts[verdict] += 1;
    return verdict === 'unmarked';
  }

  #holdersOf({ ref }: Write): readonly string[] {
    return this.#team.remaining.filter(({ disk }) => disk.objects.has(ref.id)).map(({ name }) => name);
  }

  /** The keys of all pages, or `undefined` if a page is marked or refused. */
  #unmarkedKeys(member: SimMember, after?: string): readonly string[] | undefined {
    const [page] = this.#ask(member, [this.#list(after)]);
    if (!this.#isUnmarked(page) || page?.kind !== 'listed') return undefined;
    const rest = page.next === undefined ? [] : this.#unmarkedKeys(member, page.next);
    return rest && [...page.entries.map(({ key }) => key), ...rest];
  }

  #list(after?: string): Command {
    return { kind: 'list', bucket: this.#bucket, prefix: '', limit: LIST_LIMIT, ...(after !== undefined && { after }) };
  }

  #newKey(partition: number): KeyRef {
    for (let tries = 0; tries < 1_000; tries += 1) {
      const ref = keyRef(this.#bucket, `k${(this.#keys += 1)}`, this.#team.partitions);
      if (ref.partition === partition) return ref;
    }
    throw new Error(`no key falls into partition ${partition}`);
  }

  #nextMember(): SimMember | undefined {
    const { online } = this.#team;
    return online[(this.#turn += 1) % online.length];
  }

  #ask(member: SimMember | undefined, commands: readonly Command[]): readonly (Outcome | undefined)[] {
    const outcomes = new Map<Command, Outcome | undefined>();
    if (member === undefined) return [];
    member.executeAll(commands.map((command) => ({ command, answer: (outcome) => outcomes.set(command, outcome) })));
    this.#team.until('all requests are answered', () => outcomes.size === commands.length);
    return commands.map((command) => outcomes.get(command));
  }
}

function readsOf({ bucket, key }: KeyRef): readonly Command[] {
  return [
    { kind: 'get', bucket, key, sloppy: false, timeoutMs: TIMEOUT_MS },
    { kind: 'history', bucket, key, timeoutMs: TIMEOUT_MS },
    { kind: 'export', bucket, key },
  ];
}

function verdictOf(outcome: Outcome | undefined): 'unmarked' | 'marked' | 'refused' {
  if (outcome?.kind === 'read') return outcome.isMaybeStale ? 'marked' : 'unmarked';
  if (outcome?.kind === 'listed' && (outcome.isMaybeStale === true || outcome.partial.length > 0)) return 'marked';
  if (outcome?.kind !== 'listed' && outcome?.kind !== 'history' && outcome?.kind !== 'exported') return 'refused';
  return outcome.away === undefined && !outcome.unheard?.length ? 'unmarked' : 'marked';
}

function hasValue(outcome: Outcome | undefined): boolean {
  return outcome !== undefined && outcome.kind !== 'written' && 'siblings' in outcome && outcome.siblings.length > 0;
}

function describe({ ref, acknowledgedBy }: Write): string {
  return `${ref.key} of partition ${ref.partition}, which ${acknowledgedBy.join(' and ')} acknowledged`;
}
