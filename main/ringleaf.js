#!/usr/bin/env node
// The launcher is plain JavaScript, so that an old Node can parse it. An installed package contains the built command
// line, which runs on any supported Node. A checkout contains the sources, which need a recent one.
import { spawn } from 'node:child_process';
import { existsSync, realpathSync, statSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';

const sources = new URL('./cli/index.ts', import.meta.url);

if (existsSync(sources)) {
  const { FALLBACK_NODE, REQUIREMENT, runsSources } = await import('./base/device/checkout-node.js');
  if (runsSources(process)) await runSources();
  // The fallback fails the test too if NODE_OPTIONS disables type stripping, and must not start itself again.
  else if (existsSync(FALLBACK_NODE) && realpathSync(FALLBACK_NODE) !== realpathSync(process.execPath))
    runWith(FALLBACK_NODE);
  else {
    const checkout = fileURLToPath(new URL('..', import.meta.url));
    process.stderr.write(`ringleaf: a checkout needs ${REQUIREMENT}. Install it, or run "npm ci" in ${checkout}\n`);
    process.exit(5);
  }
} else await import(new URL('../dist/main/cli.js', import.meta.url).href);

/** Stripping types takes much of a command's time. Node validates its cache by content, and ignores an unwritable one. */
async function runSources() {
  const { commandFirst } = await import('./cli/input/command-first.js');
  // A process has one cache, and a member keeps its own in its data folder.
  const isMember = commandFirst(process.argv.slice(2))[0] === 'start';
  // Under sudo, the command would leave folders that the checkout's owner cannot write.
  const isOwner = process.geteuid === undefined || process.geteuid() === statSync(sources).uid;
  // V8 reports less precise coverage for cached code.
  if (!isMember && isOwner && !process.env.NODE_V8_COVERAGE)
    module.enableCompileCache(fileURLToPath(new URL('../.cache/compiled', import.meta.url)));
  await import(sources.href);
}

function runWith(node) {
  const child = spawn(node, [fileURLToPath(import.meta.url), ...process.argv.slice(2)], { stdio: 'inherit' });
  const forwarded = ['SIGTERM', 'SIGINT', 'SIGHUP'];
  for (const signal of forwarded) process.on(signal, () => child.kill(signal));
  // A signal that was not forwarded is a crash, such as running out of memory.
  child.on('exit', (code, signal) => process.exit(code ?? (forwarded.includes(signal) ? 1 : 70)));
}
