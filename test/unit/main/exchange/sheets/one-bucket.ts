/** A fake engine that keeps one bucket and its columns in memory, and reads, writes and lists like a single member. */
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { KeyOrder } from '../../../../../main/base/engine/key-order.ts';
import {
  COLUMNS_BUCKET,
  DEFAULT_SETTINGS,
  type BucketSettings,
  type Command,
  type IndexEntry,
  type Outcome,
  type ReadOutcome,
} from '../../../../../p2p/index.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/causality/causal-context.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

type Sibling = ReadOutcome['siblings'][number];

export class OneBucket {
  readonly keys = new Map<string, readonly Sibling[]>();
  readonly #earlier = new Map<string, readonly Sibling[]>();
  #schemas: OneBucket | undefined;
  writes = 0;
  settings: BucketSettings = DEFAULT_SETTINGS;
  readonly engine = {
    clock: systemClock,
    teamId: 'team',
    keyOrder: new KeyOrder(),
    execute: (command: Command) => Promise.resolve(this.#holderOf(command).#execute(command)),
    bucketSettings: () => this.settings,
    members: () => [],
    standing: () => ({ status: 'up' }),
  } as unknown as Engine;

  put(key: string, ...texts: readonly string[]): this {
    this.keys.set(
      key,
      texts.map((text, at) => siblingOf(Buffer.from(text), at)),
    );
    return this;
  }

  text(key: string): string | undefined {
    const [first] = this.keys.get(key) ?? [];
    return first?.value === undefined ? undefined : Buffer.from(first.value).toString();
  }

  json(key: string): unknown {
    return JSON.parse(this.text(key) ?? 'null');
  }

  #holderOf(command: Command): OneBucket {
    return 'bucket' in command && command.bucket === COLUMNS_BUCKET ? (this.#schemas ??= new OneBucket()) : this;
  }

  #execute(command: Command): Outcome {
    switch (command.kind) {
      case 'get':
        return {
          kind: 'read',
          context: this.keys.has(command.key) ? 'seen' : '',
          siblings: this.keys.get(command.key) ?? [],
          base: undefined,
          replies: [],
          needed: 1,
          acks: 1,
          isMaybeStale: false,
        };
      case 'put':
        this.writes += 1;
        this.#earlier.set(command.key, [
          ...(this.keys.get(command.key) ?? []),
          ...(this.#earlier.get(command.key) ?? []),
        ]);
        this.keys.set(command.key, [
          ...(command.context === undefined ? (this.keys.get(command.key) ?? []) : []),
          siblingOf(command.value, this.writes),
        ]);
        return { kind: 'written', context: 'seen', copies: [], needed: 1, acks: 1, siblings: 1, hereOnly: false };
      case 'history':
        return {
          kind: 'history',
          context: 'seen',
          siblings: [],
          versions: this.#earlier.get(command.key) ?? [],
          unbroken: 0,
          replies: [],
          silent: [],
          isWhole: true,
        };
      case 'list': {
        const all = [...this.keys.keys()].sort().filter((key) => command.after === undefined || key > command.after);
        const page = all.slice(0, command.limit);
        return {
          kind: 'listed',
          entries: page.map(entryOf),
          next: page.length < all.length ? page.at(-1) : undefined,
          partial: [],
        };
      }
      case 'buckets':
        return { kind: 'buckets', buckets: this.keys.size === 0 ? [] : ['b'], configured: [], partial: [] };
      case 'import-bucket':
        this.settings = command.settings;
        return { kind: 'bucket-imported', isTaken: true };
      default:
        throw new Error(command.kind);
    }
  }
}

export function siblingOf(value: Uint8Array | undefined, writtenAt: number): Sibling {
  return {
    value,
    contentType: 'application/json',
    dot: `a:${writtenAt + 1}`,
    writtenBy: 'ada',
    writtenAt,
    writeId: '',
    past: EMPTY_CONTEXT,
  };
}

export function entryOf(key: string): IndexEntry {
  return {
    key,
    live: 1,
    siblings: 1,
    contentType: 'application/json',
    size: 1,
    writtenBy: 'ada',
    writtenAt: 0,
    hash: new Uint8Array(8),
  };
}
