/**
 * The entry point of the desktop app's member. It keeps V8's compile cache in the data folder to speed up later starts.
 */
import * as nodeModule from 'node:module';
import { join } from 'node:path';

/** Available from Node 22.1. Without the cache, startup is only slower. */
const { enableCompileCache } = nodeModule as Partial<Pick<typeof nodeModule, 'enableCompileCache'>>;
const at = process.argv.indexOf('--data-dir');
const dataDir = at < 0 ? undefined : process.argv[at + 1];
if (dataDir !== undefined) enableCompileCache?.(join(dataDir, 'compiled'));

await import('./utility.ts');
