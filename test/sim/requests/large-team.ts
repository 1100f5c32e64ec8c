/** A team in which each member owns only some keys, and the means to watch what its batches cost. */
import assert from 'node:assert/strict';
import type { KeyCommand, Outcome } from '../../../p2p/kernel/commands.ts';
import type { Node } from '../../../p2p/node/node.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { ALL_NAMES } from '../plans/options.ts';
import { Lab, type LabOptions } from '../world/lab.ts';

export type Put = Extract<KeyCommand, { readonly kind: 'put' }>;
export type Get = Extract<KeyCommand, { readonly kind: 'get' }>;

export interface Sent {
  readonly from: string;
  readonly to: string;
  readonly message: Message;
}

const NOTES = 'notes';
const CANDIDATES_PER_KEY = 100;

/** The value is the key, unless `how` replaces it. */
export function puts(keys: readonly string[], how: Partial<Put> = {}): readonly Put[] {
  const shared = { kind: 'put', bucket: NOTES, contentType: 'text/plain' } as const;
  return keys.map((key) => ({ ...shared, key, value: new TextEncoder().encode(key), ...how }));
}

export function gets(keys: readonly string[], how: Partial<Get> = {}): readonly Get[] {
  return keys.map((key) => ({ kind: 'get', bucket: NOTES, key, ...how }));
}

/** The siblings of a read, or the kind of any other outcome. */
export function shown(outcome: Outcome): string {
  if (outcome.kind !== 'read') return outcome.kind;
  return outcome.siblings.map(({ value }) => new TextDecoder().decode(value)).join();
}

/** The keys in the messages of these kinds, sorted and without repeats. */
export function keysIn(sent: readonly Sent[], ...kinds: readonly Message['kind'][]): readonly string[] {
  const keys = sent.flatMap(({ message }) => (kinds.includes(message.kind) ? keysOf(message) : []));
  return [...new Set(keys)].toSorted();
}

export function keysOf(message: Message): readonly string[] {
  if (message.kind === 'replicate-group') return message.copies.map(({ key }) => key);
  if (message.kind === 'read-group') return message.keys.map(({ key }) => key);
  return 'key' in message && typeof message.key === 'string' ? [message.key] : [];
}

/** Anti-entropy is off, and each member knows what its peers accept. */
export class LargeTeam extends Lab {
  #keyCount = 0;

  constructor(size: number, options: Partial<LabOptions> = {}) {
    super({ up: ALL_NAMES.slice(0, size), partitions: 64, config: { exchangeIntervalMs: 3_600_000 }, ...options });
    for (const name of this.members.keys()) {
      // A member's first write waits for a lease of dots, and joins no group.
      this.write(name, puts(this.newKeys(1, (owners) => owners.includes(name))));
    }
  }

  node(name: string): Node {
    return this.member(name).node ?? assert.fail(`${name} is not running`);
  }

  ref(key: string): KeyRef {
    return keyRef(NOTES, key, this.partitions);
  }

  owners(key: string): readonly string[] {
    return this.primaries(this.ref(key));
  }

  /** Unused keys whose owners satisfy `suits`, sorted. */
  newKeys(count: number, suits: (owners: readonly string[]) => boolean = () => true): readonly string[] {
    const keys: string[] = [];
    for (let tried = 0; keys.length < count; tried += 1) {
      assert.ok(tried < count * CANDIDATES_PER_KEY, 'too few keys have such owners');
      const key = `k${(this.#keyCount += 1)}`;
      if (suits(this.owners(key))) keys.push(key);
    }
    return keys.toSorted();
  }

  /** Unused keys that ada forwards to ben, who follows her in the order of ids. */
  forwardedKeys(count: number): readonly string[] {
    return this.newKeys(count, (owners) => owners.includes('ben') && !owners.includes('ada'));
  }

  batch(by: string, commands: readonly KeyCommand[]): readonly Outcome[] {
    return this.batches([[by, commands]]);
  }

  /** Sends the batches at one instant, and returns all their outcomes in order. */
  batches(all: readonly (readonly [by: string, commands: readonly KeyCommand[]])[]): readonly Outcome[] {
    const answers = new Map<number, Outcome | undefined>();
    all.forEach(([by, commands], index) =>
      this.member(by).execute({ kind: 'batch', commands }, (outcome) => void answers.set(index, outcome)),
    );
    this.until('the batches are answered', () => answers.size === all.length);
    return all.flatMap((_, index) => {
      const answer = answers.get(index);
      return answer?.kind === 'batch' ? answer.outcomes : assert.fail(`a batch was answered with ${answer?.kind}`);
    });
  }

  /** Sends a batch in which every put must succeed. */
  write(by: string, commands: readonly Put[]): readonly Outcome[] {
    const outcomes = this.batch(by, commands);
    assert.deepEqual([...new Set(outcomes.map(shown))], ['written']);
    return outcomes;
  }

  untilStored(keys: readonly string[]): void {
    const isStored = (key: string): boolean => this.holders(this.ref(key)).length >= this.owners(key).length;
    this.until('every owner has its keys', () => keys.every(isStored));
  }

  /** Records the messages that arrive from now on. Those of a `batch` count singly. */
  record(): readonly Sent[] {
    const sent: Sent[] = [];
    this.onMessage = (from, to, message) => void sent.push({ from, to, message });
    return sent;
  }
}
