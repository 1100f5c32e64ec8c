/** `npm run record -- [RELEASE…] [SCRIPT…]` records what released code answers to the scripts. It needs the git history. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { provideRelease } from '../provide/release.ts';
import { differences } from './compare.ts';
import type { Json } from './normalize.ts';
import { play, Product } from './player.ts';
import { answersPath, readScripts, RELEASES, type Script } from './script.ts';

const WIDTH = 160;
const scripts = readScripts();
const names = scripts.map(({ name }) => name);
const given = process.argv.slice(2);
const unknown = given.find((word) => !RELEASES.includes(word) && !names.includes(word));
if (unknown !== undefined) throw new Error(`"${unknown}" is neither in RELEASES nor a script`);

for (const release of chosen(RELEASES)) {
  const root = await provideRelease(release);
  installDroppedPackages(root);
  const product = new Product(root);
  const wanted = scripts.filter(({ name, releases }) => chosen(names).includes(name) && releases.includes(release));
  for (const result of await Promise.allSettled(wanted.map((script) => record(product, release, script)))) {
    if (result.status === 'fulfilled') continue;
    console.error(release, result.reason);
    process.exitCode = 1;
  }
  product.close();
}

function chosen(all: readonly string[]): readonly string[] {
  return all.some((one) => given.includes(one)) ? all.filter((one) => given.includes(one)) : all;
}

/** A release runs with this checkout's packages. Those that the checkout no longer has are installed beside its sources. */
function installDroppedPackages(root: string): void {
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

/** Plays the script twice, to find random values that the script does not declare. */
async function record(product: Product, release: string, script: Script): Promise<void> {
  const answers = await play(product, script);
  const path = answersPath(release, script.name);
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, `${format(answers, '')}\n`);
  const again = await play(product, script);
  for (const [step, answer] of Object.entries(answers))
    for (const line of differences(answer, again[step])) {
      console.error(`${release} is not repeatable: ${script.name} › ${step} › ${line}`);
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
