/** Emulates older releases, which neither send nor understand the later message kinds. */
import type { Node } from '../../../p2p/node/node.ts';
import { isPacking } from '../../../p2p/packing/packed-messages.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { demand } from '../checkers/violation.ts';

export interface OlderRelease {
  readonly name: string;
  /** True if the member runs the older release at this start. Starts count from 1. */
  readonly isOlderAt: (start: number) => boolean;
  /** True if a clone may have answered for this member. */
  readonly mayBeMistaken: () => boolean;
}

const UNKNOWN_KINDS = [
  'batch',
  'accepts-batches',
  'read-group',
  'accepts-read-group',
  'replicate-group',
  'accepts-replicate-group',
  'list-some',
  'accepts-list-some',
];

/** Emulates a release that predates batches. */
export function olderTamper(tamper: Tamper, { name, isOlderAt, mayBeMistaken }: OlderRelease): Tamper {
  let starts = 0;
  return {
    ...tamper,
    node: (node) => {
      starts += 1;
      tamper.node?.(node);
      if (!isOlderAt(starts)) return;
      node.core.batchPeers.accepts = () => false;
      node.core.groupPeers.accepts = () => false;
      node.core.putGroupPeers.accepts = () => false;
      node.core.listPeers.accepts = () => false;
      node.core.kernel.sendPacked = () => false;
      disableRounds(node);
    },
    event: (event) => {
      if (event.kind === 'message' && isOlderAt(starts)) {
        const { from, message } = event;
        demand(
          !['batch', 'packed', 'read-group', 'replicate-group', 'list-some'].includes(message.kind) || mayBeMistaken(),
          'I7',
          () => `${from} sends a ${message.kind} to ${name}, whose release drops it`,
        );
        if (UNKNOWN_KINDS.includes(message.kind) || isPacking(message)) return undefined;
      }
      return tamper.event === undefined ? event : tamper.event(event);
    },
  };
}

/** Emulates release 0.4, which sends batches but coordinates each get and put separately, and has no rounds. */
export function asRelease04(tamper: Tamper): Tamper {
  return {
    ...tamper,
    node: (node) => {
      tamper.node?.(node);
      disableRounds(node);
      const { gets, getGroups } = node.requests;
      getGroups.add = (request) => gets.coordinate(request);
    },
    message: (message) => {
      if (/^(accepts-groups|accepts-read-group|read-hashes|read-group|(accepts-)?replicate-group)/.test(message.kind))
        return undefined;
      return tamper.message === undefined ? message : tamper.message(message);
    },
  };
}

/** Releases up to 0.6 coordinate and commit writes one by one. The members share their config, so it is copied. */
function disableRounds({ core: { kernel }, requests: { puts, putGroups } }: Node): void {
  putGroups.add = (request) => puts.coordinate(request);
  Object.assign(kernel, { config: { ...kernel.config, roundWritesMax: 1 } });
}
