/** `npm run record -- [SCRIPT…]` records the release's answers to the steps that have none. It needs the git history. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { startMember } from '../cluster/harness/member-harness.ts';
import { provideRelease } from '../provide/release.ts';
import { scriptDifferences } from './compare.ts';
import type { Json } from './normalize.ts';
import { play, Product, type Start } from './player.ts';
import { answersPath, readAnswers, readScripts, RELEASE, type Script } from './script.ts';

const WIDTH = 160;
/** With more, a slow machine would record timeouts. */
const SCRIPTS_AT_ONCE = 3;
const scripts = readScripts();
const given = process.argv.slice(2);
const unknown = given.find((word) => !scripts.some(({ name }) => name === word));
if (unknown !== undefined) throw new Error(`there is no script "${unknown}"`);

const root = await provideRelease(RELEASE);
installDroppedPackages();
const product = new Product(root);
const start: Start = (dataDir, machine, args) => startMember(dataDir, machine, args, product.launcher);
const wanted = scripts.filter(({ name }) => given.length === 0 || given.includes(name));
const queue = wanted.values();
await Promise.all(Array.from({ length: SCRIPTS_AT_ONCE }, recordQueued));
product.close();

/** A release runs with this checkout's packages. Those that the checkout no longer has are installed beside its sources. */
function installDroppedPackages(): void {
  const prefix = join(root, 'main');
  const { dependencies, devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Record<
    string,
    Record<string, string>
  >;
  const isInstalled = (name: string): boolean =>
    [join(import.meta.dirname, '../..'), prefix].some((folder) => existsSync(join(folder, 'node_modules', name)));
  const dropped = Object.entries({ ...dependencies, ...devDependencies }).flatMap(([name, range]) =>
    isInstalled(name) ? [] : `${name}@${range}`,
  );
  if (dropped.length > 0)
    execFileSync('npm', ['install', '--no-save', '--ignore-scripts', '--prefix', prefix, ...dropped], {
      stdio: 'inherit',
    });
}

async function recordQueued(): Promise<void> {
  for (const script of queue)
    await record(script).catch((error: unknown) => {
      console.error(error);
      process.exitCode = 1;
    });
}

/** Plays the script twice, to find random values that the script does not declare. */
async function record(script: Script): Promise<void> {
  const answers = await play(product, start, script);
  const path = answersPath(script.name);
  // An existing answer may have been edited on purpose.
  const existing = existsSync(path) ? readAnswers(script.name) : {};
  const merged = Object.fromEntries(Object.entries(answers).map(([step, answer]) => [step, existing[step] ?? answer]));
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, `${format(merged, '')}\n`);
  for (const line of scriptDifferences(answers, await play(product, start, script))) {
    console.error(`not repeatable: ${script.name} › ${line}`);
    process.exitCode = 1;
  }
}

/** Formats JSON with each value on one line if it fits. */
function format(value: Json, indent: string): string {
  const line = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || indent.length + line.length <= WIDTH) return line;
  const inner = `${indent}  `;
  const items = Object.entries(value).map(
    ([name, item]) => `${inner}${Array.isArray(value) ? '' : `${JSON.stringify(name)}: `}${format(item, inner)}`,
  );
  return `${line.charAt(0)}\n${items.join(',\n')}\n${indent}${line.slice(-1)}`;
}
