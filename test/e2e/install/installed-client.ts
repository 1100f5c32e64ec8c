/** Uses the client from a project that has installed the package. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { SearchPage } from '../../../main/contract/index.ts';
import { connectAssistant } from '../../cluster/api/assistant.ts';
import {
  removeDir,
  soon,
  startMember,
  temporaryDir,
  type RunningMember,
} from '../../cluster/harness/member-harness.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { blocksOf, pageAt, ROOT } from '../../unit/house/documents.ts';
import { pdfWith, wordWith } from '../../unit/main/exchange/file-text/documents.ts';

const run = promisify(execFile);
const COMPILERS = ['node_modules/@typescript/native/bin/tsc', 'node_modules/typescript/bin/tsc6'];

const MISUSE = `
import { connect } from 'ringleaf';
const client = await connect();
// @ts-expect-error The value has another type.
await client.bucket<number>('a').put('key', 'text');
// @ts-expect-error A key may be missing.
export const text: string = await client.bucket('a', { as: 'text' }).get('key');
// @ts-expect-error A sibling may be a deletion.
client.bucket<number>('a', { resolve: (siblings) => Math.max(...siblings) });
// @ts-expect-error No such code exists.
export const code: import('ringleaf').RingleafErrorCode = 'NO_SUCH_CODE';
`;

function codeIn(page: string, wanted: string): readonly string[] {
  return blocksOf(pageAt(page))
    .filter(({ language }) => language === wanted)
    .map(({ text }) => text);
}

/** Runs the README's code, with nothing started. */
export async function runsCart(project: string, env: NodeJS.ProcessEnv): Promise<void> {
  await writeFile(join(project, 'cart.mjs'), codeIn('README.md', 'js').join('\n'));
  const output = await run('node', ['cart.mjs'], { cwd: project, env, timeout: PATIENCE_MS });
  assert.deepEqual(output, { stdout: "[ 'bread', 'milk', 'tea' ]\n", stderr: '' });
}

/** Lets the official MCP client start the installed command, write a row and find it again. */
export async function servesAssistant(project: string, env: NodeJS.ProcessEnv): Promise<void> {
  await withMember(project, env, async ({ dataDir }) => {
    const command = [join(project, 'node_modules/.bin/ringleaf'), 'mcp', '--bucket', 'stock', '--write'];
    const assistant = await connectAssistant([...command, '--data-dir', dataDir], env);
    try {
      await assistant.use('create', { bucket: 'stock', key: 'Bell.json', text: '{"stock":3}' });
      const { records } = await assistant.use('query', { bucket: 'stock', where: '[stock] < 5' });
      assert.deepEqual(records, [{ key: 'Bell.json', values: { stock: 3 }, siblings: 1 }]);
    } finally {
      await assistant.client.close();
    }
  });
}

/** Finds the words of two files, which takes the workers for text extraction and search. */
export async function readsDocuments(project: string, env: NodeJS.ProcessEnv): Promise<void> {
  const files = { 'a.pdf': pdfWith(['Check the rope']), 'b.docx': wordWith('<w:p><w:t>Oil the rope</w:t></w:p>') };
  await withMember(project, env, async (member) => {
    const headers = { 'content-type': 'application/octet-stream' };
    for (const [key, body] of Object.entries(files))
      await member.ask('PUT', `/v1/buckets/files/keys/${key}`, { headers, body });
    await soon(async () => {
      const { hits } = (await member.ask('GET', '/v1/search?q=rope')).json() as SearchPage;
      assert.deepEqual(hits.map(({ snippet }) => snippet).sort(), ['Check the rope', 'Oil the rope']);
    });
  });
}

/** Runs a member on the Node that `env` selects. */
async function withMember(
  project: string,
  env: NodeJS.ProcessEnv,
  use: (member: RunningMember) => Promise<void>,
): Promise<void> {
  const node = (await run('node', ['-p', 'process.execPath'], { env })).stdout.trim();
  const dataDir = await temporaryDir();
  const launcher = join(project, 'node_modules/ringleaf/main/ringleaf.js');
  const member = await startMember(dataDir, 'shop', ['--create-team', 'Shop', '--partitions', '64'], launcher, [node]);
  try {
    await use(member);
  } finally {
    await member.stop();
    await removeDir(dataDir);
  }
}

/** Compiles the examples of the reference pages, without the types of Node. */
export async function checksTypes(project: string): Promise<void> {
  await writeFile(join(project, 'reference.mts'), codeIn('docs/reference/client.md', 'ts').join('\n'));
  await writeFile(join(project, 'embedding.mts'), codeIn('docs/reference/embedding.md', 'ts').join('\n'));
  await writeFile(join(project, 'misuse.mts'), MISUSE);
  const compilerOptions = {
    module: 'nodenext',
    target: 'es2022',
    types: [],
    strict: true,
    noUncheckedIndexedAccess: true,
    exactOptionalPropertyTypes: true,
    skipLibCheck: false,
    noEmit: true,
  };
  await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, include: ['*.mts'] }));
  for (const compiler of COMPILERS)
    await run(process.execPath, [join(ROOT, compiler), '-p', project]).catch((error: Error & { stdout: string }) =>
      assert.fail(`${error.message}${error.stdout}`),
    );
}
