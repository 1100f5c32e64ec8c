/** Lint rules for TypeScript files. eslint.config.js applies the same rules to Svelte components. */
import { defineConfig, type OxlintOverride } from 'oxlint';
import type {} from './p2p/rename.ts';

type Rules = NonNullable<OxlintOverride['rules']>;

export const COMMON_RULES: Rules = {
  'typescript/await-thenable': 'error',
  'typescript/consistent-type-imports': ['error', { fixStyle: 'separate-type-imports' }],
  'typescript/no-explicit-any': 'error',
  'typescript/no-floating-promises': 'error',
  'typescript/no-implied-eval': 'error',
  'typescript/no-misused-promises': ['error', { checksVoidReturn: { attributes: false } }],
  'typescript/no-non-null-assertion': 'error',
  'typescript/no-unnecessary-type-assertion': 'error',
  'typescript/only-throw-error': 'error',
  'typescript/prefer-readonly': 'error',
  'typescript/return-await': ['error', 'error-handling-correctness-only'],
  'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
  complexity: ['error', 20],
  eqeqeq: 'error',
  'max-depth': ['error', 4],
  'max-params': ['error', 5],
  'no-eval': 'error',
  'no-var': 'error',
};

const RAW_STORAGES = ['localStorage', 'sessionStorage', 'indexedDB'];
const USE_WINDOW_STORAGE = 'An encrypted device must store nothing in plain text. Use windowStorage.';

export const WINDOW_RULES: Rules = {
  'no-restricted-globals': ['error', ...RAW_STORAGES.map((name) => ({ name, message: USE_WINDOW_STORAGE }))],
  'no-restricted-properties': [
    'error',
    {
      object: 'URL',
      property: 'createObjectURL',
      message: 'A blob: URL has the origin of the window. Use renderer/ui/platform/blob-url.ts.',
    },
    ...RAW_STORAGES.map((property) => ({ property, message: USE_WINDOW_STORAGE })),
  ],
};

export const TEXT_RULES: Rules = { 'ringleaf/no-bare-text': 'error', 'ringleaf/no-text-on-import': 'error' };

/** The engine is `step(event) → effects`. Only its drivers may use clocks, randomness, promises or I/O. */
const PURE_RULES: Rules = {
  'no-restricted-globals': [
    'error',
    'Date',
    'performance',
    'setTimeout',
    'setInterval',
    'setImmediate',
    'queueMicrotask',
    'Promise',
    'Buffer',
    'process',
    'console',
    'fetch',
    'crypto',
  ],
  'no-restricted-properties': ['error', { object: 'Math', property: 'random', message: 'Use the Random port.' }],
  'node/no-top-level-await': 'error',
  'oxc/no-async-await': 'error',
};

/** The member's files that may use the system's time and timers. */
const REAL_TIME = [
  // They implement the clock, and choose it.
  'main/base/runtime/{clock,timers}.ts',
  'main/server/member/parts.ts',
  // It measures how long the event loop has been blocked.
  'main/base/engine/backoff.ts',
  // It waits for another program to release a file.
  'main/base/disk/rename.ts',
  // It compares the system's uptime with the times that the system gives to files.
  'main/exchange/mirror/node-disk.ts',
  // They watch a worker thread, or run in one.
  'main/base/runtime/thread.ts',
  'main/data/search/index-thread.ts',
  'main/exchange/imports/read-worker.ts',
  // They keep the process alive, end it, or measure its heap and event loop.
  'main/base/runtime/thread-load.ts',
  'main/server/member/{heap,start,utility}.ts',
  'main/server/status/metrics.ts',
  // They time out and ping sockets.
  'main/server/api/http/{exchange,listener,watch}.ts',
  'main/server/api/socket/socket.ts',
  // The command line runs it without a member.
  'main/exchange/mirror/open-files/exclusive-open.ts',
  'main/server/status/folder.ts',
];

