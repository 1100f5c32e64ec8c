/** Converts objects to backup form, with contexts as tokens sealed by their team. */
import { type CausalContext, difference, only, unionOf } from '../causality/causal-context.ts';
import { contextToken, type Seal, sealOf } from '../causality/context-token.ts';
import { dotName } from '../causality/dot.ts';
import { withoutReplaced } from '../causality/replaced-writes.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { ExportOutcome } from '../kernel/commands.ts';
import type { Dot, KeyRef, Team, WritesOfActor } from '../types.ts';
import { decodeStored } from './object-summary.ts';

/**
 * Returns a converter for objects read from a store whose member is not running. It yields `undefined` for undecodable
 * bytes.
 * @param writes Include only the siblings created by these writes.
 * @param isInverted Include only the other siblings.
 */
export function storedBackups(
  team: Pick<Team, 'nonce'>,
  writes?: readonly WritesOfActor[],
  isInverted = false,
): (ref: KeyRef, bytes: Uint8Array) => ExportOutcome | undefined {
  const seal = sealOf(team);
  const after = writes && new Map(writes.map((one) => [one.actor, one.after]));
  const isListed = ({ actor, counter }: Dot): boolean => counter > (after?.get(actor) ?? Infinity);
  return (ref, bytes) => {
    const object = decodeStored(bytes);
    return (
      object &&
      toExportOutcome(ref, after === undefined ? object : partOf(object, (dot) => isListed(dot) !== isInverted), seal)
    );
  };
}

/**
 * Keeps only the siblings that `isPart` selects. The others are also removed from the context, or an import would treat
 * them as replaced.
 */
function partOf({ context, siblings }: KeyObject, isPart: (dot: Dot) => boolean): KeyObject {
  const others = siblings.filter(({ dot }) => !isPart(dot));
  return {
    context: difference(context, unionOf(others.map(({ dot }) => only(dot)))),
    siblings: siblings.filter(({ dot }) => isPart(dot)),
  };
}

/** Omits retries of replaced writes. A backup lacks the tags that hide them, so an import would revive them. */
export function toExportOutcome(ref: KeyRef, { context, siblings }: KeyObject, seal: Seal): ExportOutcome {
  const kept = siblings.length > 1 ? withoutReplaced(siblings) : siblings;
  return {
    kind: 'exported',
    context: backupToken(ref, context, seal),
    siblings: kept.map(({ dot, value, contentType, writtenBy, writtenAt, writeId, seen, stamp }) => {
      const known = {
        dot: dotName(dot),
        value,
        contentType,
        writtenBy,
        writtenAt,
        writeId,
        seen: backupToken(ref, seen, seal),
      };
      return stamp === undefined ? known : { ...known, stamp };
    }),
  };
}

/** An empty context gives an empty token. */
export function backupToken(ref: KeyRef, context: CausalContext, seal: Seal): string {
  return context.upper.size === 0 ? '' : contextToken(ref, context, seal);
}
