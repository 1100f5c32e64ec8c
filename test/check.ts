/**
 * `npm run check`: types, linter, dependency law, dead code, the window's components, what is shipped, and
 * the platforms. Two run at a time, and all are told of: who mends one fault sees the others too.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** Those that take longest first. */
const CHECKS = ['lint', 'types', 'svelte', 'law', 'format', 'dead', 'bundle', 'platforms'];
const AT_ONCE = 2;

const failed: string[] = [];

async function check(name: string): Promise<void> {
  const beganMs = performance.now();
  const child = spawn('npm', ['run', '--silent', `check:${name}`], {
    stdio: ['ignore', 'pipe', 'pipe'],
    shell: process.platform === 'win32',
  });
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (said += text));
  const [code] = await once(child, 'close');
  if (code !== 0) failed.push(name);
  console.log(`${code === 0 ? '✔' : '✖'} check:${name} (${((performance.now() - beganMs) / 1_000).toFixed(0)} s)`);
  if (code !== 0) console.log(said);
}

const left = [...CHECKS];
await Promise.all(
  Array.from({ length: AT_ONCE }, async () => {
    for (let name = left.shift(); name !== undefined; name = left.shift()) await check(name);
  }),
);
if (failed.length > 0) {
  console.log(`failed: ${failed.map((name) => `npm run check:${name}`).join(', ')}`);
  process.exitCode = 1;
}
