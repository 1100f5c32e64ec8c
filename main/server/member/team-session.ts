/** Starts and stops everything that a member runs while it is in a team: the engine, the network and the features. */
import { COLUMNS_BUCKET } from '../../../p2p/index.ts';
import { isReader, whenWritable } from '../../base/engine/access.ts';
import type { TableSchema } from '../../contract/index.ts';
import { Feed } from '../../data/changes/feed.ts';
import { readLocalSchema } from '../../data/columns/schemas.ts';
import { SCHEMAS } from '../../data/columns/schema-registers.ts';
import { CommentTimes } from '../../data/comments/comment-times.ts';
import { reportComments } from '../../data/comments/events.ts';
import { Counts } from '../../data/counts/counts.ts';
import { storeSidesForMove } from '../../data/disputes/dispute.ts';
import { startExpiry } from '../../data/expiry/passes.ts';
import type { ExpiryPorts } from '../../data/expiry/scan.ts';
import { RULES } from '../../data/expiry/rules.ts';
import { beginTable } from '../../data/folders/made-folders.ts';
import { type MovingKeys, startRepairs } from '../../data/moves/index.ts';
import { FileTexts } from '../../exchange/file-text/file-texts.ts';
import { Collector } from '../../data/files/collector.ts';
import { roomForFiles } from '../../data/files/disk-room.ts';
import { Files } from '../../data/files/files.ts';
import { FolderMoves } from '../../data/folder-moves/folder-moves.ts';
import { Forwarder } from '../../data/folder-moves/forwarder.ts';
import { completeLateEdits } from '../../data/folder-moves/late-edits.ts';
import { TITLES } from '../../data/folders/titles.ts';
import { updateIds } from '../../data/ids/updater.ts';
import { BucketNames } from '../../data/index-queries/bucket-names.ts';
import { IndexQueries } from '../../data/index-queries/index-queries.ts';
import { type JobRunner, Jobs } from '../../base/runtime/jobs.ts';
import { type ChoiceRenames, openChoiceRenames } from '../../data/bulk/choice-rename.ts';
import { tableChangeKind, type TableChangeState } from '../../data/bulk/table-change.ts';
import { sheetImportKind, type SheetState } from '../../exchange/sheets/sheet-job.ts';
import { type FolderExports, startFolderExports } from '../../exchange/exports/folder-exports.ts';
import { type Duplicates, openDuplicates } from '../../exchange/duplicates/duplicates.ts';
import { type Imports, startImports } from '../../exchange/imports/imports.ts';
import { type Bulk, startBulk } from '../../data/bulk/bulk.ts';
import { type KeepBothJobs, keepBothKind } from '../../exchange/working-copies/keep-both-job.ts';
import { Presence } from '../../exchange/working-copies/presence.ts';
import { Mirrors } from '../../exchange/mirror/mirrors.ts';
import { sharedFollowing } from '../../base/engine/shared-following.ts';
import { trackFailedProofs } from '../../base/engine/failed-proofs.ts';
import { LocalFiles } from '../../data/files/local/local-files.ts';
import { Parts as FileParts } from '../../data/files/parts.ts';
import { UnreplicatedFiles } from '../../data/files/unreplicated-files.ts';
import { Restores } from '../../data/history/restore.ts';
import { BackupRestores, type BackupSources } from '../../exchange/backup/restores.ts';
import { People, withPeople } from '../../data/people/people.ts';
import { ALIASES } from '../../data/people/aliases.ts';
import { Inbox } from '../../data/inbox/inbox.ts';
import { NoticeSender } from '../../data/inbox/notice-sender.ts';
import { followLateLinks, type WriteListeners } from '../../data/links/late-links.ts';
import { readRowTitles } from '../../data/queries/row-titles.ts';
import { Links } from '../../data/links/links.ts';
import { NotePictures } from '../../data/links/note-pictures.ts';
import { returnPictures } from '../../data/links/returning-pictures.ts';
import type { Reminders } from '../../data/reminders/reminders.ts';
import { startReminders } from '../../data/reminders/start.ts';
import { IndexUse } from '../../data/search/index-use.ts';
import { type Listings, openListings } from '../../data/search/listings.ts';
import { openRingSearch, type RingSearch } from '../../data/search/ring-search.ts';
import { openSearch, type Search } from '../../data/search/search.ts';
import { SearchSwitches, SWITCHES } from '../../data/search/switches.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { eraseEmptiedComments } from '../../data/trash/comment-eraser.ts';
import { Emptyings } from '../../data/trash/emptyings.ts';
import { purgeEmptiedText } from '../../data/trash/purges.ts';
import { ReceivedMarkers } from '../../data/trash/received-markers.ts';
import { AutoMerge } from '../../data/records/auto-merge.ts';
import { parsePageKey } from '../../data/places/pages.ts';
import { RowCache } from '../../data/records/row-cache.ts';
import type { Engine, TeamCredentials } from '../../base/engine/engine.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { withSteps } from '../../base/engine/steps.ts';
import { EXPIRY_BUCKET, ORDER_BUCKET, TITLES_BUCKET } from '../../base/formats/internal-buckets.ts';
import { type OpenTeam, openTeam, type TeamInit } from '../../team/open-team.ts';
import { PhoneOrders, type PhoneSource } from '../../team/reports/phone-orders.ts';
import { TEAM_SETTINGS, TeamTitle } from '../../team/title.ts';
import { migrateDataFolder } from '../../migrations/data-folder.ts';
import { migrateLedger } from '../../migrations/mirror-ledger.ts';
import { repairReturnedRows } from '../../migrations/returned-rows.ts';
import { separateRivalFiles } from '../../migrations/rival-files.ts';
import { WRITE_STEPS } from './write-steps.ts';

