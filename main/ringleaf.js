#!/usr/bin/env node
// The launcher is plain JavaScript, so that an old Node can parse it. An installed package contains the built command
// line, and a checkout contains the sources.
import { existsSync, statSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';

const NODE_MAJOR_MIN = 26;
const sources = new URL('./cli/index.ts', import.meta.url);

if (Number.parseInt(process.versions.node, 10) < NODE_MAJOR_MIN) {
  process.stderr.write(
    `ringleaf: Node ${process.versions.node} is too old. Install Node ${NODE_MAJOR_MIN} or newer from https://nodejs.org.\n`,
  );
  process.exit(5);
}
if (existsSync(sources)) await runSources();
else await import(new URL('../dist/main/cli.js', import.meta.url).href);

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
