/** Lets a test stand between a running member and its node. */
import assert from 'node:assert/strict';
import type { Effect, Event } from '../../../p2p/kernel/events.ts';
import type { Node } from '../../../p2p/node/node.ts';

type Step = (event: Event) => readonly Effect[];

/** Passes each event to `around`, which may change it, drop it or change its effects. Each event gets its own step. */
export function intercept(node: Node | undefined, around: (event: Event, step: Step) => readonly Effect[]): void {
  assert.ok(node !== undefined);
  const stepAll = node.stepAll.bind(node);
  node.stepAll = (events, now) => events.flatMap((event) => around(event, (one) => stepAll([one], now)));
}
