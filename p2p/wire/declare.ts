/**
 * How a kind of message is declared: its number for ever, what it is for, its fields, and what a request
 * costs the peer that gets it. Everything else that treats kinds differently asks the declaration.
 */
import type { Lane } from '../ports.ts';
import type { Schema, Struct } from './schema.ts';
import { struct } from './schema.ts';

/**
 * `request`: counted at the peer until it is answered. `question`: answered at once and not counted, because
 * it tells who lives. `notice`: needs no answer. `gossip`: news of members; a store that may not take part
 * still sends and hears it.
 */
export type MessageClass = 'request' | 'question' | 'reply' | 'notice' | 'gossip';

interface Declaration<C extends MessageClass, T> {
  readonly class: C;
  readonly number: number;
  readonly schema: Schema<T>;
}

export interface RequestCost {
  /** Requests of people, and repair with hints, transfers and tombstone collection, do not take each other's room. */
  readonly account: 'people' | 'upkeep';
  /** Lane of the answer. One that may be long takes `bulk`, which leaves room for those that people wait for. */
  readonly lane: Lane;
  /** Memory that it takes until it is answered, roughly: what came with it, or what it asks for. */
  readonly bytes: number;
  /** Objects that its answer may hold, roughly; 0 if it holds none. */
  readonly answerBytes: number;
  /** The answer costs a look through many keys. */
  readonly isScan: boolean;
}

/** `objectBytesMax`: what a large object takes. Larger ones come about where parts of a team meet. */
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
  return { class: 'request', number, schema: struct(fields), cost };
}

const declare =
  <C extends MessageClass>(of: C) =>
  <F extends Fields<F>>(number: number, fields: F): Declaration<C, Struct<F>> => ({
    class: of,
    number,
    schema: struct(fields),
  });
export const question = declare('question');
export const reply = declare('reply');
export const notice = declare('notice');
export const gossip = declare('gossip');

export const people = (bytes = 0, answerBytes = 0): RequestCost => ({
  account: 'people',
  lane: 'quorum',
  bytes,
  answerBytes,
  isScan: false,
});
export const upkeep = (): RequestCost => ({ account: 'upkeep', lane: 'bulk', bytes: 0, answerBytes: 0, isScan: false });
export const scan = (bytes: number, answerBytes = 0): RequestCost => ({
  account: 'upkeep',
  lane: 'bulk',
  bytes,
  answerBytes,
  isScan: true,
});
