/** Hooks with which a test breaks the system on purpose, to verify that the checkers notice. */
import type { Command } from '../../../p2p/kernel/commands.ts';
import type { Effect, Event, Now } from '../../../p2p/kernel/events.ts';
import type { Node } from '../../../p2p/node/node.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import type { DiskFlaws } from '../disk/disk-flaws.ts';

export type PutCommand = Extract<Command, { readonly kind: 'put' }>;

export interface Tamper {
  readonly disk?: DiskFlaws;
  /** Alters a received message. A `batch` is not passed, but each message in it is. */
  readonly message?: (message: Message) => Message | undefined;
  readonly effects?: (effects: readonly Effect[]) => readonly Effect[];
  readonly event?: (event: Event) => Event | undefined;
  readonly now?: (now: Now) => Now;
  /** Alters the write of an auto-merge. */
  readonly merge?: (put: PutCommand, member: string) => PutCommand;
  /** Called with each node before its first step, so that a test can replace parts of it. */
  readonly node?: (node: Node) => void;
}
