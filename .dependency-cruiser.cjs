/** The dependency law: who may know whom, and why. `npm run deps` holds it. */
const PURE = '^p2p/(?!libp2p/|index\\.ts$)';
const DRIVER = '^p2p/node/driver\\.ts$';

/** @param {string} name @param {string} comment @param {object} from @param {object} to */
const forbid = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });

/** The engine from the ground up. A folder imports only from lower layers, so folders of one layer do not know each other. */
const LAYERS = [
  ['bytes'],
  ['causality'],
  ['pairing', 'ring', 'wire'],
  ['kernel'],
  ['membership'],
  ['fencing', 'quorum', 'libp2p'],
  ['gossip', 'replica'],
  ['writes', 'listing', 'repair', 'tombstones'],
  ['reads', 'handoff'],
  ['node'],
];
const downward = LAYERS.slice(0, -1).flatMap((folders, layer) =>
  folders.map((folder) => {
    const others = LAYERS.slice(layer)
      .flat()
      .filter((other) => other !== folder);
    return forbid(
      `down-from-${folder}`,
      'What a folder needs of a higher one, it is handed.',
      { path: `^p2p/${folder}/` },
      { path: `^p2p/(${others.join('|')})/` },
    );
  }),
);

module.exports = {
  forbidden: [
    forbid(
      'no-circle',
      'A circle has no order: neither part can be understood, tested or changed alone. Types count: a file means what the files below it mean.',
      {},
      { circular: true },
    ),
    forbid(
      'no-unresolved',
      'What cannot be found at build time fails at a person’s desk.',
      {},
      { couldNotResolve: true, pathNot: '^(electron|svelte)' },
    ),
    forbid(
      'no-tool-in-product',
      'Every package that the product imports is bundled into it, so a tool would be shipped to everybody.',
      { path: '^(p2p|storage|main|renderer)/', pathNot: '^main/(build(-lock)?|licences|deb|pack)\\.ts$' },
      {
        path: 'node_modules/(vite|rolldown|typescript|eslint|knip|svelte-check|electron-builder|@electron|playwright-core|fast-check|axe-core)/',
      },
    ),
    forbid(
      'nothing-imports-test',
      'The product must not lean on what is not shipped.',
      { pathNot: '^test/' },
      { path: '^test/' },
    ),

    forbid(
      'pure-no-node',
      'The core runs the same in the simulator: no clock, timer, chance, socket or disk can come in.',
      { path: PURE, pathNot: DRIVER },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'pure-no-package',
      'The only code of others in the core is a hash function and the differences of two lists, which have no state.',
      { path: PURE },
      { dependencyTypes: ['npm', 'npm-dev', 'npm-no-pkg'], pathNot: 'node_modules/(@noble/hashes|node-diff3)/' },
    ),
    forbid(
      'pure-no-driver',
      'The driver turns the core; the core does not know that it is turned.',
      { path: PURE, pathNot: DRIVER },
      { path: [DRIVER, '^p2p/libp2p/', '^p2p/index\\.ts$'] },
    ),
    forbid(
      'bytes-know-nothing',
      'Bytes are the ground of everything.',
      { path: '^p2p/bytes/' },
      { path: '^p2p/', pathNot: '^p2p/bytes/' },
    ),
    forbid(
      'merging-knows-values',
      'Members and windows merge by the same code: it knows what people wrote, and nothing of how it is kept.',
      { path: '^p2p/merging/' },
      { path: '^(p2p|storage|main|renderer)/', pathNot: '^p2p/merging/' },
    ),
    ...downward,

    forbid(
      'libp2p-only-in-its-room',
      'The network is one leaf behind the Transport port; elsewhere nothing may depend on libp2p’s version.',
      { pathNot: '^(p2p/libp2p|test)/' },
      { path: 'node_modules/(libp2p|@libp2p|@chainsafe|@multiformats|multiformats|it-[a-z-]+)/' },
    ),
    forbid(
      'level-only-in-storage',
      'The database is one leaf behind the Store port.',
      { pathNot: '^(storage|test)/' },
      { path: 'node_modules/(classic-level|abstract-level)/' },
    ),
    forbid(
      'electron-only-in-main',
      'A member runs without a window: in plain Node, in the command line, in tests.',
      { pathNot: '^(main|test)/' },
      { path: ['node_modules/electron/', '^electron$'] },
    ),
    forbid(
      'member-without-electron',
      'The member process is the same under Electron and under Node.',
      { path: '^main/(api|member)/', pathNot: '^main/member/utility\\.ts$' },
      { path: ['node_modules/electron/', '^electron$'], dependencyTypesNot: ['type-only'] },
    ),

    forbid(
      'p2p-knows-no-leaf',
      'p2p owns the ports; who implements them is the composition root’s matter.',
      { path: '^p2p/' },
      { path: '^(storage|main|renderer)/' },
    ),
    forbid(
      'storage-knows-only-ports',
      'Storage implements a port: it needs the port, the nouns, the byte codec, the rule of what history keeps and where an object can be cut, not the engine.',
      { path: '^storage/' },
      {
        path: '^(p2p|main|renderer)/',
        pathNot: '^p2p/(ports\\.ts|types\\.ts|bytes/|causality/(retention|object-pieces)\\.ts)',
      },
    ),
    forbid(
      'p2p-by-its-door',
      'What the door does not show may change freely. The libp2p leaf has a door of its own for the composition root, and merging is for all.',
      { path: '^(main|renderer)/' },
      { path: '^p2p/', pathNot: ['^p2p/(index|bounds|ports|types)\\.ts$', '^p2p/(libp2p|merging)/'] },
    ),
    forbid(
      'libp2p-by-the-root',
      'Only the composition root joins the engine with the network.',
      { path: '^main/', pathNot: '^main/member/' },
      { path: '^p2p/libp2p/' },
    ),
    forbid(
      'storage-by-its-door',
      'What the door does not show may change freely.',
      { path: '^(p2p|main|renderer)/' },
      { path: '^storage/', pathNot: '^storage/index\\.ts$' },
    ),
    forbid(
      'storage-by-the-root',
      'Only the composition root joins the engine with the disk.',
      { path: '^main/', pathNot: '^main/member/' },
      { path: '^storage/' },
    ),

    forbid(
      'renderer-knows-the-contract',
      'The window is a client like any other: it knows the contract, how values merge, and nothing behind it.',
      { path: '^renderer/' },
      { path: '^(main|p2p|storage)/', pathNot: ['^main/(api|desktop)/contract\\.ts$', '^p2p/merging/'] },
    ),
    forbid(
      'renderer-types-only',
      'Code of the member in the window would be code that runs twice.',
      { path: '^renderer/' },
      { path: '^main/', dependencyTypesNot: ['type-only'] },
    ),
    forbid(
      'renderer-no-node',
      'The page runs in a sandbox without Node.',
      { path: '^renderer/' },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'main-knows-no-window',
      'The member serves any client; it knows none.',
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
