import { existsSync, realpathSync } from 'node:fs';

/** Whether Node was started with this module. On Node 24.2, `import.meta.main` is false in every TypeScript file. */
export function isEntryPoint({ filename }: ImportMeta): boolean {
  const [, script = ''] = process.argv;
  return existsSync(script) && realpathSync(script) === filename;
}
