/**
 * Builds the desktop app for the substitute, whose Node 20.18 cannot run the shipped build. This build has lowered
 * syntax, a polyfill and its own `sodium-native`. Nothing of it is shipped.
 */
import { existsSync, readFileSync } from 'node:fs';
import { cp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { withLock } from '../../../main/scripts/build-lock.ts';
import { buildMain, bundle, fingerprint, PROJECT_ROOT } from '../../../main/scripts/build.ts';
import { extractSodium } from './download.ts';

const APP = join(PROJECT_ROOT, '.cache/substitute-app');
const SODIUM = 'node_modules/sodium-native';
const TARGET = 'node20.18';

/** The entries in CommonJS need none: the preload uses no Node, and `member.js` loads `utility.cjs`. */
const polyfillFirst: Plugin = {
  name: 'ringleaf-polyfill-first',
  renderChunk: (code, { isEntry }, { format }) =>
    isEntry && format === 'es' ? code.replace(/^(?:#!.*\n)?/, "$&import './polyfill.cjs';\n") : null,
};

/**
 * Call this once `dist` is up to date.
 *
 * @returns a folder with the layout of a built checkout. Other packages resolve to the checkout's.
 */
export function buildForSubstitute(): Promise<string> {
  return withLock(`${APP}.lock`, async () => {
    const stamp = join(APP, '.stamp');
    const wanted = fingerprint(PROJECT_ROOT, ['dist/main', 'dist/renderer', 'test/provide/substitute']);
    if (existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) return APP;
    await rm(APP, { recursive: true, force: true });
    const outDir = join(APP, 'dist/main');
    await buildMain(PROJECT_ROOT, outDir, { target: TARGET, plugins: [polyfillFirst] });
    const entries = { polyfill: 'polyfill.ts' };
    await bundle({ entries, folder: import.meta.dirname, outDir, format: 'cjs', target: TARGET, packages: new Set() });
    for (const part of ['package.json', 'dist/renderer'])
      await cp(join(PROJECT_ROOT, part), join(APP, part), { recursive: true });
    await extractSodium(join(APP, SODIUM));
    await writeFile(stamp, wanted);
    return APP;
  });
}

/** Puts the substitute's build into a packed app, and removes the substitute's loader from it. */
export async function adaptPackedApp(appDir: string): Promise<void> {
  const { createPackageWithOptions, extractAll } = await import('@electron/asar');
  const [archive, content] = [join(appDir, 'resources/app.asar'), join(appDir, 'resources/content')];
  await buildForSubstitute();
  extractAll(archive, content);
  // Other files must come from the packer, so that a test notices if it omits one.
  const isCode = (path: string): boolean => /(?:dist\/main|\.c?js)$/.test(path);
  await cp(join(APP, 'dist/main'), join(content, 'dist/main'), { recursive: true, filter: isCode });
  await cp(join(APP, SODIUM, 'prebuilds'), join(content, SODIUM, 'prebuilds'), { recursive: true });
  await createPackageWithOptions(content, archive, { unpack: '{**/*.node,**/dist/main/tray/*.png}' });
  for (const folder of [content, join(appDir, 'resources/app')]) await rm(folder, { recursive: true });
}