export interface TeamSession extends OpenTeam {
  /** Stopping it ends the session. */
  readonly scope: Scope;
  readonly credentials: TeamCredentials;
  readonly engine: Engine;
  readonly teamTitle: TeamTitle;
  readonly bucketNames: BucketNames;
  readonly rows: RowCache;
  readonly feed: Feed;
  readonly search: Search;
  readonly switches: SearchSwitches;
  readonly indexQueries: IndexQueries;
  readonly links: Links;
  readonly pictures: NotePictures;
  readonly listings: Listings;
  readonly ringSearch: RingSearch;
  readonly people: People;
  readonly phoneOrders: PhoneOrders;
  readonly local: LocalFiles;
  readonly merging: Pick<AutoMerge, 'merge'>;
  readonly moves: MovingKeys;
  readonly folderMoves: FolderMoves;
  readonly forwarder: Pick<Forwarder, 'follow'>;
  readonly jobs: Jobs;
  readonly bulk: Bulk;
  readonly tableChanges: JobRunner<TableChangeState>;
  readonly choiceRenames: ChoiceRenames;
  readonly keepBothJobs: KeepBothJobs;
  readonly sheets: JobRunner<SheetState>;
  readonly imports: Imports;
  readonly duplicates: Duplicates;
  readonly restores: Restores;
  readonly backupRestores: BackupRestores;
  readonly folderExports: FolderExports;
  readonly mirrors: Mirrors;
  readonly presence: Presence;
  readonly counts: Counts;
  readonly commentTimes: CommentTimes;
  readonly inbox: Inbox;
  readonly reminders: Reminders;
  readonly emptyings: Emptyings;
  readonly expiry: ExpiryPorts;
  readonly files: Files;
  readonly documents: FileTexts;
  readonly collector: Pick<Collector, 'free'>;
  localSchema(bucket: string): Promise<TableSchema>;
  beginTable(bucket: string, schema: TableSchema): Promise<void>;
}

