/**
 * The test tiers, and what `npm test` leaves to `npm run test:full`. A file that is not listed here runs in both.
 */

export interface Tier {
  /** The folder below `test/`. */
  readonly name: string;
  /** Assumed duration of a file that has never run here. */
  readonly typicalSeconds: number;
  /** Starts real members and browsers, and mostly waits for them. */
  readonly usesProcesses?: boolean;
  /** Runs on simulated time, so it can yield the CPU to tests that have real timeouts. */
  readonly lowPriority?: boolean;
}

export const TIERS: readonly Tier[] = [
  { name: 'unit', typicalSeconds: 1 },
  { name: 'property', typicalSeconds: 2, lowPriority: true },
  { name: 'contract', typicalSeconds: 1 },
  { name: 'scenarios', typicalSeconds: 3, lowPriority: true },
  { name: 'sim', typicalSeconds: 5, lowPriority: true },
  { name: 'members', typicalSeconds: 5, lowPriority: true },
  { name: 'cluster', typicalSeconds: 20, usesProcesses: true },
  { name: 'e2e', typicalSeconds: 40, usesProcesses: true },
];

/** Files that run at once. Every file has its own ports, folders, displays and namespaces. */
export const CONCURRENCY = {
  computing: 2,
  /** Files of the tiers with `usesProcesses`. */
  waiting: 3,
  /** Further such files once the other tiers have ended and left their cores idle. */
  afterComputing: 1,
} as const;

/** These start first while there are no recorded timings, as in CI. */
export const SLOW: readonly string[] = [
  'test/sim/mutants/mutants.test.ts',
  'test/sim/sim.test.ts',
  'test/sim/product/product.test.ts',
  'test/cluster/network/lan.test.ts',
  'test/cluster/releases/released-answers.test.ts',
  'test/cluster/team/departures.test.ts',
  'test/cluster/team/ring-change.test.ts',
  'test/cluster/faults/copies.test.ts',
  'test/e2e/desktop/electron.test.ts',
  'test/e2e/window/languages.test.ts',
  'test/e2e/notes/notes.test.ts',
  'test/e2e/install/installing.test.ts',
  'test/e2e/notes/pages.test.ts',
  'test/e2e/window/states.test.ts',
  'test/e2e/notes/live.test.ts',
  'test/e2e/tables/table.test.ts',
];

/** These measure load or cause it, so they run one at a time after all other files. */
export const SERIAL: readonly string[] = [
  'test/cluster/network/flooding-peer.test.ts',
  'test/cluster/team/large-team.test.ts',
];

/** Files and folders that never share a process, in addition to those that `groups.ts` recognizes by their source. */
export const OWN_PROCESS: readonly string[] = [
  // Their harness has an `after` hook, which only the first file of a group would get.
  'test/unit/p2p/libp2p/',
];

