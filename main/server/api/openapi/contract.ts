/** The shape of `contract.json`, which `npm run openapi` generates from the types in `main/contract/`. */

/** A JSON Schema, draft 2020-12. */
export type Schema = Readonly<Record<string, unknown>>;

export interface ContractSchemas {
  /** The named types that `bodies` and `calls` refer to. */
  readonly components: Readonly<Record<string, Schema>>;
  /** By their names in `HttpBodies`. */
  readonly bodies: Readonly<Record<string, Schema>>;
  readonly calls: Readonly<Record<string, CallSchemas>>;
}

export interface CallSchemas {
  /** The name of the contract's file that has the call, such as `records`. */
  readonly tag: string;
  /** The call's doc comment. */
  readonly description?: string;
  /** The doc comments of its parameters. */
  readonly params?: Readonly<Record<string, string>>;
  /** Present if the call has an `http` declaration. */
  readonly result?: Schema;
}