export interface SessionInit extends TeamInit, PhoneSource {
  readonly backups: BackupSources;
}

/** Resolves when the engine is ready. The network starts in the background. */
export function startSession(parent: Scope, init: SessionInit): Promise<TeamSession> {
  return parent.child().start((scope) => startParts(scope, init));
}

/** Each group uses the earlier ones. The scope stops the parts in reverse order. */
async function startParts(scope: Scope, init: SessionInit): Promise<TeamSession> {
  const { credentials, store, identity, options } = init;
  const checkedJobs = await migrateDataFolder(scope, store, credentials.team.id);
  const team = await openTeam(scope, init);
  const engines = await openEngines(scope, init, team);
  const device = { store, self: identity.signer.member, dataDir: options.dataDir, team: credentials.team.id };
  const base = { ...team, ...engines, device };
  const records = { ...base, ...(await startRecords(scope, base)) };
  const work = { ...records, ...(await startJobs(scope, records, init.backups, checkedJobs)) };
  const parts = { ...work, ...startBackgroundWork(scope, work) };
  const { marking, withLocalCopies: engine } = engines;
  for (const source of [COLUMNS_BUCKET, EXPIRY_BUCKET])
    scope.onStop(engine.onKeyChange(source, (bucket) => scope.emit({ type: 'schema', bucket })));
  scope.onStop(engine.onKeyChange(TITLES_BUCKET, (bucket) => scope.emit({ type: 'title', bucket })));
  scope.onStop(
    engine.onKeyChange(ORDER_BUCKET, (key) => {
      const page = parsePageKey(key);
      if (page !== undefined) scope.emit({ type: 'order', bucket: page.table, page: page.id });
    }),
  );
  parts.folderMoves.deletions.announce(scope);
  scope.onStop(parts.switches.onChange((bucket) => scope.emit({ type: 'schema', bucket })));
  const feed = new Feed(scope, { engine: marking, ownership: team.membership.ownership, log: store.changes });
  const localSchema = (bucket: string) => readLocalSchema(marking, store, bucket);
  return { ...parts, scope, credentials, engine, feed, localSchema, beginTable: beginTable.bind(undefined, marking) };
}

type WithEngines = OpenTeam &
  Awaited<ReturnType<typeof openEngines>> & {
    readonly device: Pick<SessionInit, 'store'> & Readonly<Record<'self' | 'dataDir' | 'team', string>>;
  };
type WithRecords = WithEngines & Awaited<ReturnType<typeof startRecords>>;
type WithJobs = WithRecords & Awaited<ReturnType<typeof startJobs>>;

/** Files, search, merging and links. */
async function startRecords(scope: Scope, parts: WithEngines) {
  const { device, plain, marking: engine, membership, local, folderMoves, linkWrites } = parts;
  const { bucketNames, switches } = parts;
  const { store, self, dataDir } = device;
  const roomBytes = (): Promise<number> => roomForFiles(dataDir);
  // A join is nobody's change, so it needs no access and must not get the marks of a moved bucket.
  for (const registers of [SCHEMAS, TITLES, RULES, ALIASES, SWITCHES]) registers.keepJoined(scope, plain, self);
  reportComments(scope, engine);
  const unreplicated = await UnreplicatedFiles.open(scope, { store, parts: new FileParts(engine) });
  const files = new Files({ engine, roomBytes, local: local.copies, team: local.team, unreplicated });
  const documents = new FileTexts(scope, { engine, files, self });
  const { partitions } = engine;
  const use = await IndexUse.open(scope, device);
  const search = openSearch(scope, { ...device, partitions, engine, comments: engine, switches, documents, use });
  const indexQueries = new IndexQueries(scope, {
    engine: plain,
    ring: membership.indexRing,
    bucketNames,
    switches,
    self,
    search,
  });
  const keysOf = (one: Engine) => ({ ...openKeys(one, { files }), self, storeSides: storeSidesForMove });
  const awaitDeleted = await startRepairs(scope, { engine, store, keys: keysOf(engine), self });
  const portsOf = (one: Engine) => ({ ...keysOf(one), awaitDeleted });
  const moves = portsOf(engine);
  const merging = new AutoMerge(scope, { engine, moves, isPaused: () => isReader(engine), self });
  const rows = new RowCache(scope, { engine, store, ownership: membership.ownership });
  const links = new Links({
    engine,
    search,
    switches,
    indexQueries,
    readTitles: (bucket) => readRowTitles({ engine, rows }, bucket),
  });
  completeLateEdits(scope, { engine, ports: moves, links, search, moves: folderMoves });
  const onDeadLink = await returnPictures(scope, { engine, store, keys: moves, links, search, self });
  followLateLinks(scope, { engine, store, self, ports: moves, links, linkWrites, onDeadLink });
  separateRivalFiles(scope, { engine, store, self, ports: moves, links });
  const pictures = await NotePictures.open(scope, { engine, store, keys: moves, links });
  const listings = openListings(search, indexQueries);
  const ringSearch = openRingSearch(search, indexQueries);
  return {
    roomBytes,
    files,
    documents,
    search,
    indexQueries,
    portsOf,
    moves,
    merging,
    rows,
    links,
    pictures,
    listings,
    ringSearch,
  };
}

