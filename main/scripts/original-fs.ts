/**
 * Electron's `fs` treats any file named `*.asar` as a read-only folder, so a mirror would see such a file as deleted.
 * This plugin gives all bundled code, including packages, the unpatched `original-fs` when it runs in Electron.
 * `process.noAsar` is no alternative: it would also stop the app from loading its own modules.
 */
import type { Plugin } from 'vite';

const PREFIX = '\0original-fs:';
const APP_RESOURCES = /[\\/]main[\\/]base[\\/]disk[\\/]app-resources\.ts$/;

export function originalFs(): Plugin {
  return {
    name: 'ringleaf-original-fs',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^(?:node:|original-)?fs(?:\/promises)?$/ },
      handler(id, importer = '') {
        if (importer.startsWith(PREFIX) || APP_RESOURCES.test(importer)) return { id, external: true };
        return { id: PREFIX + id.replace('node:', ''), moduleSideEffects: false };
      },
    },
    load: {
      filter: { id: new RegExp(`^${PREFIX}`) },
      // CommonJS needs no list of exports, which differ between versions of Node.
      handler: (id) => `
        const fs = process.versions.electron ? require('original-fs') : require('node:fs');
        module.exports = ${id.endsWith('/promises') ? 'fs.promises' : 'fs'};`,
    },
  };
}
