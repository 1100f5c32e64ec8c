/** Classifies every GET and POST of the OpenAPI document by its `operationId`, for `whole-answers.test.ts`. */
import type { Device } from './virtual-team.ts';
import type { Sample } from './whole-answers-data.ts';

export interface Probe {
  readonly path: string | ((device: Device) => Promise<string>);
  /** Makes the request a POST. */
  readonly body?: object;
  /** The whole answer must match, so that two empty answers cannot pass as equal. */
  readonly shows: RegExp;
  /** Fields that describe the answering device or the ring, at any depth. They are neither compared nor marks. */
  readonly ignores?: readonly string[];
  /** The list whose order may differ, because a member that has every key breaks ties by its own index. */
  readonly unordered?: string;
}

const names = (text: string): readonly string[] => text.trim().split(/\s+/);

/** These report the device's own settings, files and jobs. */
export const ABOUT_THIS_DEVICE = names(`
  activity awaitFileImport awaitFolderExport awaitJob awaitTeamCopy backups dataEncryption doctor door edits exportKept
  fileImports folderExports health invites job jobs keptChanges listBackups localCopies localFile machine metrics
  mirrors neighbours openApi phones phoneTls readiness readInvite relay status teamAccess teamCopies teams tokens`);

/** These report the devices and their activity as this one sees them, so they differ between the compared teams. */
export const ABOUT_THE_DEVICES = names('emptying keepers members merging recovery ring');

/** These follow the member's own store, so they must say that it has only a share. */
export const FEEDS = {
  watch: ['/v1/watch', '/v1/watch?bucket=notes', '/v1/watch?since=now'],
  changes: ['/v1/changes', '/v1/changes?bucket=notes'],
};

/** The POSTs that change something, or start a job. */
export const ACTIONS = names(`
  addComment addPhone addTeam answerDoor answerPlainBackups answerMirror releaseMirrorFile askNeighbour confirmWords createRecovery createTeam createToken
  dial duplicate duplicateFolder edit forgetAddress importBackup importSheet invite join keepBoth keepTitle leave
  markDone markRead mergePeople move openTeam removeMember removeMembers renameChoices repair restoreBackup
  reopenComment resolveComment restoreComment runBackup runFileImport runTeamCopy separatePerson startDeletion startFileImport startFolderExport
  startMove startTableChange startTeamCopy stopFileImport stopFolderExport stopJob stopTeamCopy undelete undoDone
  undoFileImport undoJob undoTeamCopy useRecovery`);

const NOTES = '/v1/buckets/notes';
const STOCK = '/v1/buckets/stock';
const QUORUM = ['replies', 'acks', 'needed'];

