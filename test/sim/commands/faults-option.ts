/** Command-line options that add faults: `--fault wipe=4000 --fault clone=8000 --no-joins --devices --folders --access`. */
import { FAULT_KINDS, type FaultKind } from '../plans/fault-kinds.ts';
import type { DrawMore } from '../plans/swarm.ts';

export const MORE_OPTIONS = {
  fault: { type: 'string', multiple: true, default: [] as string[] },
  'no-joins': { type: 'boolean', default: false },
  'no-settings': { type: 'boolean', default: false },
  packing: { type: 'boolean', default: false },
  'no-batches': { type: 'boolean', default: false },
  'no-slow-links': { type: 'boolean', default: false },
  devices: { type: 'boolean', default: false },
  defaults: { type: 'boolean', default: false },
  deaths: { type: 'boolean', default: false },
  folders: { type: 'boolean', default: false },
  access: { type: 'boolean', default: false },
  large: { type: 'boolean', default: false },
} as const;

export interface MoreValues {
  readonly fault: readonly string[];
  readonly 'no-joins': boolean;
  readonly 'no-settings': boolean;
  readonly packing: boolean;
  readonly 'no-batches': boolean;
  readonly 'no-slow-links': boolean;
  readonly devices: boolean;
  readonly defaults: boolean;
  readonly deaths: boolean;
  readonly folders: boolean;
  readonly access: boolean;
  readonly large: boolean;
}

/** @throws Error for an unknown fault kind. */
export function moreOf(values: MoreValues): DrawMore {
  const faults: Partial<Record<FaultKind, number>> = {};
  for (const text of values.fault) {
    const [kind = '', everyMs = '4000'] = text.split('=');
    if (!FAULT_KINDS.includes(kind as FaultKind))
      throw new Error(`no such fault: ${kind}; there are ${FAULT_KINDS.join(', ')}`);
    faults[kind as FaultKind] = Number(everyMs);
  }
  return {
    faults,
    joins: !values['no-joins'],
    settings: !values['no-settings'],
    ...(values.packing && { packing: true }),
    ...(values['no-batches'] && { batches: false }),
    ...(values['no-slow-links'] && { slowLinks: false }),
    ...(values.devices && { devices: true }),
    ...(values.defaults && { defaults: true }),
    ...(values.deaths && { deaths: true }),
    ...(values.folders && { folders: true }),
    ...(values.access && { access: true }),
    ...(values.large && { large: true }),
  };
}
