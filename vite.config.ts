import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type Plugin } from 'vite';

/** Lucide's icons are data and a component that draws them; the drawing is ours, and quicker. */
const ownIcon: Plugin = {
  name: 'ringleaf-icon',
  enforce: 'pre',
  resolveId(source, importer) {
    if (!source.endsWith('/Icon.svelte') || importer?.includes('/@lucide/svelte/') !== true) return null;
    return fileURLToPath(new URL('renderer/ui/Icon.svelte', import.meta.url));
  },
};

/** The file of each icon, by all of its names. */
const ICONS = new Map(
  ['icons/index.js', 'aliases/aliases.js'].flatMap((index) => {
    const text = readFileSync(new URL(`node_modules/@lucide/svelte/dist/${index}`, import.meta.url), 'utf8');
    return [...text.matchAll(/default as (\w+)[^}]*\} from '[^']*?([\w-]+)\.(?:js|svelte)'/g)].map(
      ([, name = '', file = '']) => [name, file] as const,
    );
  }),
);

/** Each icon from its own file: by the package's index all 1,900 would be compiled, two thirds of the time of a build. */
const singleIcons: Plugin = {
  name: 'ringleaf-single-icons',
  enforce: 'pre',
  transform(code, id) {
    if (!id.endsWith('.svelte') || !code.includes('@lucide/svelte')) return null;
    const single = code.replaceAll(/import \{([^}]+)\} from '@lucide\/svelte';/g, (all, names: string) => {
      const imports = names
        .split(',')
        .map((name) => name.trim())
        .filter((name) => name !== '')
        .map((name) => {
          const [icon = '', local = icon] = name.split(' as ');
          const file = ICONS.get(icon);
          return file === undefined ? undefined : `import ${local} from '@lucide/svelte/icons/${file}';`;
        });
      return imports.includes(undefined) ? all : imports.join(' ');
    });
    return { code: single, map: null };
  },
};

/**
 * What the reader of PDFs loads by these names when a file needs it, with the licences: a decoder for scans, character maps of
 * Chinese, Japanese and Korean, and the two fonts of symbols that systems lack.
 */
const PDF_PARTS = [
  { from: 'wasm', to: 'pdf', names: /^openjpeg_nowasm_fallback\.js$|^LICENSE\w*_OPENJPEG$/ },
  { from: 'cmaps', to: 'pdf/cmaps', names: /\.bcmap$|^LICENSE$/ },
  { from: 'standard_fonts', to: 'pdf/fonts', names: /^Foxit(?:Dingbats|Symbol)\.pfb$|^LICENSE_FOXIT$/ },
];

const pdfParts: Plugin = {
  name: 'ringleaf-pdf-parts',
  generateBundle() {
    for (const { from, to, names } of PDF_PARTS) {
      const folder = new URL(`node_modules/pdfjs-dist/${from}/`, import.meta.url);
      for (const name of readdirSync(folder)) {
        if (names.test(name))
          this.emitFile({ type: 'asset', fileName: `${to}/${name}`, source: readFileSync(new URL(name, folder)) });
      }
    }
  },
};

/**
 * pdf.js drops an image over its `maxImageSize` without telling the page, and counts neither masks nor totals. This makes it ask
 * our own budget, and report a refused image as it reports one that it cannot decode: as `null` among the page's objects.
 */
const pdfImageBudget: Plugin = {
  name: 'ringleaf-pdf-image-budget',
  transform(code, id) {
    if (!id.includes('/pdf.worker.mjs')) return null;
    const sizeCheck = 'if (maxImageSize !== -1 && w * h > maxImageSize) {';
    if (!code.includes(sizeCheck)) throw new Error('pdf.js has changed its check of image sizes.');
    const budget = JSON.stringify(
      fileURLToPath(new URL('renderer/features/files/pdf-image-budget.ts', import.meta.url)),
    );
    const refusal =
      'if (!admitsImage(this, dict)) return this._sendImgData(`img_${this.idFactory.createObjId()}`, null);';
    return {
      code: `import { admitsImage } from ${budget};\n${code.replace(sizeCheck, () => refusal + sizeCheck)}`,
      map: null,
    };
  },
};

/** The script that dials runs as soon as it is here. As a mere import of the other one it would wait for all of that. */
const dialFirst: Plugin = {
  name: 'ringleaf-dial-first',
  transformIndexHtml: {
    order: 'post',
    handler(html) {
      const [link = '', file] = /<link rel="modulepreload"[^>]* href="([^"]*\/dial-[^"]*)">\s*/.exec(html) ?? [];
      if (file === undefined) throw new Error('The page does not name the script that dials.');
      return html
        .replace(link, '')
        .replace(
          '<script type="module"',
          (others) => `<script type="module" crossorigin src="${file}"></script>\n    ${others}`,
        );
    },
  },
};

/** The window, built as static files that the member serves and Electron loads by `app://`. */
export default defineConfig({
  root: 'renderer',
  base: './',
  plugins: [singleIcons, ownIcon, svelte(), pdfParts, dialFirst],
  // The reader of PDFs, which loads its decoders as modules.
  worker: { format: 'es', plugins: () => [pdfImageBudget] },
  build: {
    outDir: '../dist/renderer',
    emptyOutDir: true,
    // Chromium of the chosen Electron, and browsers that know `light-dark()`.
    target: ['chrome130', 'firefox130', 'safari18'],
    // The content security policy allows no inlined scripts, and images only as files or data.
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 1_500,
    // One file of what every window needs: a dozen small ones cost a dozen requests before anything shows.
    rolldownOptions: {
      output: {
        codeSplitting: {
          groups: [
            { name: 'dial', test: /renderer\/(?:dial|client\/preconnect)\.ts$/, priority: 1 },
            { name: 'first', tags: ['$initial'] },
          ],
        },
      },
    },
  },
});