/** The operations that continue after a restart. */
async function startJobs(scope: Scope, parts: WithRecords, backups: BackupSources, checked: ReadonlySet<string>) {
  const { device, marking: engine, withLocalCopies, network, level, folderMoves } = parts;
  const { files, search, portsOf, moves, rows, links, pictures, roomBytes, switches } = parts;
  const jobs = new Jobs(scope, {
    ...device,
    checked,
    online: network.online,
    writable: whenWritable(engine),
    hasLeft: () => engine.standing().status === 'left',
    earliestMs: () => engine.earliestMs(),
  });
  const movePorts = { ...device, engine, portsOf, links };
  const forwarder = await Forwarder.open(scope, { ...movePorts, search, moves: folderMoves, level });
  const propertyPorts = { switches, quotas: files.folders };
  const bulk = await startBulk(scope, { ...movePorts, jobs, rows, pictures, folderMoves, forwarder, ...propertyPorts });
  const expiry = { ...device, engine, links };
  const undoPorts = { engine: withLocalCopies, files, links, log: scope.log };
  const tableChanges = await jobs.open(tableChangeKind({ ...undoPorts, pictures }));
  const choiceRenames = await openChoiceRenames(jobs, undoPorts);
  const keepBothJobs = await jobs.open(keepBothKind({ ...undoPorts, moves }));
  const sheets = await jobs.open(sheetImportKind({ ...undoPorts, rows, moves, folderMoves }));
  const restores = await Restores.open(jobs, { ...undoPorts, folderMoves, forwarder });
  const backupRestores = await BackupRestores.open(jobs, {
    ...undoPorts,
    ...backups,
    expiry,
    roomBytes,
    teamId: device.team,
  });
  const imports = await startImports(jobs, { ...undoPorts, self: device.self });
  const duplicates = await openDuplicates(jobs, { ...undoPorts, ...propertyPorts, folderMoves, self: device.self });
  const folderExports = await startFolderExports(jobs, { engine: withLocalCopies, files });
  const exchange = { sheets, backupRestores, imports, duplicates, folderExports };
  return { ...exchange, jobs, forwarder, bulk, expiry, tableChanges, choiceRenames, keepBothJobs, restores };
}

