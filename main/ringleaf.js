#!/usr/bin/env node
// The launcher is plain JavaScript, so that an old Node can parse it. An installed package contains the built command
// line, which runs on any supported Node. A checkout contains the sources, which need a recent one.
import { spawn } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const sources = new URL('./cli/index.ts', import.meta.url);

if (existsSync(sources)) {
  const { FALLBACK_NODE, REQUIREMENT, runsSources } = await import('./base/device/checkout-node.js');
  if (runsSources(process)) await import(sources.href);
  // The fallback fails the test too if NODE_OPTIONS disables type stripping, and must not start itself again.
  else if (existsSync(FALLBACK_NODE) && realpathSync(FALLBACK_NODE) !== realpathSync(process.execPath))
    runWith(FALLBACK_NODE);
  else {
    const checkout = fileURLToPath(new URL('..', import.meta.url));
    process.stderr.write(`ringleaf: a checkout needs ${REQUIREMENT}. Install it, or run "npm ci" in ${checkout}\n`);
    process.exit(5);
  }
} else await import(new URL('../dist/main/cli.js', import.meta.url).href);

function runWith(node) {
  const child = spawn(node, [fileURLToPath(import.meta.url), ...process.argv.slice(2)], { stdio: 'inherit' });
  const forwarded = ['SIGTERM', 'SIGINT', 'SIGHUP'];
  for (const signal of forwarded) process.on(signal, () => child.kill(signal));
  // A signal that was not forwarded is a crash, such as running out of memory.
  child.on('exit', (code, signal) => process.exit(code ?? (forwarded.includes(signal) ? 1 : 70)));
}
