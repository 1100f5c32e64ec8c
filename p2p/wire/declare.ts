/**
 * Declares a kind of message: its permanent number, class, fields and, for requests, its cost to the receiver. All code
 * that treats kinds differently consults the declaration.
 */
import type { Lane } from '../ports.ts';
import type { Schema, Struct } from './schema.ts';
import { struct } from './schema.ts';

/**
 * - `request`: counts against the sender's limits until it is answered.
 * - `question`: answered immediately and not counted, since failure detection depends on it.
 * - `reply`: completes the request or question with the same `id`.
 * - `notice`: has no reply.
 */
export type MessageClass = 'request' | 'question' | 'reply' | 'notice';

interface Declaration<C extends MessageClass, T> {
  readonly class: C;
  readonly number: number;
  readonly schema: Schema<T>;
  readonly isGossip: boolean;
}

export interface RequestCost {
  /** Client requests and background work have separate budgets. */
  readonly account: 'people' | 'upkeep';
  /** The reply's lane. Potentially long replies use `bulk`, so that they do not delay foreground ones. */
  readonly lane: Lane;
  /** Approximate memory used until the reply is sent: the payload, or the requested data. */
  readonly bytes: number;
  /** Approximate maximum size of the objects in the reply, or 0. */
  readonly answerBytes: number;
  /** Whether the reply requires scanning many keys. */
  readonly isScan: boolean;
}

/** `objectBytesMax` is the size of a large object. Larger ones can arise when a partitioned team reconnects. */
type CostOf<T> = (request: T, objectBytesMax: number) => RequestCost;

interface RequestDeclaration<T> extends Declaration<'request', T> {
  readonly cost: CostOf<T>;
}

type Fields<F> = { readonly [K in keyof F]: F[K] } & object;

export function request<F extends Fields<F>>(
  number: number,
  fields: F,
  cost: CostOf<Struct<F>>,
): RequestDeclaration<Struct<F>> {
  return { class: 'request', number, schema: struct(fields), isGossip: false, cost };
}

const declare =
  <C extends MessageClass>(of: C) =>
  <F extends Fields<F>>(number: number, fields: F): Declaration<C, Struct<F>> => ({
    class: of,
    number,
    schema: struct(fields),
    isGossip: false,
  });
export const question = declare('question');
export const reply = declare('reply');
export const notice = declare('notice');

/** Marks membership traffic, which passes even if the store is quarantined. */
export function gossip<C extends MessageClass, T>(declaration: Declaration<C, T>): Declaration<C, T> {
  return { ...declaration, isGossip: true };
}

export const foreground = (bytes = 0, answerBytes = 0): RequestCost => ({
  account: 'people',
  lane: 'quorum',
  bytes,
  answerBytes,
  isScan: false,
});
export const background = (): RequestCost => ({
  account: 'upkeep',
  lane: 'bulk',
  bytes: 0,
  answerBytes: 0,
  isScan: false,
});
export const scanCost = (bytes: number, answerBytes = 0): RequestCost => ({
  account: 'upkeep',
  lane: 'bulk',
  bytes,
  answerBytes,
  isScan: true,
});