/** The features that watch the data or the clock. */
function startBackgroundWork(scope: Scope, parts: WithJobs) {
  const { device, marking: engine, level, folderMoves, people, received } = parts;
  const { files, search, portsOf, moves, merging, bulk, expiry } = parts;
  const { store, self } = device;
  const presence = new Presence(scope, engine, self);
  const mirrors = new Mirrors(scope, {
    ...device,
    presence,
    engine,
    folderMoves,
    ownership: parts.newFollower(),
    portsOf,
    files,
    jobs: bulk,
    migrateLedger,
    merge: (name) => merging.merge(name),
  });
  const collector = new Collector(scope, {
    engine,
    parts: files.parts,
    self,
    hasOlderWriter: () => level.earlyWriters().length > 0,
    earliestMs: () => engine.earliestMs(),
  });
  const counts = new Counts(scope, { engine, store, self });
  updateIds(scope, { engine, isPaused: () => isReader(engine), self });
  repairReturnedRows(scope, engine, store);
  const { indexQueries, newFollower } = parts;
  const reminders = startReminders(scope, { engine, indexQueries, newFollower, store, search, moves, people });
  const inbox = new Inbox(scope, { engine, indexQueries, newFollower, store, search, people, self });
  const commentTimes = new CommentTimes(scope, engine);
  const emptyings = new Emptyings(scope, { engine, store, received, self, free: (ids) => collector.free(ids) });
  eraseEmptiedComments(scope, { engine, store, self });
  purgeEmptiedText(scope, { received, store, search });
  startExpiry(scope, expiry);
  return { mirrors, presence, collector, counts, reminders, inbox, commentTimes, emptyings };
}

/**
 * Builds the three engines that features use, with the parts that their steps need, and starts the network.
 *
 *     plain             runs commands as they are
 *     marking           also passes writes through `WRITE_STEPS`, and resolves people's former names
 *     withLocalCopies   also answers from this device's copies while a key's owners are offline
 */
async function openEngines(scope: Scope, init: SessionInit, team: OpenTeam) {
  const { credentials, store } = init;
  const { dataDir } = init.options;
  const self = init.identity.signer.member;
  const { membership, network } = team;
  const bucketNames = new BucketNames(scope, { engine: membership.engine, ring: membership.indexRing, store });
  const plain: Engine = {
    ...membership.engine,
    hasReportedKeys: (bucket) => bucketNames.has(bucket),
    failedProofs: trackFailedProofs(scope.log),
  };
  const folderMoves = await FolderMoves.open(scope, { engine: plain, store, team: credentials.team });
  const switches = await SearchSwitches.open(scope, { engine: plain, store });
  TEAM_SETTINGS.keepJoined(scope, plain, self, credentials.team.id);
  const teamTitle = await TeamTitle.open(scope, { engine: plain, store, team: credentials.team });
  const phoneOrders = new PhoneOrders(scope, { ...init, engine: plain, reports: team.reports, self });
  const people = new People(scope, { engine: plain, reports: team.reports, phoneOrders, self });
  const linkWrites: WriteListeners = new Set();
  const notices = new NoticeSender(scope, { engine: plain, store, people, self });
  await notices.resume();
  const steps = WRITE_STEPS.map((create) => create({ folderMoves, linkWrites, notices }));
  const marking = withSteps(withPeople(plain, people), steps);
  const received = await ReceivedMarkers.open(marking, store, scope.files);
  network.start();

  const newFollower = sharedFollowing(membership.ownership);
  const local = await LocalFiles.open(scope, {
    engine: marking,
    folderMoves,
    ownership: newFollower(),
    store,
    dataDir,
    team: credentials.team,
    self,
    roomBytes: () => roomForFiles(dataDir),
    isDirect: (member) => network.routes().get(member) === null,
    serve: membership.serveCopies,
    keepsEverything: init.options.keepEverything,
  });
  received.eraseCopiesWith((versions) => local.forget(versions));
  const engines = { plain, marking, withLocalCopies: withSteps(marking, [local.step]) };
  return {
    ...engines,
    folderMoves,
    phoneOrders,
    people,
    received,
    local,
    newFollower,
    linkWrites,
    bucketNames,
    switches,
    teamTitle,
  };
}
