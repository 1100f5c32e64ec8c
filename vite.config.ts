import { hash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type Plugin } from 'vite';

/** Replaces Lucide's generic icon component with our faster one, and drops the metadata that it does not read. */
const ownIcon: Plugin = {
  name: 'ringleaf-icon',
  enforce: 'pre',
  resolveId(source, importer) {
    if (!source.endsWith('/Icon.svelte') || importer?.includes('/@lucide/svelte/') !== true) return null;
    return fileURLToPath(new URL('renderer/ui/Icon.svelte', import.meta.url));
  },
  transform(code, id) {
    if (!id.includes('/@lucide/svelte/dist/icons/')) return null;
    const metadata = /"name": "[\w-]+", "size": 24, |, "aliases": \[[^\]]*\]|export const __iconNode = .*/g;
    return { code: code.replaceAll(metadata, ''), map: null };
  },
};

/** Icon file names by icon name or alias. */
const ICONS = new Map(
  ['icons/index.js', 'aliases/aliases.js'].flatMap((index) => {
    const text = readFileSync(new URL(`node_modules/@lucide/svelte/dist/${index}`, import.meta.url), 'utf8');
    return [...text.matchAll(/default as (\w+)[^}]*\} from '[^']*?([\w-]+)\.(?:js|svelte)'/g)].map(
      ([, name = '', file = '']) => [name, file] as const,
    );
  }),
);

/** Imports each icon from its own file. Compiling all 1,900 icons of the index would triple the build time. */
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
 * Files that pdf.js loads by name on demand, with their licences: the decoders of JPEG 2000, JBIG2 and fax images,
 * CJK character maps, and two symbol fonts that systems lack.
 */
const PDF_PARTS = [
  { from: 'wasm', to: 'pdf', names: /^(?:openjpeg|jbig2)_nowasm_fallback\.js$|^LICENSE\w*_(?:OPENJPEG|JBIG2)$/ },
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
 * Ships the API of pdf.js as a file without imports, which the member loads too. As a chunk, it would import the
 * window's startup code.
 */
const sharedPdfApi: Plugin = {
  name: 'ringleaf-shared-pdf-api',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^pdfjs-dist\/legacy\/build\/pdf\.mjs$/ },
    handler() {
      const source = readFileSync(new URL('node_modules/pdfjs-dist/legacy/build/pdf.min.mjs', import.meta.url));
      const name = `pdf.min-${hash('sha256', source).slice(0, 8)}.js`;
      this.emitFile({ type: 'asset', fileName: `assets/${name}`, source });
      return { id: `./${name}`, external: true };
    },
  },
};

/**
 * pdf.js silently drops images above `maxImageSize`, and counts neither masks nor totals. This patch applies our own
 * budget, and reports a refused image like an undecodable one: as `null` among the page's objects.
 */
const pdfImageBudget: Plugin = {
  name: 'ringleaf-pdf-image-budget',
  transform(code, id) {
    if (!id.includes('/pdf.worker.mjs')) return null;
    const sizeCheck = 'if (maxImageSize !== -1 && w * h > maxImageSize) {';
    if (!code.includes(sizeCheck)) throw new Error('pdf.js has changed its check of image sizes.');
    const budget = JSON.stringify(
      fileURLToPath(new URL('renderer/content/files/pdf-image-budget.ts', import.meta.url)),
    );
    const refusal =
      'if (!admitsImage(this, dict)) return this._sendImgData(`img_${this.idFactory.createObjId()}`, null);';
    return {
      code: `import { admitsImage } from ${budget};\n${code.replace(sizeCheck, () => refusal + sizeCheck)}`,
      map: null,
    };
  },
};

/** Gives the preconnect chunk its own script tag, so that it runs without waiting for the main bundle. */
const dialFirst: Plugin = {
  name: 'ringleaf-dial-first',
  apply: 'build',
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

/** The lazy parts that every window loads with its first screen. As separate chunks, they take about 40 requests. */
const SHELL_PARTS =
  /\/(?:UploadList|LinkMenu|PaletteDialog|TeamMenu|FolderTree|StatusPanel|ImportNotices|DiskBanners|DeleteDialog|folders\/SelectionBar)\.svelte$|\/in-lists\.ts$/;

/** Builds the window as static files, which the member serves and Electron loads from `app://`. */
export default defineConfig({
  root: 'renderer',
  base: './',
  plugins: [
    singleIcons,
    ownIcon,
    svelte({ compilerOptions: { discloseVersion: false, cssHash: (style) => `s${style.hash(style.filename)}` } }),
    sharedPdfApi,
    pdfParts,
    dialFirst,
  ],
  // The pdf.js worker loads its decoders as modules.
  worker: { format: 'es', plugins: () => [pdfImageBudget], rolldownOptions: { checks: { bundlerTimings: false } } },
  // Pre-bundling would bypass the two icon plugins.
  optimizeDeps: { exclude: ['@lucide/svelte'] },
  build: {
    outDir: '../dist/renderer',
    emptyOutDir: true,
    // Browsers that have `light-dark()`, ES2024 and the Set methods.
    target: ['chrome130', 'firefox130', 'safari18'],
    // The content security policy forbids inline scripts.
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 1_500,
    // One chunk holds the startup code, which saves a dozen requests before the first paint.
    rolldownOptions: {
      checks: { bundlerTimings: false },
      makeAbsoluteExternalsRelative: false,
      output: {
        // The first script lists every chunk and style sheet, so only the chunks that code imports by name keep theirs.
        chunkFileNames: ({ isDynamicEntry, name }) =>
          `assets/${isDynamicEntry || ['dial', 'shell'].includes(name) ? '[name]' : 'part'}-[hash].js`,
        assetFileNames: ({ names }) =>
          `assets/${names.some((name) => name.endsWith('.css')) ? 'part' : '[name]'}-[hash][extname]`,
        codeSplitting: {
          groups: [
            { name: 'dial', test: /renderer\/(?:dial|client\/preconnect)\.ts$/, priority: 1 },
            { name: 'first', tags: ['$initial'] },
            { name: 'shell', test: SHELL_PARTS },
            { name: 'icons', test: /@lucide[\\/]svelte[\\/]dist[\\/]icons/ },
          ],
        },
      },
    },
  },
});
