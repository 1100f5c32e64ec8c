/** `npm run openapi`: generates files from the types in `main/contract/`, the routes, the commands and the limits. */
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, resolve, sep } from 'node:path';
import ts from 'typescript';
import { CALLS, isCallName } from '../server/api/calls.ts';
import { allRoutes } from '../server/api/http/routes/index.ts';
import type { Route } from '../server/api/http/router.ts';
import type { CallSchemas, ContractSchemas } from '../server/api/openapi/contract.ts';
import { LIMIT_PAGES, withLimits } from './limits.ts';
import { withCommands, withRoutes } from './reference.ts';
import { TypeSchemas } from './type-schemas.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const CONTRACT_INDEX = resolve(ROOT, 'main/contract/index.ts');
/** The contract re-exports these types. */
const NETWORK_FACTS = resolve(ROOT, 'p2p/libp2p/dialling/facts.ts');
const HTTP_PAGE = 'docs/reference/http.md';
const COMMANDS_PAGE = 'docs/reference/command-line.md';

/** Git may check a file out with CRLF. */
export const read = (path: string): string => readFileSync(resolve(ROOT, path), 'utf8').replaceAll('\r\n', '\n');

/** The content of each generated file, by its path in the project. */
export function generatedFiles(): Readonly<Record<string, string>> {
  // No handler runs, so the routes need no member.
  const routes = allRoutes({} as never, {} as never, {} as never);
  const contract = contractSchemas();
  return {
    'main/server/api/openapi/contract.json': `${JSON.stringify(contract, undefined, 2)}\n`,
    'main/cli/connection/routes.json': routeTable(routes),
    [HTTP_PAGE]: withRoutes(read(HTTP_PAGE), routes, contract.calls),
    [COMMANDS_PAGE]: withCommands(read(COMMANDS_PAGE)),
    ...Object.fromEntries(LIMIT_PAGES.map((path) => [path, withLimits(path, read)])),
  };
}

/** The method, the path and the place of the other parameters, for each call that needs no headers, bytes or stream. */
function routeTable(routes: readonly Route[]): string {
  const lines = routes.flatMap(({ method, path, operation: { id, query, headers, body } }) =>
    isCallName(id) && (CALLS[id].http !== undefined || (body ?? headers) === undefined)
      ? `  "${id}": ["${method}", "${path}", "${query === undefined || body !== undefined ? 'body' : 'query'}"]`
      : [],
  );
  return `{\n${lines.toSorted().join(',\n')}\n}\n`;
}

/** @throws if a type has no form in JSON, or if two types have the same name. */
function contractSchemas(): ContractSchemas {
  const program = ts.createProgram([CONTRACT_INDEX], {
    strict: true,
    module: ts.ModuleKind.NodeNext,
    lib: ['lib.esnext.d.ts'],
    types: [],
  });
  const checker = program.getTypeChecker();
  const declared = program
    .getSourceFiles()
    .filter(
      ({ fileName }) =>
        resolve(fileName).startsWith(dirname(CONTRACT_INDEX) + sep) || resolve(fileName) === NETWORK_FACTS,
    )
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

if (import.meta.main)
  for (const [path, text] of Object.entries(generatedFiles())) writeFileSync(resolve(ROOT, path), text);
