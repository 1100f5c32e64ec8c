/** The import law. `npm run check:law` enforces it; type imports count. */

/**
 * The folders of each side, from the bottom layer up. A folder imports only from earlier rows, so folders in one row
 * do not import each other. Files at the top of a side are its entry points and may import every folder.
 * The features inside one folder have no order; test/unit/house/layout.test.ts forbids cycles between them.
 */
const LAYERS = {
  p2p: [
    ['bytes'],
    ['causality'],
    ['access', 'pairing', 'product', 'ring', 'wire'],
    ['kernel'],
    ['membership'],
    ['fencing', 'quorum', 'packing', 'libp2p'],
    ['gossip', 'replica'],
    ['writes', 'listing', 'repair', 'tombstones'],
    ['reads', 'handoff', 'read-only-members'],
    ['standby'],
    ['node'],
  ],
  storage: [['base', 'cipher'], ['tables'], ['level'], ['rows'], ['parts'], ['recovery']],
  main: [
    ['contract'],
    ['shared'],
    ['base'],
    ['team'],
    ['data'],
    ['exchange'],
    ['migrations'],
    ['server'],
    ['cli', 'client'],
    ['desktop', 'embed'],
    ['scripts'],
  ],
  renderer: [
    ['ui'],
    ['client'],
    ['context'],
    ['status'],
    ['content'],
    ['workspace'],
    ['exchange'],
    ['manage'],
    ['app'],
  ],
};

const MOVE_CODE = '^main/data/(folder-)?moves/';
/** The modules of the move code that other features may import. */
const MOVES_API = [
  'moves/index',
  'folder-moves/(deletions|entries|folder-moves|forwarder|late-edits|marking|removals|routes|targets)',
].map((modules) => `^main/data/${modules}\\.ts$`);

const PRODUCT = '^(p2p|storage|main|renderer)/';
const PURE = '^p2p/(?!libp2p/|index\\.ts$)';
const DRIVER = '^p2p/node/driver\\.ts$';
const WRITE_ID = '^p2p/write-id\\.ts$';
const DATA_KEY = '^storage/cipher/data-key\\.ts$';
const ELECTRON = ['node_modules/electron/', '^electron$'];

/** @param {string} name @param {string} comment @param {object} from @param {object} to */
const forbid = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });

/** @param {string} side @param {string[]} folders */
const anyOf = (side, folders) => `^${side}/(${folders.join('|')})/`;

const layerRules = Object.entries(LAYERS).flatMap(([side, layers]) => [
  forbid(
    `${side}-folder-without-layer`,
    'Add the folder to LAYERS in .dependency-cruiser.cjs.',
    {},
    { path: `^${side}/[^/]+/`, pathNot: anyOf(side, layers.flat()) },
  ),
  ...layers.flatMap((folders, layer) =>
    folders.map((folder) =>
      forbid(
        `${side}-layer-${folder}`,
        'A folder imports only from lower layers. Move the shared part down, or pass it in as a parameter.',
        { path: `^${side}/${folder}/` },
        {
          // The top-level files of p2p/ are its ports and types, which lie below every folder.
          path: side === 'p2p' ? '^p2p/[^/]+/' : `^${side}/`,
          pathNot: anyOf(side, [folder, ...layers.slice(0, layer).flat()]),
        },
      ),
    ),
  ),
]);

