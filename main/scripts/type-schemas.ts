/**
 * Converts TypeScript types to JSON Schemas. It works on the types that the compiler has resolved, so `Pick`, `Omit`,
 * `extends` and intersections arrive as plain objects.
 */
import ts from 'typescript';
import type { Schema } from '../server/api/openapi/contract.ts';

const { TypeFlags, SymbolFlags } = ts;

export class TypeSchemas {
  /** The schemas of the named types that were referred to so far. */
  readonly components = new Map<string, Schema>();
  readonly #checker: ts.TypeChecker;
  readonly #names = new Map<ts.Type, ts.Symbol>();

  /** @param named The declarations that become components. Other types are written in place. */
  constructor(checker: ts.TypeChecker, named: readonly ts.Symbol[]) {
    this.#checker = checker;
    for (const symbol of named) {
      const type = checker.getDeclaredTypeOfSymbol(symbol);
      if ((type.aliasSymbol ?? type.getSymbol()) === symbol) this.#names.set(type, symbol);
    }
  }

  /** @throws if the type has no form in JSON. */
  schemaOf(type: ts.Type): Schema {
    const symbol = this.#names.get(type);
    if (symbol === undefined) return this.#convert(type);
    if (!this.components.has(symbol.name)) {
      // The entry ends the recursion of a type that contains itself.
      this.components.set(symbol.name, {});
      this.components.set(symbol.name, { ...this.descriptionOf(symbol), ...this.#convert(type) });
    }
    return { $ref: `#/components/schemas/${symbol.name}` };
  }

  /** The doc comment, without the line breaks that only wrap it. */
  descriptionOf(symbol: ts.Symbol): { readonly description?: string } {
    const comment = ts.displayPartsToString(symbol.getDocumentationComment(this.#checker));
    return comment === '' ? {} : { description: comment.replaceAll(/(?<!\n)\n(?![\n-]) */g, ' ') };
  }

  /** Omits the properties that are tagged `@internal`. */
  propertiesOf(type: ts.Type): readonly ts.Symbol[] {
    return type.getProperties().filter((one) => !one.getJsDocTags().some(({ name }) => name === 'internal'));
  }

  #convert(type: ts.Type): Schema {
    const checker = this.#checker;
    if (type.flags & TypeFlags.Unknown) return {};
    if (type.flags & TypeFlags.Null) return { type: 'null' };
    if (type.flags & TypeFlags.String) return { type: 'string' };
    if (type.flags & TypeFlags.Number) return { type: 'number' };
    if (type.flags & TypeFlags.BooleanLiteral) return { type: 'boolean', const: type === checker.getTrueType() };
    if (type.isStringLiteral() || type.isNumberLiteral()) return { type: typeof type.value, const: type.value };
    if (type.isUnion()) return this.#union(type);
    const item = checker.isArrayLikeType(type) ? type.getNumberIndexType() : undefined;
    if (item !== undefined) return { type: 'array', items: this.schemaOf(item) };
    if (type.flags & (TypeFlags.Object | TypeFlags.Intersection) && type.getCallSignatures().length === 0)
      return this.#object(type);
    throw new Error(`The type ${checker.typeToString(type)} has no JSON Schema.`);
  }

  #union(union: ts.UnionType): Schema {
    let members = union.types.filter(({ flags }) => !(flags & TypeFlags.Undefined));
    const choices: Schema[] = [];
    const take = (taken: readonly ts.Type[], schema: Schema): void => {
      members = members.filter((member) => !taken.includes(member));
      choices.push(schema);
    };
    // The compiler flattens `Named | null`, so a named union is recognized by its members.
    const values = members.filter(({ flags }) => !(flags & TypeFlags.Null));
    const named = this.#names.has(union) ? undefined : this.#names.keys().find((one) => isUnionOf(one, values));
    if (named !== undefined) take(values, this.schemaOf(named));
    const booleans = members.filter(({ flags }) => flags & TypeFlags.BooleanLiteral);
    if (booleans.length === 2) take(booleans, { type: 'boolean' });
    const words = members.filter((member) => member.isStringLiteral());
    // The compiler's order depends on which file it checked first.
    if (words.length > 1) take(words, { type: 'string', enum: words.map(({ value }) => value).sort() });
    choices.push(...members.toSorted((a, b) => Number(isNull(a)) - Number(isNull(b))).map((one) => this.schemaOf(one)));
    const [only] = choices;
    return only !== undefined && choices.length === 1 ? only : { anyOf: choices };
  }

  #object(type: ts.Type): Schema {
    const values = type.getStringIndexType();
    if (values !== undefined && !(values.flags & TypeFlags.Never))
      return { type: 'object', additionalProperties: this.schemaOf(values) };
    const properties = this.propertiesOf(type);
    const required = properties.filter(({ flags }) => !(flags & SymbolFlags.Optional)).map(({ name }) => name);
    return {
      type: 'object',
      properties: Object.fromEntries(
        properties.map((one) => [
          one.name,
          { ...this.descriptionOf(one), ...this.schemaOf(this.#checker.getTypeOfSymbol(one)) },
        ]),
      ),
      ...(required.length > 0 && { required }),
    };
  }
}

function isNull({ flags }: ts.Type): boolean {
  return (flags & TypeFlags.Null) !== 0;
}

function isUnionOf(type: ts.Type, members: readonly ts.Type[]): boolean {
  return type.isUnion() && type.types.length === members.length && type.types.every((one) => members.includes(one));
}
