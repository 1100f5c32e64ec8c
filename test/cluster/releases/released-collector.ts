/**
 * Runs `ringleaf start` of 8983cfe2 with a second instance of its file collector. That collector sweeps continuously,
 * takes every file as its own, and sees all notes as two months old. It prints `swept` to stderr after each sweep.
 */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { Engine, Parts } from '../../../main/base/engine/engine.ts';
import { provideRelease } from '../../provide/release.ts';

/** The released modules, as far as they are used here. */
interface Released {
  readonly start: (argv: readonly string[], env: NodeJS.ProcessEnv, parts: Parts) => Promise<number>;
  readonly realParts: Parts;
  readonly Parts: new (engine: Engine) => object;
  readonly Collector: new (init: object) => { sweep(): Promise<void> };
}

const AHEAD_MS = 60 * 86_400_000;
const PAUSE_MS = 200;

const folder = await provideRelease('8983cfe2');
const load = (path: string): Promise<Released> =>
  import(pathToFileURL(join(folder, 'main', path)).href) as Promise<Released>;
const { start } = await load('member/start.ts');
const { realParts } = await load('member/parts.ts');
const { Parts: FileParts } = await load('files/parts.ts');
const { Collector } = await load('files/collector.ts');

async function sweepUntilExit(engine: Engine, self: string): Promise<void> {
  const collector = new Collector({
    engine: { ...engine, members: () => engine.members().filter(({ record }) => record.member === self) },
    parts: new FileParts(engine),
    self,
    log: () => undefined,
    wallMs: Date.now,
    earliestMs: () => Date.now() + AHEAD_MS,
  });
  for (;;) {
    await sleep(PAUSE_MS);
    await collector.sweep().then(
      () => process.stderr.write('swept\n'),
      () => undefined,
    );
  }
}

const openMembership: Parts['openMembership'] = async (init) => {
  const membership = await realParts.openMembership(init);
  void sweepUntilExit(membership.engine, init.identity.signer.member);
  return membership;
};

process.exit(await start(process.argv.slice(3), process.env, { ...realParts, openMembership }));
