/** `npm run openapi`: generates the response schemas of the OpenAPI document from the types in `main/contract/`. */
import { writeFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import ts from 'typescript';
import { CALLS, isCallName } from '../server/api/calls.ts';
import type { CallSchemas, ContractSchemas } from '../server/api/openapi/contract.ts';
import { TypeSchemas } from './type-schemas.ts';

const CONTRACT_INDEX = resolve(import.meta.dirname, '../contract/index.ts');
const OUTPUT = resolve(import.meta.dirname, '../server/api/openapi/contract.json');

/** @throws if a type has no form in JSON, or if two types have the same name. */
export function contractSchemas(): ContractSchemas {
  const program = ts.createProgram([CONTRACT_INDEX], {
    strict: true,
    module: ts.ModuleKind.NodeNext,
    lib: ['lib.es2023.d.ts'],
    types: [],
  });
  const checker = program.getTypeChecker();
  const declared = program
    .getSourceFiles()
    .filter(({ fileName }) => resolve(dirname(fileName)) === dirname(CONTRACT_INDEX))
    .flatMap(({ statements }) =>
      statements.filter((one) => ts.isInterfaceDeclaration(one) || ts.isTypeAliasDeclaration(one)),
    )
    .flatMap(({ name }) => checker.getSymbolAtLocation(name) ?? []);
  const twice = declared.find((symbol) => declared.some((other) => other !== symbol && other.name === symbol.name));
  if (twice !== undefined) throw new Error(`The contract has two types named ${twice.name}.`);
  const schemas = new TypeSchemas(checker, declared);
  const membersOf = (type: string): readonly ts.Symbol[] =>
    declared.flatMap((one) => (one.name === type ? checker.getDeclaredTypeOfSymbol(one).getProperties() : []));

  const callOf = (call: ts.Symbol): CallSchemas => {
    const [signature] = checker.getTypeOfSymbol(call).getCallSignatures();
    if (signature === undefined || !isCallName(call.name)) throw new Error(`${call.name} is not a declared call.`);
    const comments = signature.parameters
      .flatMap((params) => schemas.propertiesOf(checker.getTypeOfSymbol(params)))
      .flatMap((one) => Object.values(schemas.descriptionOf(one)).map((comment) => [one.name, comment] as const));
    return {
      tag: basename(call.valueDeclaration?.getSourceFile().fileName ?? '', '.ts'),
      ...schemas.descriptionOf(call),
      ...(comments.length > 0 && { params: Object.fromEntries(comments) }),
      ...(CALLS[call.name].http !== undefined && { result: schemas.schemaOf(signature.getReturnType()) }),
    };
  };
  const calls = sorted(membersOf('Calls').map((call) => [call.name, callOf(call)]));
  const bodies = sorted(
    membersOf('HttpBodies').map((one) => [one.name, schemas.schemaOf(checker.getTypeOfSymbol(one))]),
  );
  return { components: sorted([...schemas.components]), bodies, calls };
}

function sorted<Value>(entries: readonly (readonly [string, Value])[]): Record<string, Value> {
  return Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

if (import.meta.main) writeFileSync(OUTPUT, `${JSON.stringify(contractSchemas(), undefined, 2)}\n`);
