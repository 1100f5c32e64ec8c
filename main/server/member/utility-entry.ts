/** The entry point of the desktop app's member. */
import { useCompileCache } from './compile-cache.ts';

useCompileCache(process.argv.slice(2), process.env);
await import('./utility.ts');
