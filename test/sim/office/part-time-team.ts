/**
 * A `Lab` whose devices are on in turns, with the office's safety laws. A value is a list of tokens, and each write adds
 * one to those that it has read.
 *
 *     O5  a strict read has every acknowledged strict write, or is marked
 *     O6  no acknowledged write is lost
 *     O7  a member leaves only if enough future owners have each of its writes
 */
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { decoded } from '../checkers/decoded.ts';
import { successorsNeeded } from '../checkers/departures.ts';
import { demand } from '../checkers/violation.ts';
import { Lab } from '../world/lab.ts';
import type { SimMember } from '../world/member.ts';

/** Time to connect, to exchange member records, and to suspect the devices that are off. */
const MORNING_MS = 6_000;

export class PartTimeTeam extends Lab {
  readonly counts = { writes: 0, reads: 0, marked: 0, refused: 0 };
  readonly dead = new Set<string>();
  readonly #acknowledged: { readonly ref: KeyRef; readonly token: string; readonly isStrict: boolean }[] = [];
  #tokens = 0;

  /** The members that have neither left nor died. */
  get remaining(): readonly SimMember[] {
    return [...this.members.values()].filter(({ name, team }) => !this.dead.has(name) && team?.departed === undefined);
  }

  get online(): readonly SimMember[] {
    return this.remaining.filter(({ isRunning }) => isRunning);
  }

  isOnline(name: string): boolean {
    return this.online.some((member) => member.name === name);
  }

  /** Shuts all devices down, and starts these. */
  open(...names: readonly string[]): void {
    for (const member of this.members.values()) member.stop();
    for (const member of this.remaining) if (names.includes(member.name)) this.#start(member);
    this.run(MORNING_MS);
  }

  ref(bucket: string, key: string): KeyRef {
    return keyRef(bucket, key, this.partitions);
  }

  /** Returns whether the write was acknowledged. */
  write(by: string, ref: KeyRef, isStrict = true): boolean {
    const { bucket, key } = ref;
    const outcome = this.ask(by, { kind: 'get', bucket, key, r: 'one' });
    const read = outcome?.kind === 'read' ? outcome : undefined;
    const token = `w${(this.#tokens += 1)}`;
    const value = new TextEncoder().encode([...tokensOf(read?.siblings ?? []), token].join(' '));
    const how = { w: 2, sloppy: !isStrict, ...(read !== undefined && { context: read.context }) };
    this.keys.set(ref.id, ref);
    const isWritten =
      this.ask(by, { kind: 'put', bucket, key, value, contentType: 'text/plain', ...how })?.kind === 'written';
    if (isWritten) this.counts.writes = this.#acknowledged.push({ ref, token, isStrict });
    return isWritten;
  }

  read(by: string, { id, bucket, key }: KeyRef): 'current' | 'marked' | 'refused' {
    const outcome = this.ask(by, { kind: 'get', bucket, key, r: 2, sloppy: false });
    this.counts.reads += 1;
    if (outcome?.kind !== 'read' || outcome.isMaybeStale) {
      const result = outcome?.kind === 'read' ? 'marked' : 'refused';
      this.counts[result] += 1;
      return result;
    }
    const shown = tokensOf(outcome.siblings);
    for (const { ref, token, isStrict } of this.#acknowledged)
      demand(
        ref.id !== id || !isStrict || shown.has(token),
        'O5',
        () => `${by} reads ${key} unmarked without ${token}`,
      );
    return 'current';
  }

  /** The tokens in the member's own copy. */
  held(name: string, { id }: KeyRef): ReadonlySet<string> {
    const row = this.member(name).disk.objects.get(id);
    return tokensOf(row === undefined ? [] : decoded(row.bytes).siblings);
  }

  checkNothingLost(): void {
    for (const { ref, token } of this.#acknowledged) {
      const isKept = this.remaining.some(({ name }) => this.held(name, ref).has(token));
      demand(isKept, 'O6', () => `no device has ${token} of ${ref.key}`);
    }
  }

  #start(member: SimMember): void {
    member.start();
    const { team } = member.node!.core;
    const { departures } = member.node!.membership.members;
    const [close, handedOver] = [departures.close.bind(departures), departures.handedOver.bind(departures)];
    /** The writes at the start of the final round. Those that repair fetches later have other holders. */
    let writes: readonly { readonly ref: KeyRef; readonly token: string }[] = [];
    departures.close = () => {
      writes = this.#acknowledged.filter(({ ref, token }) => this.held(member.name, ref).has(token));
      close();
    };
    departures.handedOver = () => {
      for (const { ref, token } of writes) {
        const { owners, needed } = successorsNeeded(team, ref);
        const { length } = owners.filter((owner) => this.held(owner, ref).has(token));
        demand(length >= needed, 'O7', () => `${member.name} leaves while ${length} of ${needed} have ${token}`);
      }
      handedOver();
    };
  }
}

function tokensOf(siblings: readonly { readonly value?: Uint8Array | undefined }[]): ReadonlySet<string> {
  return new Set(siblings.flatMap(({ value }) => new TextDecoder().decode(value).split(' ')));
}