module.exports = {
  forbidden: [
    ...layerRules,
    forbid('no-cycle', 'Modules in a cycle cannot be understood or tested separately.', {}, { circular: true }),
    forbid(
      'no-unresolved',
      'An unresolved import fails at run time.',
      {},
      { couldNotResolve: true, pathNot: '^(electron|svelte)' },
    ),
    forbid(
      'no-tool-in-product',
      'Every package that the product imports is bundled and shipped.',
      { path: PRODUCT, pathNot: '^main/scripts/' },
      {
        path: 'node_modules/(vite|rolldown|typescript|eslint|knip|svelte-check|electron-builder|@electron|playwright-core|fast-check|axe-core)/',
      },
    ),
    forbid('nothing-imports-test', 'Tests are not shipped.', { pathNot: '^test/' }, { path: '^test/' }),

    forbid(
      'pure-no-node',
      'The engine must run in the simulator, without clock, randomness, sockets or disk.',
      { path: PURE, pathNot: DRIVER },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'pure-no-package',
      'The engine uses one package, a stateless hash function.',
      { path: PURE },
      { dependencyTypes: ['npm', 'npm-dev', 'npm-no-pkg'], pathNot: 'node_modules/@noble/hashes/' },
    ),
    forbid(
      'pure-no-driver',
      'The driver calls the engine, never the reverse.',
      { path: PURE, pathNot: DRIVER },
      { path: [DRIVER, '^p2p/libp2p/', '^p2p/index\\.ts$'] },
    ),
    forbid(
      'bytes-import-nothing',
      'The byte codecs are the lowest layer.',
      { path: '^p2p/bytes/' },
      { path: '^p2p/', pathNot: '^p2p/bytes/' },
    ),
    forbid(
      'p2p-imports-no-side',
      'p2p defines the ports and does not know their implementations.',
      { path: '^p2p/' },
      { path: '^(storage|main|renderer)/' },
    ),
    forbid(
      'storage-imports-ports',
      'Storage implements a port. It needs only the port, the types, the codecs and the rules that select and chunk rows.',
      { path: '^storage/' },
      {
        path: '^(p2p|main|renderer)/',
        pathNot: [
          '^p2p/((buckets|ports|rename|types)\\.ts|bytes/)',
          '^p2p/causality/(retention|version-selection|object-pieces)\\.ts',
          '^p2p/product/(stays|file-keys)\\.ts',
        ],
      },
    ),

    forbid(
      'libp2p-package',
      'Only the Transport implementation depends on libp2p.',
      { pathNot: '^(p2p/libp2p|test)/' },
      { path: 'node_modules/(libp2p|@libp2p|@chainsafe|@multiformats|multiformats|it-[a-z-]+)/' },
    ),
    forbid(
      'level-package',
      'Only the Store implementation depends on LevelDB.',
      { pathNot: '^(storage|test)/' },
      { path: 'node_modules/(classic-level|abstract-level)/' },
    ),
    forbid(
      'electron-package',
      'A member also runs in plain Node.',
      { pathNot: '^(test/|main/(desktop/|index\\.ts|preload\\.ts|server/member/utility\\.ts))' },
      { path: ELECTRON },
    ),

    forbid(
      'p2p-public-api',
      'Modules outside the public API may change freely.',
      { path: '^main/' },
      {
        path: '^p2p/',
        pathNot: ['^p2p/(index|bounds|buckets|maps|ports|rename|types)\\.ts$', WRITE_ID, '^p2p/libp2p/'],
      },
    ),
    forbid(
      'storage-public-api',
      'Modules outside the public API may change freely.',
      { path: '^main/' },
      { path: '^storage/', pathNot: ['^storage/index\\.ts$', DATA_KEY] },
    ),
    forbid(
      'identity-public-api',
      'The move code hides how it decodes lineage and origins. Ask main/data/moves/index.ts about the record.',
      { path: PRODUCT, pathNot: MOVE_CODE },
      { path: MOVE_CODE, pathNot: MOVES_API },
    ),
    forbid(
      'proofs-infer-nothing',
      'The checks exist to catch the mistakes of Acts and Lineage.',
      { path: '^main/data/moves/proofs/(check|changes|units|version-graph)\\.ts$' },
      { path: '^main/data/moves/record/(acts|lineage)\\.ts$', reachable: true },
    ),
    forbid(
      'disk-and-network',
      'Features reach the disk and the network through the engine.',
      {
        path: '^main/',
        pathNot: anyOf('main', [
          'server/member',
          'base/device',
          'base/engine',
          'team',
          'exchange/backup',
          'exchange/working-copies',
        ]),
      },
      { path: '^(storage|p2p/libp2p)/', pathNot: DATA_KEY },
    ),

    forbid(
      'shared-no-node',
      'Shared code also runs in the window.',
      { path: '^main/shared/' },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'shared-no-engine',
      'Shared code knows values, not how they are stored.',
      { path: '^main/shared/' },
      { path: '^(p2p|storage)/', pathNot: WRITE_ID },
    ),
    forbid(
      'shared-no-ui',
      'Shared code also runs in the member.',
      { path: '^main/shared/' },
      { path: 'node_modules/(svelte|@codemirror)/' },
    ),
    forbid(
      'renderer-is-a-client',
      'The window imports only the contract and the shared code.',
      { path: '^renderer/' },
      { path: '^(main|p2p|storage)/', pathNot: ['^main/(contract|shared)/', WRITE_ID] },
    ),
    forbid(
      'contract-types-only',
      'The window imports only types from the contract.',
      { path: '^(renderer|main/shared)/' },
      { path: '^main/contract/', dependencyTypesNot: ['type-only'] },
    ),
    forbid(
      'renderer-no-node',
      'The window runs in a sandbox without Node.',
      { path: '^renderer/' },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'main-imports-no-window',
      'The member serves any client and depends on none.',
      { path: '^main/' },
      { path: '^renderer/' },
    ),
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '^(dist|build)/' },
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    detectJSDocImports: false,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default', 'svelte', 'types'],
      extensions: ['.ts', '.js', '.cjs', '.mjs', '.svelte', '.json'],
    },
  },
};
