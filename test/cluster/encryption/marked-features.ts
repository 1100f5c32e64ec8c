/** Uses each feature of a member with a marker word. */
import assert from 'node:assert/strict';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { CallName, Params, Result } from '../../../main/contract/index.ts';
import { sendParts } from '../../send-parts.ts';
import { type Answer, type RunningMember, soon, until } from '../harness/member-harness.ts';

export interface Use {
  /** The marker. It is also a valid name for a bucket. */
  readonly word: string;
  /** An empty folder outside the data folder, with the marker in its path. */
  readonly dir: string;
  readonly call: <Name extends CallName>(name: Name, params: Params<Name>) => Promise<Result<Name>>;
  readonly http: (method: string, path: string, body?: string, contentType?: string) => Promise<Answer>;
  /** Searches the data folder. It runs after each feature; call it also while a temporary file exists. */
  readonly inspect: (workingCopy?: string) => void;
  readonly addTeammate: () => Promise<RunningMember>;
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');
/** Long enough for several part files. */
const largeText = (word: string): string => `${word} `.repeat(1_200_000 / word.length);

async function note({ word, call }: Use, key = `${word}.md`, value = `About ${word}`, contentType = 'text/markdown') {
  await call('put', { bucket: word, key, value, contentType, encoding: 'utf8' });
  return { bucket: word, key };
}

const record = (use: Use, fields: object) => note(use, use.word, JSON.stringify(fields), 'application/json');

function reaches({ http }: Use, { id }: { readonly id: string }, state: string, list = 'jobs'): Promise<void> {
  return soon(async () => {
    const job = await http('GET', `/v1/${list}/${id}`);
    assert.equal(job.json().state, state, job.text);
  });
}

/** The features run in this order. The member is alone in its team until the last one. */
export const FEATURES: Readonly<Record<string, (use: Use) => Promise<void>>> = {
  async feed(use) {
    const { cursor } = (await use.http('GET', '/v1/changes?since=now')).json();
    await note(use);
    await soon(async () => assert.ok((await use.http('GET', `/v1/changes?since=${cursor}`)).text.includes(use.word)));
  },

  async values({ word, call, http }) {
    await http('PUT', '/v1/buckets/notes/keys/value', word);
    await call('batch', { bucket: 'notes', puts: [{ key: 'batch', value: word }] });
  },

  async titles({ word, http }) {
    await http('PUT', `/v1/buckets/notes/keys/${word}`, 'text');
  },

  async folders({ word: bucket, call }) {
    await call('beginBucket', { bucket });
    await call('setBucket', { bucket, historyVersions: 5 });
    await call('setFolderTitle', { bucket, title: `Our ${bucket}` });
    await call('claimFolder', { title: `Their ${bucket}` });
    await call('keepFolder', { bucket, isKept: true });
    await call('limitFiles', { bucket, bytesMax: 1e9 });
    await call('setExpiry', { bucket, field: bucket });
    await call('runExpiry', { bucket });
  },

  async history(use) {
    const { word, call } = use;
    const name = await note(use);
    const at = new Date().toISOString();
    const { context } = await call('get', name);
    const content = { value: word, contentType: 'text/markdown', encoding: 'utf8' } as const;
    const { write } = await call('restoreVersion', { ...name, context, ...content });
    const versions = [1, 2].map((writtenAt) => ({ content, writtenBy: '', writtenAt }));
    const undo = { id: '0'.repeat(24), context: write.context, result: content, versions, from: 0, total: 2 };
    await call('restoreConflict', { ...name, ...undo, base: 'none' });
    const job = await call('previewRestore', { bucket: word, at });
    await reaches(use, job, 'preview');
    await reaches(use, await call('runRestore', { id: job.id }), 'done');
    await call('restoreBucket', { bucket: word, at });
  },

  async conflicts(use) {
    await use.call('setBucket', { bucket: use.word, merging: 'people' });
    await note(use);
    const name = await note(use, undefined, `Against ${use.word}`);
    await use.call('mergeItself', name);
    const { siblings } = await use.call('get', name);
    await use.call('keepBoth', { ...name, dot: siblings[0]?.dot ?? '' });
    await use.call('sayTyping', {
      ...name,
      window: 'a',
      unsaved: { over: [{ saved: '0123456789abcdef', splices: [{ from: 0, to: 0, insert: use.word }] }], cursor: 1 },
    });
  },

  async trash(use) {
    const name = await note(use);
    await use.call('deleteRecord', name);
    await use.call('undelete', name);
    await use.call('delete', { ...name, context: (await use.call('get', name)).context });
    use.inspect();
    await use.call('emptyTrash', { bucket: use.word });
  },

  async moves(use) {
    const from = await use.call('duplicate', await note(use));
    const to = { bucket: use.word, key: `${use.word}/moved.md` };
    await use.call('move', { from, to });
    await use.call('keepTitle', to);
    await reaches(use, await use.call('duplicateFolder', { bucket: use.word }), 'done');
    await reaches(use, await use.call('startMove', { items: [{ from: to, to: from }] }), 'done');
  },

  async comments(use) {
    const { word, call } = use;
    const added = await call('addComment', { ...(await note(use)), text: word, mentions: [word], quote: word });
    const comment = { record: added.record, id: added.id };
    await call('editComment', { ...comment, text: `${word}?` });
    await call('resolveComment', comment);
    await call('reopenComment', comment);
    await call('restoreComment', await call('deleteComment', comment));
    await call('markRead', { ids: [comment.id] });
  },

  async columns(use) {
    const { word, call } = use;
    await call('setColumns', {
      bucket: word,
      columns: [{ field: word, label: word, kind: 'choice', choices: [word] }],
    });
    await call('setViews', { bucket: word, views: [{ id: 'all', name: word, layout: 'table', filters: [] }] });
    const name = await record(use, { [word]: word });
    await call('patch', { ...name, fields: [{ field: 'remark', to: JSON.stringify(word) }] });
    await call('resolveFields', { ...name, fields: [{ field: 'remark', to: JSON.stringify(`${word}!`) }] });
    await call('recordIds', { bucket: word, keys: [word] });
    await call('renameChoices', { bucket: word, field: word, renames: [{ from: word, to: `${word}s` }] });
  },

  async counts(use) {
    const { word, call, http } = use;
    await call('setColumns', { bucket: word, columns: [{ field: word, label: word, kind: 'count' }] });
    await record(use, { [word]: 1 });
    await http('PATCH', `/v1/buckets/${word}/keys/${word}`, JSON.stringify({ add: { [word]: 2 } }), 'application/json');
  },

  async rowOrder(use) {
    const { bucket, key } = await record(use, { [use.word]: use.word });
    const { rows } = await use.call('appendRows', { bucket, keys: [key] });
    await use.call('moveRow', { bucket, origin: rows[0]!.origin, place: '000000000V', seenStamp: 0 });
  },

  async reminders(use) {
    const { word, call, http } = use;
    await call('setColumns', {
      bucket: word,
      columns: [{ field: word, label: word, kind: 'date', reminder: { daysBefore: 3 } }],
    });
    const due = { ...(await record(use, { [word]: '2020-04-03' })), field: word, date: '2020-04-03' };
    await soon(async () => assert.ok((await http('GET', '/v1/due?for=all')).text.includes(word)));
    await call('takeReminders', {});
    await call('markDone', due);
    await call('undoDone', due);
  },

  async files({ word, call, http, inspect }) {
    await http(
      'PUT',
      `/v1/buckets/${word}/keys/${word}.bin?upload=${word}`,
      largeText(word),
      'application/octet-stream',
    );
    const sent = await sendParts({ call }, { bucket: word, key: word, uploadId: word }, Buffer.from(largeText(word)));
    inspect();
    await call('putFile', { ...sent, contentType: 'text/plain' });
  },

  async search(use) {
    await note(use);
    await soon(async () => assert.equal((await use.http('GET', `/v1/search?q=${use.word}`)).json().hits.length, 1));
  },

  async links(use) {
    await note(use, 'Index.md', `See [[${use.word}]] #${use.word}`);
    await soon(async () => assert.ok((await use.http('GET', '/v1/tags')).text.includes(use.word)));
  },

  async activity(use) {
    await note(use);
    await soon(async () => assert.ok((await use.http('GET', '/v1/activity')).text.includes(use.word)));
  },

  async imports(use) {
    const { word, dir, call } = use;
    const { id } = await call('openFileImport', { bucket: word });
    await call('uploadFileImport', { id, files: [{ path: `${word}/${word}.md`, bytes: base64(word) }] });
    await reaches(use, await call('previewFileImport', { id }), 'preview');
    use.inspect();
    await reaches(use, await call('runFileImport', { id }), 'done');
    await reaches(use, await call('undoFileImport', { id }), 'undone');
    await writeFile(join(dir, `${word}.txt`), word);
    await reaches(use, await call('startFileImport', { bucket: word, paths: [dir] }), 'done');
  },

  async sheets(use) {
    const { word, call, http } = use;
    const table = `name,${word}\n${word},${word}\n`;
    const { id } = await call('openSheetImport', { name: `${word}.csv`, bucket: word, dryRun: false, key: 'name' });
    await call('uploadSheet', { id, bytes: base64(table), isLast: false });
    use.inspect();
    await reaches(use, await call('uploadSheet', { id, bytes: base64('last,row\n'), isLast: true }), 'done');
    await http('POST', `/v1/buckets/${word}-2/import?key=name`, table, 'text/csv');
  },

  async bulk(use) {
    const { word, call } = use;
    const name = await record(use, { [word]: word });
    const { id } = await call('startTableChange', {
      bucket: word,
      records: [{ key: word, fields: [{ field: word, to: '1' }] }],
    });
    await reaches(use, { id }, 'done');
    use.inspect();
    await call('undoJob', { id });
    await reaches(use, { id }, 'undone');
    await reaches(use, await call('startDeletion', { items: [name] }), 'done');
  },

  async exports(use) {
    const { word, dir, call, http } = use;
    await record(use, { [word]: word });
    for (const format of ['csv', 'xlsx', 'zip']) await http('GET', `/v1/buckets/${word}/export?format=${format}`);
    const transfer = await call('startExport', { bucket: word });
    use.inspect();
    await call('nextExport', transfer);
    await reaches(use, await call('startFolderExport', { bucket: word, dir }), 'done', 'exports');
  },

  async restores(use) {
    const { word, call, http } = use;
    const name = await note(use);
    const { text } = await http('GET', `/v1/export?bucket=${word}`);
    await call('deleteRecord', name);
    const { id } = await call('openBackupRestore', { name: word });
    await call('uploadBackup', { id, bytes: base64(text) });
    await reaches(use, await call('previewBackupRestore', { id, bringBack: true }), 'preview');
    use.inspect();
    await reaches(use, await call('runBackupRestore', { id }), 'done');
    await http('POST', '/v1/import', text, 'application/x-ndjson');
  },

  async backups({ dir, call }) {
    await call('setBackups', { dir, passphrase: null });
    const { last } = await call('runBackup', {});
    await call('restoreBackup', { file: last?.file ?? '' });
  },

  async mirrors(use) {
    const { word, dir, call, http } = use;
    const { key } = await note(use);
    await call('startMirror', { bucket: word, dir });
    await until('the note is mirrored', async () => (await readdir(dir)).includes(key));
    await mkdir(join(dir, word));
    await writeFile(join(dir, word, 'added.md'), word);
    await soon(async () => assert.ok((await http('GET', `/v1/buckets/${word}/keys`)).text.includes('added.md')));
  },

  async tokens({ word, call }) {
    await call('createToken', { name: word, buckets: [word] });
  },

  async people({ word, call }) {
    await call('mergePeople', { from: word, to: `${word} Berg` });
    await call('separatePerson', { name: word });
    await call('addPhone', { name: word, person: word, host: '127.0.0.1' });
  },

  async editing(use) {
    const name = await note(use, `${use.word}.txt`, use.word, 'application/octet-stream');
    const copy = await use.call('edit', name);
    assert.ok(copy.state !== 'fetching');
    await writeFile(copy.path, `Saved ${use.word}`);
    use.inspect(copy.path);
    await use.call('flushEdit', { path: copy.path });
    await soon(async () => assert.deepEqual((await use.call('endEdit', name)).copies, []));
  },

  async teams(use) {
    const { bucket, key } = await note(use);
    const { id: team } = await use.call('addTeam', { name: 'Only me', encrypt: false });
    const { id } = await use.call('startTeamCopy', {
      team,
      bucket,
      keys: [key],
      move: true,
      erase: true,
      dryRun: true,
    });
    await reaches(use, { id }, 'preview', 'team-copies');
    await reaches(use, await use.call('runTeamCopy', { id }), 'done', 'team-copies');
    use.inspect();
    await reaches(use, await use.call('undoTeamCopy', { id }), 'undone', 'team-copies');
  },

  /** Makes local copies of a teammate's keys, and hints for that teammate. */
  async offline(use) {
    const { word, call, http } = use;
    await call('setBucket', { bucket: word, n: 1, r: 1, w: 1 });
    await call('keepLocal', { bucket: word, prefix: '', isKept: true });
    const teammate = await use.addTeammate();
    let number = 0;
    await soon(async () => {
      await note(use, `${word}-${(number += 1)}.bin`, word, 'application/octet-stream');
      assert.ok((await call('localCopies', {})).keptBytes > 0);
    });
    await teammate.kill();
    await http('PUT', `/v1/buckets/notes/keys/${word}?w=any`, largeText(word), 'application/octet-stream');
    await soon(async () => assert.ok(((await call('status', {})).hints[teammate.memberId] ?? 0) > 0));
  },
};

/** The calls without a GET route that no feature above makes, by reason. */
export const UNMARKED_CALLS: Readonly<Record<string, string>> = {
  'only read': `rows rowPlaces summaries copies followRecord madeFolders everywhere fillDefaults rowTitles schema declaredTables
    localExpiry history restoreChanges trashBuckets readFile linkFile fileText compareWorkbooks previewSheet
    resolveIds linkingRows previewDeletion resolveLinks
    readInvite removalRisk commandLine sayMerging unsyncedChanges`,
  'stop or remove what another call has started': `removeExpiry stopJob stopMirror stopExport stopBackups
    answerPlainBackups stopFolderExport stopFileImport stopTeamCopy withdrawInvite discardKept removeTeam removePhone removePhoneTls
    revokeToken forgetAddress`,
  'write where a call above writes': `changeSchema takeComments takeTeamReminders answerMirror releaseMirrorFile answerEverywhere
    keepEverything limitLocalCopies changePhone setPhoneTls repair`,
  'names the team, and the list of teams is plain': 'setTeamTitle',
  'concern devices and the network, not records': `createTeam join leave removeMembers setMembersAccess askNeighbour
    confirmWords stopAsking openDoor closeDoor answerDoor setRelay dial enableAccess setAccess createRecovery
    useRecovery openTeam rename setMachine`,
  'are made between the features': 'invite removeMember protectKey setDataEncryption',
};