export const FULL_ONLY: readonly { readonly reason: string; readonly files: readonly string[] }[] = [
  {
    reason: 'unit tests that start a process for each case, wait for real timeouts or search many inputs',
    files: [
      'test/property/mirror-laws.test.ts',
      'test/unit/main/base/engine/many-keys.test.ts',
      'test/unit/main/cli/cli.test.ts',
      'test/unit/main/cli/records/key-commands.test.ts',
      'test/unit/main/data/jobs/contract.test.ts',
      'test/unit/main/data/search/loose.test.ts',
      'test/unit/main/exchange/backup/chunked-files.test.ts',
      'test/unit/main/exchange/backup/daily/daily-backups.test.ts',
      'test/unit/main/exchange/backup/daily/damaged-backups.test.ts',
      'test/unit/main/exchange/exports/zip.test.ts',
      'test/unit/main/exchange/file-text/extractor.test.ts',
      'test/unit/main/exchange/imports/again.test.ts',
      'test/unit/main/exchange/other-teams/failures.test.ts',
      'test/unit/main/exchange/sheets/export-memory.test.ts',
      'test/unit/main/server/member/own-records.test.ts',
      'test/unit/p2p/libp2p/device-key.test.ts',
      'test/unit/p2p/libp2p/host.test.ts',
      'test/unit/p2p/libp2p/relay.test.ts',
      'test/unit/p2p/listing/coverage.test.ts',
      'test/unit/p2p/ring/seed-choice.test.ts',
      'test/unit/storage/parts/migration.test.ts',
    ],
  },
  {
    reason: 'the longest directed simulations; the random seeds check the same invariants',
    files: [
      'test/members/expiry-evening.test.ts',
      'test/sim/versions/going-back.test.ts',
      'test/sim/membership/gossip.test.ts',
      'test/sim/moves/moves.test.ts',
      'test/sim/handoff/pending-owners.test.ts',
      'test/sim/handoff/raise-proofs.test.ts',
      'test/sim/versions/reaping-damage.test.ts',
      'test/sim/versions/reaping.test.ts',
      'test/sim/handoff/ring-change.test.ts',
      'test/sim/plans/shrink.test.ts',
      'test/sim/requests/slow-links.test.ts',
      'test/sim/stock/stock.test.ts',
      'test/sim/handoff/version-transfer.test.ts',
    ],
  },
  {
    reason: 'clusters that wait for ring changes or failure detection in real time; the simulator covers the logic',
    files: [
      'test/cluster/faults/copies.test.ts',
      'test/cluster/exchange/daily-backups.test.ts',
      'test/cluster/team/departures.test.ts',
      'test/cluster/exchange/exports.test.ts',
      'test/cluster/exchange/imports.test.ts',
      'test/cluster/records/local-copies.test.ts',
      'test/cluster/exchange/mirror.test.ts',
      'test/cluster/faults/old-backup.test.ts',
      'test/cluster/records/reminders.test.ts',
      'test/cluster/releases/rolling-upgrade.test.ts',
      'test/cluster/team/ring-change.test.ts',
      'test/cluster/records/trash.test.ts',
    ],
  },
  {
    reason: 'the code of an earlier release, which needs the git history',
    files: [
      'test/cluster/team/access.test.ts',
      'test/cluster/records/aged-keys.test.ts',
      'test/cluster/api/batches.test.ts',
      'test/cluster/records/columns.test.ts',
      'test/cluster/records/ids.test.ts',
      'test/cluster/releases/mixed-columns.test.ts',
      'test/cluster/releases/mixed-identity.test.ts',
      'test/cluster/team/recovery.test.ts',
      'test/cluster/releases/released-member.test.ts',
    ],
  },
  {
    reason: 'unusual networks, load and rare administration',
    files: [
      'test/cluster/network/address-kinds.test.ts',
      'test/cluster/api/conditions.test.ts',
      'test/cluster/faults/damaged-parts.test.ts',
      'test/cluster/faults/damaged-table.test.ts',
      'test/cluster/network/doctor.test.ts',
      'test/cluster/exchange/evernote-memory.test.ts',
      'test/cluster/network/firewall.test.ts',
      'test/cluster/network/flooding-peer.test.ts',
      'test/cluster/faults/full-disk.test.ts',
      'test/cluster/team/key-protection.test.ts',
      'test/cluster/network/lan.test.ts',
      'test/cluster/team/large-team.test.ts',
      'test/cluster/api/mcp.test.ts',
      'test/cluster/network/neighbours.test.ts',
      'test/cluster/network/relay.test.ts',
      'test/cluster/network/same-place.test.ts',
      'test/cluster/network/silent-address.test.ts',
      'test/cluster/network/subnets.test.ts',
      'test/cluster/team/teams.test.ts',
    ],
  },
  {
    reason: 'installing, packaging and developer commands',
    files: [
      'test/cluster/api/demo.test.ts',
      'test/cluster/api/documented-commands.test.ts',
      'test/e2e/install/dev.test.ts',
      'test/e2e/install/installing.test.ts',
      'test/e2e/install/packed-app.test.ts',
      'test/e2e/install/packed-platforms.test.ts',
    ],
  },
  {
    reason: 'every screen as a reader sees it, and in German',
    files: ['test/e2e/window/languages.test.ts', 'test/e2e/team/reader.test.ts'],
  },
  {
    reason: 'screens beyond daily work; lower tiers test their logic',
    files: [
      'test/e2e/files/backups.test.ts',
      'test/e2e/tables/column-editing.test.ts',
      'test/e2e/tables/column-kinds.test.ts',
      'test/e2e/team/doctor.test.ts',
      'test/e2e/tables/due.test.ts',
      'test/e2e/tables/expiry.test.ts',
      'test/e2e/team/granting.test.ts',
      'test/e2e/tables/labels.test.ts',
      'test/e2e/window/screens.test.ts',
      'test/e2e/files/space.test.ts',
      'test/e2e/files/transfer.test.ts',
    ],
  },
  {
    reason: 'desktop integration beyond starting, merging and recovering from a crash',
    files: [
      'test/e2e/desktop/electron-desktop.test.ts',
      'test/e2e/desktop/electron-editing.test.ts',
      'test/e2e/desktop/electron-keychain.test.ts',
      'test/e2e/desktop/electron-shell.test.ts',
      'test/e2e/desktop/electron-transfer.test.ts',
      'test/e2e/desktop/electron-unlock.test.ts',
    ],
  },
  {
    reason: 'everyday jobs from start to end; lower tiers test their logic',
    files: [
      'test/e2e/tasks/assignments.test.ts',
      'test/e2e/tasks/cells.test.ts',
      'test/e2e/tasks/columns.test.ts',
      'test/e2e/tasks/comments.test.ts',
      'test/e2e/tasks/create.test.ts',
      'test/e2e/tasks/encryption.test.ts',
      'test/e2e/tasks/frame.test.ts',
      'test/e2e/tasks/links.test.ts',
      'test/e2e/tasks/notes.test.ts',
      'test/e2e/tasks/page.test.ts',
      'test/e2e/tasks/people.test.ts',
      'test/e2e/tasks/recovery.test.ts',
      'test/e2e/tasks/rows.test.ts',
      'test/e2e/tasks/status.test.ts',
      'test/e2e/tasks/undo.test.ts',
    ],
  },
  {
    reason: 'features of the window in depth; other browser tests walk their main paths',
    files: [
      'test/e2e/tables/column-forms.test.ts',
      'test/e2e/tables/cells.test.ts',
      'test/e2e/files/editing.test.ts',
      'test/e2e/team/everywhere.test.ts',
      'test/e2e/notes/finding.test.ts',
      'test/e2e/window/hostile.test.ts',
      'test/e2e/team/inviting.test.ts',
      'test/e2e/window/layers.test.ts',
      'test/e2e/notes/links.test.ts',
      'test/e2e/files/local-files.test.ts',
      'test/e2e/notes/markdown.test.ts',
      'test/e2e/notes/merging.test.ts',
      'test/e2e/tables/import-columns.test.ts',
      'test/e2e/team/names.test.ts',
      'test/e2e/team/neighbours.test.ts',
      'test/e2e/notes/pages.test.ts',
      'test/e2e/window/states.test.ts',
      'test/e2e/notes/writing.test.ts',
    ],
  },
];

