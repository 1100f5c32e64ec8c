import type { RowColour } from '../../../../main/contract/index.ts';

interface Tint {
  readonly ink: string;
  readonly fill: string;
}

const GREY: Tint = { ink: 'var(--text-muted)', fill: 'var(--surface-hover)' };
const TINTS = new Map<RowColour, Tint>([
  ['red', { ink: 'var(--danger)', fill: 'var(--danger-soft)' }],
  ['amber', { ink: 'var(--warn)', fill: 'var(--warn-soft)' }],
  ['green', { ink: 'var(--ok)', fill: 'var(--ok-soft)' }],
  ['blue', { ink: 'var(--info)', fill: 'var(--info-soft)' }],
]);

/** The CSS colours of a rule. An unknown colour is grey. */
export function tintOf(colour: RowColour): Tint {
  return TINTS.get(colour) ?? GREY;
}