/** The requests for each route that reads the team's data. */
export function probesOf(sample: Sample): Readonly<Record<string, readonly Probe[]>> {
  const note = `${NOTES}/keys/${sample.note}`;
  const row = `${STOCK}/keys/${sample.row}`;
  const link = async ({ member }: Device) => `/${(await member.dispatch.call('linkFile', sample.image)).path}`;
  return {
    get: [{ path: note, shows: /harvest/ }],
    download: [{ path: link, shows: /Pixels/ }],
    uploadProgress: [{ path: `${NOTES}/keys/Film.mp4/upload?upload=film`, shows: /"received":[1-9]/ }],
    // Each owner keeps its own history, so `partial` names every offline owner. No version may be missing even then.
    history: [{ path: `${note}/history`, shows: /Draft/, ignores: [...QUORUM, 'partial', 'owners'] }],
    batch: [{ path: `${NOTES}/batch`, body: { gets: sample.notes }, shows: /harvest/, ignores: QUORUM }],
    joined: [
      {
        path: `${NOTES}/joined`,
        body: { calls: [{ method: 'GET', key: sample.note }] },
        shows: /harvest/,
        ignores: QUORUM,
      },
    ],
    placement: [
      { path: `${note}/placement`, shows: /"dots":\["/, ignores: ['primaries', 'fallbacks', 'holders', 'silent'] },
    ],
    keys: [
      { path: `${NOTES}/keys?deleted=true&storedAt=true`, shows: /Deleted4/ },
      { path: `${STOCK}/keys?here=true&storedAt=false`, shows: /Row4/ },
    ],
    localFiles: [{ path: `${STOCK}/local`, shows: /Row4/, ignores: ['state', 'size', 'bytesHere'] }],
    conflicts: [{ path: '/v1/conflicts', shows: /Disputed4/ }],
    buckets: [{ path: '/v1/buckets', shows: /solo/ }],
    teamId: [{ path: '/v1/team-id', shows: /"teamId":"\w/ }],
    getBucket: [{ path: '/v1/buckets/folder', shows: /"n":"all"/ }],
    teamTitle: [{ path: '/v1/team/title', shows: /Joinery/ }],
    folderTitle: [{ path: `${STOCK}/title`, shows: /Tools/ }],
    folderTitles: [{ path: '/v1/folder-titles', shows: /Tools/ }],
    findFolder: [{ path: '/v1/folder-titles/solo', shows: /"existing":\["solo"/ }],
    folderFiles: [{ path: `${NOTES}/files`, shows: /"totalBytes":[1-9].*5000000/ }],

    columns: [{ path: `${STOCK}/columns`, shows: /Barn/ }],
    views: [{ path: `${STOCK}/views`, shows: /Week/ }],
    queryRecords: [{ path: `${STOCK}/records?sort=-count`, shows: /Ladder.*Row4/ }],
    rowTitles: [
      { path: `${STOCK}/row-titles`, body: { title: 'Ladder' }, shows: /Ladder/ },
      { path: `${STOCK}/row-titles`, body: { keys: sample.rows }, shows: /Ladder/ },
    ],
    resolveFields: [
      {
        path: `${STOCK}/keys/Row4/resolve-fields`,
        body: { fields: [{ field: 'Needs', to: '"Ladder"' }] },
        shows: new RegExp(sample.rowId!),
      },
    ],
    movements: [{ path: `${row}/movements`, shows: /"amount":7/ }],
    recordIds: [{ path: `${STOCK}/ids`, body: { keys: [sample.row] }, shows: new RegExp(sample.rowId!) }],
    resolveIds: [{ path: '/v1/ids', body: { ids: [sample.rowId, sample.movedId] }, shows: /Row.*Moved/ }],
    findRecord: [{ path: `/v1/ids/${sample.rowId}`, shows: /found/ }],

    search: [
      { path: '/v1/search?q=harvest', shows: /solo/, unordered: 'hits' },
      { path: '/v1/search?q=harvset&loose=true&bucket=notes', shows: /Note4/, unordered: 'hits' },
      { path: '/v1/search?q=ripe', shows: /"where":"comment"/, unordered: 'hits' },
      { path: `/v1/search?q=${sample.rowId}`, shows: /"where":"id"/ },
    ],
    tags: [{ path: '/v1/tags', shows: /fruit.*rare/ }],
    tagged: [{ path: '/v1/tags/fruit', shows: /Note4/, unordered: 'keys' }],
    titles: [{ path: '/v1/titles?limit=100', shows: /solo/, unordered: 'keys' }],
    links: [
      { path: `${note}/links`, shows: /"key":"Image.*"backlinks".*Note4/ },
      { path: '/v1/buckets/folder/keys/Index.md/links', shows: /"key":"Note.*"backlinks".*solo/ },
      { path: `${row}/links`, shows: /Row4/ },
    ],
    due: [{ path: '/v1/due?for=all', shows: /"total":6/ }],
    comments: [{ path: `${note}/comments`, shows: /Ripe/ }],
    inbox: [{ path: '/v1/inbox?notices=true&clashes=true', shows: /^(?=.*Ripe)(?=.*assigned).*"clashCount":[1-9]/ }],
    people: [{ path: '/v1/people', shows: /Adah/, ignores: ['devices'] }],

    trashContents: [{ path: '/v1/trash', shows: /"items":6/ }],
    trashItems: [{ path: `${NOTES}/trash`, shows: /Deleted4/, ignores: ['scanned'] }],
    space: [{ path: '/v1/space', shows: /"trashItems":6.*Image4/, ignores: ['device'] }],
    expiry: [{ path: '/v1/buckets/tickets/expiry', shows: /until/, ignores: ['paused'] }],
    runExpiry: [
      { path: '/v1/buckets/tickets/expiry/run?dryRun=true', body: {}, shows: /"conflicts":6/, ignores: ['paused'] },
    ],
    restoreBucket: [
      {
        path: `${NOTES}/restore?dryRun=true&prefix=Deleted&at=${sample.beforeDeletions}`,
        body: {},
        shows: /"restored":6/,
      },
    ],
    exportBackup: [{ path: '/v1/export?bucket=stock&reachable=true', shows: /Row4/, ignores: ['n'] }],
    exportSheet: [{ path: `${STOCK}/export?format=csv`, shows: /Ladder/ }],
  };
}