export interface Shortening {
  readonly reason: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Runs only the tests whose title contains one of these strings. A string that matches no test fails the file. */
  readonly only?: readonly string[];
}

function mainPath(...only: string[]): Shortening {
  return { reason: 'only the main path', only };
}

/** Files of which `npm test` runs a part. */
export const SHORTENED: Readonly<Record<string, Shortening>> = {
  'test/unit/main/exchange/other-teams/copies.test.ts': mainPath(
    'a note moves with its pictures, a',
    'a folder takes its columns, ids, counts',
    'a move goes on after a restart,',
  ),
  'test/cluster/records/counts.test.ts': mainPath('additions at both members at once all count'),
  'test/cluster/records/moves.test.ts': mainPath('a moved note keeps its history, and links'),
  'test/members/backup-identity.test.ts': mainPath(
    'are brought back under their new titles',
    'a later backup is previewed by title',
  ),
  'test/members/disks.test.ts': mainPath('a working copy of a departed record', 'a save that may not have seen'),
  'test/members/evening-files.test.ts': mainPath(
    'a part comes from any device',
    'a keeper finds a new',
    'devices fill',
  ),
  'test/members/folder-moves.test.ts': mainPath(
    'additions and deletions made apart follow',
    'a mirror follows its bucket',
    "a moved row's columns come along",
  ),
  'test/members/freeing-files.test.ts': mainPath('a deleted file is freed'),
  'test/members/imports-again.test.ts': mainPath('change only what changed in them'),
  'test/members/origins.test.ts': mainPath('a record from before level 2', 'a retried creation'),
  'test/cluster/records/file-text.test.ts': mainPath('every member finds the words of a PDF'),
  'test/e2e/files/files.test.ts': mainPath('a photo is added, shown and downloaded'),
  'test/e2e/tables/forms.test.ts': mainPath('a record can be edited by keyboard;'),
  'test/e2e/files/moving-in.test.ts': mainPath('a dropped folder is previewed, imported and'),
  'test/e2e/notes/note-page.test.ts': mainPath(
    'the outline leads to a heading by',
    'a note starts from a template, whose',
    'tags are completed, opened by a click',
  ),
  'test/e2e/tables/table.test.ts': mainPath(
    'records open as a table that can',
    'a spreadsheet is checked, imported and opened',
  ),
  'test/e2e/team/teams.test.ts': mainPath('a browser adds “Only me”, moves a note'),
  'test/e2e/team/trust.test.ts': mainPath(
    'history compares a note’s lines, restores versions',
    'a folder can be restored to an earlier time,',
    'a history says if it is limited,', // Sets up a bucket for the next test.
    'the trash shows who deleted what, and',
    'badge and list show where the copies',
  ),
  'test/e2e/tables/views.test.ts': mainPath('a saved view reaches a teammate, and'),
  'test/cluster/api/client.test.ts': {
    reason: 'without restarts and the largest batches',
    only: [
      'connect says why it fails',
      'JSON, text, bytes and files read back',
      'a put or delete replaces what the',
      'tasks that share a client keep each',
      'update merges siblings with their base and',
      'concurrent additions at two members all survive',
      'whose answer is lost',
      'retries wait for Retry-After, and end',
      'an abort or close ends a request,',
      'its own context',
      'until it is aborted',
    ],
  },
  'test/e2e/notes/live.test.ts': {
    reason: 'without crossing saves and typing in tables',
    only: [
      'a note is saved automatically and shows',
      'two people write in one note and',
      'two people tick one checklist without a',
      'unsaved typing is never safe to close',
      'each sees what the other types before',
    ],
  },
  'test/e2e/notes/tidying.test.ts': {
    reason: 'only moving, duplicating and deleting several notes',
    only: ['chosen notes are dragged into a folder,', 'taps choose what is duplicated and deleted,'],
  },
  'test/e2e/notes/following.test.ts': {
    reason: 'only a rename and an edit made apart',
    only: ['a sentence typed apart follows a rename,'],
  },
  'test/sim/sim.test.ts': {
    reason: 'the first 60 random seeds, without the regression seeds',
    env: { SIM_SEEDS: '60' },
    only: ['seeds 1 to', 'a run is determined', 'a plan survives', 'an empty plan'],
  },
  'test/members/aged-keys.test.ts': {
    reason: 'without the backup, the mirror and the reused title',
    only: ['a record of 60,000 boots', 'a token outlives', 'a write is refused', 'a device that was away'],
  },
  'test/sim/versions/packing.test.ts': { reason: 'the first 6 random seeds', env: { SIM_SEEDS: '6' } },
  'test/sim/access/seeds.test.ts': { reason: 'the first 4 random seeds', env: { SIM_SEEDS: '4' } },
  'test/sim/mutants/mutants.test.ts': {
    reason: 'one quickly caught mutant for each invariant but A2 to A5',
    only: [
      'a key is called absent by too few owners', // I1
      'what others say of members is ignored', // I2
      'deletions are reaped at the first consent', // I3
      'a large merge remembers one of its replaced writes', // I4
      'a copy is reported that was not made', // I5
      'an object is merged into another key', // I6
      'a joiner claims everything before its disk has it', // I7
      'requests that were given up are kept', // I8
      'a merge replaces none of the versions it joins', // I9
      'replicate is trusted', // A1
      'all stores write under one actor', // dots
      'requests are answered twice', // replies
      'every invariant has a mutant',
    ],
  },
};
