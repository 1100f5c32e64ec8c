/** Loads the member of an earlier release into this process, for a device of a virtual team. */
import { pathToFileURL } from 'node:url';
import { provideRelease } from '../provide/release.ts';
import { inlineSearchOf } from './inline-threads.ts';
import type { Release } from './virtual-team.ts';

const MODULES = [
  'main/base/device/options.ts',
  'main/server/member/member.ts',
  'main/server/member/parts.ts',
  'p2p/index.ts',
];

/** Works for 0.4 and later, whose members take a clock. Call it while no team runs, because it takes real time. */
export async function loadRelease(commit: string): Promise<Release> {
  const root = pathToFileURL(`${await provideRelease(commit)}/`);
  await inlineSearchOf(root);
  const modules: object[] = await Promise.all(MODULES.map((path) => import(new URL(path, root).href)));
  return Object.assign({}, ...modules) as Release;
}