/** The modules of `main` that may open or write a file without the member's `DataFiles`. */
const PLAIN_WRITERS = [
  // They implement it.
  'main/base/disk/{disk-bytes,durable}.ts',
  'main/base/runtime/{block-file,data-files}.ts',
  // They encrypt their files themselves.
  'main/data/files/local/copy-folder.ts',
  'main/data/search/{block-file,encrypted-sqlite,index-file}.ts',
  // Their files hold nothing of the team's content, and most are read without the key.
  'main/base/device/{data-dir,folder-keys,machine-id,own-machine}.ts',
  'main/exchange/backup/archive.ts',
  'main/server/{encryption/settle,member/cached-bundle,member/member-group,member/utility}.ts',
  'main/desktop/{autostart,draft-marker,log-file,missed-notifications,settings,storage-eraser,window}.ts',
  'main/index.ts',
  // They write for other programs, or to a place that the user has chosen.
  'main/base/disk/quarantine.ts',
  'main/cli/{input/files,records/large-files,team/follow}.ts',
  'main/desktop/{companion,opened-copies}.ts',
  'main/exchange/backup/daily/{backup-set,set-up,verified-file,write-backup}.ts',
  'main/exchange/{exports/directory,mirror/node-disk,working-copies/checkout}.ts',
  // They copy files as they are.
  'main/exchange/backup/stored-records.ts',
  // They open files only to read them.
  'main/base/{disk/local-file,encryption/system}.ts',
  'main/exchange/backup/daily/age.ts',
  'main/exchange/imports/{plan-writer,sources/source}.ts',
  'main/exchange/mirror/open-files/exclusive-open.ts',
  'main/server/status/folder.ts',
  // It creates only the parent of a cluster's data folders.
  'main/embed/testing.ts',
  // They do not ship.
  'main/scripts/**',
];

const RENAME_RULES: Rules = {
  'no-restricted-imports': [
    'error',
    {
      paths: ['node:fs', 'node:fs/promises', 'fs', 'fs/promises'].map((name) => ({
        name,
        importNames: ['rename', 'renameSync', 'default', 'promises'],
        message:
          'A plain rename fails while a virus scanner holds the file. Use renameWithRetry, and import other functions by name.',
      })),
    },
  ],
};

const TEST_RULES: Rules = {
  'typescript/no-floating-promises': [
    'error',
    {
      // The test runner awaits these calls.
      allowForKnownSafeCalls: [
        { from: 'package', package: 'node:test', name: ['test', 'it', 'describe', 'suite', 'before', 'after'] },
      ],
    },
  ],
  'typescript/no-non-null-assertion': 'off',
  complexity: 'off',
};

export default defineConfig({
  plugins: ['typescript', 'oxc', 'node'],
  jsPlugins: [
    './test/lint/text-rules.js',
    './test/lint/time-rules.js',
    './test/lint/disk-rules.js',
    './test/lint/engine-rules.js',
  ],
  categories: { correctness: 'off' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  ignorePatterns: ['**/*.{svelte,js,cjs,d.ts}', 'build'],
  rules: {
    ...COMMON_RULES,
    'no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
    'prefer-const': 'error',
  },
  overrides: [
    {
      files: ['p2p/**'],
      excludeFiles: ['p2p/libp2p/**', 'p2p/node/driver.ts', 'p2p/ports.ts', 'p2p/rename.ts'],
      rules: PURE_RULES,
    },
    {
      files: ['main/{base,team,data,exchange,server}/**'],
      excludeFiles: REAL_TIME,
      rules: { 'time/no-system-time': 'error' },
    },
    {
      files: ['{main,p2p,storage}/**'],
      // They pass the system's rename to `retryingRename`.
      excludeFiles: ['main/base/disk/rename.ts', 'storage/base/rename.ts', 'p2p/libp2p/keys/durable-file.ts'],
      rules: RENAME_RULES,
    },
    { files: ['main/**'], excludeFiles: PLAIN_WRITERS, rules: { 'disk/no-plain-write': 'error' } },
    {
      files: ['main/**'],
      // `parts.ts` creates the plain engine, and `team-session.ts` applies `WRITE_STEPS` to it.
      excludeFiles: ['main/base/engine/**', 'main/server/member/{parts,team-session}.ts'],
      rules: { 'engine/no-wrapper': 'error' },
    },
    { files: ['renderer/**'], rules: WINDOW_RULES },
    {
      // The wrapper itself, and the credentials, theme and language, which the window needs before it has a key.
      files: ['renderer/client/{window-storage,preconnect,phone-dialler}.ts', 'renderer/ui/{theme,language}.svelte.ts'],
      rules: { 'no-restricted-globals': 'off' },
    },
    {
      files: ['renderer/**', 'main/desktop/**', 'main/index.ts'],
      excludeFiles: ['**/messages*.ts'],
      rules: TEXT_RULES,
    },
    { files: ['test/**'], rules: TEST_RULES },
  ],
});
