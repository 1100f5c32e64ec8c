/**
 * Declares calls. Each feature lists its calls in its own `calls.ts`, and `api/calls.ts` collects them. The window, a
 * phone, HTTP and the command line all go through the same declaration.
 */
import type * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { Access, CallName, ErrorCode, Params, Result } from '../../contract/index.ts';
import type { Engine } from './engine.ts';
import type { Grant } from './grant.ts';
import { t } from '../../shared/messages/errors.ts';

export interface Call<Name extends CallName, Host, Schema extends v.GenericSchema> {
  /** The least access that the call needs. The dispatcher checks it before `handle`, and for read-only phones. */
  readonly needs: Access | ((params: v.InferOutput<Schema>) => Access);
  /** Validates and converts the parameters. */
  readonly params: Schema;
  /** Runs before `params`, to reject input with another error than `BAD_REQUEST`. */
  readonly precheck?: (params: unknown) => void;
  /**
   * `phone` is the phone that makes the call, and `grant` the scope of a restricted request. `signal` aborts when the
   * client disconnects; only a call that changes nothing may stop for it.
   */
  readonly handle: (
    host: Host,
    params: v.InferOutput<Schema>,
    phone?: Phone,
    grant?: Grant,
    signal?: AbortSignal,
  ) => Result<Name> | Promise<Result<Name>>;
  readonly http?: JsonRoute<Name>;
  /** Allows the call on phones. A function also removes what a phone must not see from the result. */
  readonly phone?: true | ((result: Result<Name>, phone: Phone) => Result<Name>);
  /**
   * Allows the call with a scoped token. The dispatcher checks the parameter `bucket`. Whatever else could reveal
   * another bucket, either `handle` must leave out or this function must remove.
   */
  readonly scoped?:
    | true
    | ((
        result: Result<Name>,
        grant: Grant,
        engine: Engine,
        params: Params<Name>,
      ) => Result<Name> | Promise<Result<Name>>);
}

/** The reason of a call's `signal`. It is an `ApiError`, so that the call is not logged as a failure of the member. */
export function abandoned(): ApiError {
  return new ApiError('BAD_REQUEST', 'The client has disconnected.');
}

export interface Phone {
  readonly name: string;
  readonly isReadOnly: boolean;
  /** `null` if the computer's user uses the phone. */
  readonly person: string | null;
}

export type Method = 'GET' | 'PUT' | 'POST' | 'PATCH' | 'DELETE';
/** A `quorum` is a number or a word such as `all`. */
export type QueryType = 'text' | 'number' | 'boolean' | 'quorum';

/** An HTTP route that responds with the call's result as JSON. */
export interface JsonRoute<Name extends CallName> {
  readonly method: Method;
  /** Each `:name` segment becomes a parameter. */
  readonly path: `/v1/${string}`;
  /** One line for the OpenAPI document, without a full stop. */
  readonly summary: string;
  /** The errors of this route, apart from those that any route can return, such as `BAD_REQUEST` and `NO_TEAM`. */
  readonly errors?: readonly ErrorCode[];
  /** Parameters in the query string. Without this field, every method but GET reads them from a JSON body. */
  readonly query?: Readonly<Partial<Record<keyof Params<Name>, QueryType>>>;
  /** The header `Idempotency-Key` is the default of the parameter `writeId`. */
  readonly takesWriteId?: true;
  /** Parameters whose default over HTTP differs from the call's. */
  readonly defaults?: Readonly<Partial<Record<keyof Params<Name>, boolean>>>;
  /** The route reads a JSON body although it has `query`. Those parameters may be in either place. */
  readonly hasBody?: true;
  /** Responds with 202 instead of 200 if the work is not complete. */
  readonly accepted?: { readonly when: (result: Result<Name>) => boolean; readonly description: string };
  /** Removes the fields that the contract tags `@internal`. Defaults to the whole result. */
  readonly body?: (result: Result<Name>) => unknown;
}

/**
 * Checks a feature's calls against the contract. `Host` is the part of the member that the handlers use. The second
 * pair of parentheses lets TypeScript infer each handler's parameters from its schema.
 */
export function defineCalls<Host>() {
  return <Schemas extends Readonly<Record<string, v.GenericSchema>>>(calls: {
    readonly [Name in keyof Schemas]: Call<Name & CallName, Host, Schemas[Name]> & {
      readonly params: NoInfer<Checked<Params<Name & CallName>, v.InferInput<Schemas[Name]>>>;
    };
  }): { readonly [Name in keyof Schemas]: Call<Name & CallName, Host, Schemas[Name]> } => calls;
}

/** `unknown` if a schema's input agrees with the contract. Otherwise a type that no schema has, naming the difference. */
type Checked<Contract, Input> = [Missing<Contract, Input>, Missing<Input, Contract>] extends [never, never]
  ? [Contract] extends [DeepReadonly<Input>]
    ? unknown
    : { readonly mustAccept: Contract }
  : { readonly onlyInContract: Missing<Contract, Input>; readonly onlyInSchema: Missing<Input, Contract> };

/** The keys of `Fields`, at any depth, that `Other` lacks. */
type Missing<Fields, Other> = unknown extends Other
  ? never
  : Fields extends readonly (infer Item)[]
    ? Missing<Item, At<Other, number>>
    : Fields extends object
      ? {
          [Key in KeysOf<Fields>]: Key extends KeysOf<Other> ? Missing<At<Fields, Key>, At<Other, Key>> : Key;
        }[KeysOf<Fields>]
      : never;
/** These two cover each member of a union. An index signature, as in `Record<string, never>`, names no key. */
type KeysOf<Fields> = Fields extends object ? (string extends keyof Fields ? never : keyof Fields) : never;
type At<Fields, Key> = Fields extends object ? Fields[Key & keyof Fields] : never;
type DeepReadonly<Value> = Value extends object ? { readonly [Key in keyof Value]: DeepReadonly<Value[Key]> } : Value;

export interface EngineHost {
  /** `undefined` without a team. */
  engine(): Engine | undefined;
}

/** @throws ApiError `NO_TEAM`. */
export function engineOf(host: EngineHost): Engine {
  const engine = host.engine();
  if (engine === undefined) throw noTeam();
  return engine;
}

export function noTeam(): ApiError {
  return new ApiError('NO_TEAM', t.phrase('noTeam'));
}
