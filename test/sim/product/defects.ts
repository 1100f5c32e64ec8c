/**
 * Deliberate defects, which show that each law can fail. A defect replaces calls between the people and their members,
 * so the product needs no switch for it.
 */
import type { Api, CallName, Params, Result } from '../../../main/contract/index.ts';
import type { Device } from '../../members/virtual-team.ts';
import { valueOf } from './content.ts';

type Replacement<C extends CallName> = (api: Api, params: Params<C>, device: Device) => unknown;
type Calls = { readonly [C in CallName]?: Replacement<C> };
type Defect = readonly [law: string, steps: string, calls: Calls];

const NOTE = '4 ada create shop/N4.md';
const ROW = '4 ada create shop/N4.json';
const DELAYED_MERGE =
  '4 cleo create office/N4.json; 5 ada separate; 6 ada delete t4; 7 cleo separate; 8 cleo stocktake t4; 9 ben edit t4; 10 ada heal; 11 ben move t4 shop/N4.json; 12 ada duplicate-and-undo shop';
const N4 = { bucket: 'shop', key: 'N4.md' };
const TEXT = { encoding: 'utf8', contentType: 'text/markdown' } as const;
const nothing = (): object => ({});
const IDLE_UNDO: Calls = { undoJob: (_, job) => job };

export const DEFECTS: Readonly<Record<string, Defect>> = {
  'the undo of a move does nothing': ['effect', `${NOTE}; 5 ada move t4 shop/A.md; 6 ada undo 5`, IDLE_UNDO],
  'the undo of a folder’s move does nothing': [
    'effect',
    `${NOTE}; 5 ada move-bucket shop/ yard/; 6 ada undo 5`,
    IDLE_UNDO,
  ],
  'the undo of an import does nothing': ['effect', '4 ada import shop/N4.md; 5 ada undo 4', IDLE_UNDO],
  'the undo of a restore does nothing': [
    'effect',
    `${NOTE}; 5 ada edit t4; 6 ada go-back shop 4; 7 ada undo 6`,
    IDLE_UNDO,
  ],
  'a note returns under another title': [
    'effect',
    `${NOTE}; 5 ada delete t4; 6 ada undelete t4`,
    after('undelete', (api) => move(api, 'N4.md', 'N4 2.md')),
  ],
  'a renamed row loses its place': [
    'order',
    `${ROW}; 5 ada create shop/N5.json; 6 ada drag-row t5 before t4; 7 ada move t5 shop/A.json`,
    after('awaitJob', (api) => api.appendRows({ bucket: 'shop', keys: ['A.json'] })),
  ],
  'a delayed merge changes the count': ['effect', DELAYED_MERGE, spoilsMerge('8000000', '8000001')],
  'a delayed merge drops an edit': ['effect', DELAYED_MERGE, spoilsMerge('w9', '')],
  'a job fails': ['calls', `${NOTE}; 5 ada move t4 shop/A.md`, answers('awaitJob', { state: 'failed' })],
  'the feed omits changes': ['feed', `${NOTE}; 5 ada edit t4`, answers('changes', { changes: [] })],
  'a member never stops writing': [
    'rest',
    `${NOTE}; 5 ada label t4`,
    after('recordIds', (api, _, device) => void keepWriting(api, device).catch(nothing)),
  ],
  'a member logs an error': ['errors', NOTE, after('put', (_api, _params, { errors }) => errors.push('a defect'))],
  'one device lists nothing': [
    'agreement',
    NOTE,
    { keys: (api, params, { name }) => (name === 'ben' ? { keys: [] } : api.keys(params)) },
  ],
  'an edit is dropped': ['kept', `${NOTE}; 5 ada edit t4`, writes((text) => text.replace(' w5', ''))],
  'a late edit of a replaced note goes to the Trash': [
    'kept',
    `${NOTE}; 5 ben separate; 6 ada replace t4; 7 ben edit t4; 8 ada heal; 9 ada label t6`,
    after('recordIds', async (api) => {
      for (const { key } of (await api.keys({ bucket: 'shop' })).keys)
        if ((await api.get({ ...N4, key })).siblings.some(({ value }) => value?.includes('thing t4')))
          await api.deleteRecord({ ...N4, key });
    }),
  ],
  'a deletion reverts the edit of a note that survives it': [
    'whole',
    `${NOTE}; 5 ben separate; 6 ada edit t4; 7 ada delete t4; 8 ben move t4 shop/M.md`,
    writes((text) => text.replace(' w6', '')),
  ],
  'a deletion loses the text that was typed again': [
    'whole',
    `${NOTE}; 5 ada edit t4; 12 ada edit t4; 13 ben separate; 14 ben take-back t4; 15 ben delete t4; 16 ada move t4 shop/M.md`,
    writes((text, { name }) => (name === 'ben' ? text.replace(' w5', '') : text)),
  ],
  'a deletion returns the text that was taken back': [
    'gone',
    `${NOTE}; 5 ada edit t4; 6 ben separate; 7 ben take-back t4; 8 ben delete t4; 9 ada edit t4`,
    writes((text, { name }) => (name === 'ben' ? text.replace('slot 5', 'slot 5 w5') : text)),
  ],
  'a cell holds a file twice': [
    'cells',
    '4 ada create shop/N4.json; 5 ada add-to-cell t4 photos',
    writes((text) => text.replace('![w5](w5.png)', '$& $&')),
  ],
  'a draft outlives its edit': ['gone', `${NOTE}; 5 ada edit t4 3`, writes((text) => text.replace('w5', 'w5 d5-2'))],
  'a replaced line stays': [
    'gone',
    `${NOTE}; 5 ada edit t4; 12 ada edit t4`,
    writes((text) => text.replace('w12', 'w5 w12')),
  ],
  'a private save reaches the team': [
    'private',
    `${NOTE}; 5 ada open-file t4; 6 ada move-to-team t4; 7 ada save-file 5; 8 ada create shop/N8.md`,
    writes((text) => text.replace('t8', 't8 w7')),
  ],
  'a note is copied': [
    'once',
    `${NOTE}; 5 ada label t4`,
    after('recordIds', (api) => api.put({ ...N4, ...TEXT, key: 'Copy.md', value: 'thing t4' })),
  ],
  'two notes get one key': [
    'distinct',
    `${NOTE}; 5 ada create shop/N5.md`,
    { put: (api, params) => api.put(params.key === 'N5.md' ? { ...params, ...N4 } : params) },
  ],
  'a reused title gets a number': [
    'place',
    `${NOTE}; 5 ada move t4 shop/A.md; 6 ada reuse-title shop/N4.md; 7 ada label t6`,
    after('recordIds', (api) => move(api, 'N4.md', 'N4 2.md')),
  ],
  'a note reports a title conflict without a concurrent rename': ['place', NOTE, answers('get', { otherTitle: N4 })],
  'a folder moves key by key': [
    'folders',
    '4 ada create shop/a/N4.md; 5 ben separate; 6 ada move-folder shop/a/ shop/b/; 7 ben create shop/a/N7.md',
    { startMove: (api) => move(api, 'a/N4.md', 'b/N4.md') },
  ],
  'edits of different lines conflict': [
    'merged',
    `${NOTE}; 5 ben separate; 6 ada edit t4; 7 ben edit t4`,
    writes((text) => text.replace(/end 3.*/, `end 3 ${text.indexOf('w')}`)),
  ],
  'a decrement counts twice': ['counts', `${ROW}; 5 ada take t4`, after('patch', (api, params) => api.patch(params))],
  'a deletion skips the Trash': [
    'trash',
    `${NOTE}; 5 ada delete t4`,
    after('deleteRecord', (api) => api.emptyTrash({})),
  ],
  'a former key keeps emptied text': [
    'emptied',
    `${NOTE}; 5 ada move t4 shop/A.md; 6 ada delete t4; 7 ada reuse-title shop/N4.md; 8 ada empty-trash`,
    after('emptyTrash', async (api) => {
      for (const value of ['thing t4', 'thing t7'])
        await api.put({ ...N4, ...TEXT, value, context: (await api.get(N4)).context });
    }),
  ],
  'a label names the former key': [
    'labels',
    `${NOTE}; 5 ada label t4; 6 ada move t4 shop/A.md`,
    answers('findRecord', N4),
  ],
  'an expiry is an ordinary deletion': [
    'expiry',
    `${NOTE}; 5 ben separate; 6 ada expire shop; 7 ben edit t4`,
    { setExpiry: (api) => api.deleteRecord(N4), runExpiry: nothing, removeExpiry: nothing },
  ],
  'the edit of a comment is dropped': [
    'comments',
    `${NOTE}; 5 ada comment t4; 6 ada edit-comment 5`,
    { editComment: nothing },
  ],
  'a reply begins a thread of its own': [
    'comments',
    `${NOTE}; 5 ada comment t4; 6 ada reply 5`,
    { addComment: (api, { replyTo: _dropped, ...comment }) => api.addComment(comment) },
  ],
  'the reopening of a thread is dropped': [
    'comments',
    `${NOTE}; 5 ada comment t4; 6 ada resolve-thread 5; 7 ada reopen-thread 5`,
    { reopenComment: nothing },
  ],
  'the comments of an emptied note stay stored': [
    'erased',
    `${NOTE}; 5 ada comment t4; 6 ada delete t4; 7 ada empty-trash`,
    { emptyTrash: nothing, ...answers('history', { versions: [] }) },
  ],
  'a note leaves the team without its comments': [
    'arrived',
    `${NOTE}; 5 ada comment t4; 6 ada move-to-team t4`,
    {
      async startTeamCopy(api, params) {
        for (const { record, id } of (await api.comments(N4)).comments) await api.deleteComment({ record, id });
        return api.startTeamCopy(params);
      },
    },
  ],
  'a read mark is dropped': [
    'inbox',
    `${NOTE}; 5 ada mention t4 Bert; 6 ben separate; 7 ada heal; 8 ben read 5`,
    { markRead: nothing },
  ],
  'a name is not saved': ['people', '4 ada correct-name', { rename: nothing }],
  'a disk is reported as unencrypted': [
    'encryption',
    '4 ada encrypt',
    { members: async (api) => (await api.members({})).map((one) => ({ ...one, encryption: { state: 'off' } })) },
  ],
  'a demotion is dropped': ['access', '4 ada print-words; 5 ben demote', { setAccess: nothing }],
  'a link needs a tombstone': [
    'links',
    `${NOTE}; 5 ada move t4 shop/A.md; 6 ada link t4 t4`,
    { resolveLinks: (api, params) => api.resolveLinks({ ...params, targets: [{ kind: 'name', target: N4.key }] }) },
  ],
  'a column is dropped': ['columns', ROW, { changeSchema: nothing }],
  'a row gets a choice that is not on offer': [
    'choices',
    `${ROW}; 5 ada choose t4 a`,
    writes((text) => text.replace('"a"', '"a1"')),
  ],
  'a line of a body is doubled': [
    'bodies',
    `${ROW}; 5 ada edit-body t4`,
    writes((text) => text.replace('- w5', '- w5 - w5')),
  ],
  'a linking row is not listed': [
    'backlinks',
    `${ROW}; 5 ada create shop/N5.json; 6 ada link-row t4 t5`,
    answers('links', { backlinks: [] }),
  ],
  'one member of a partitioned team finds nothing': [
    'search',
    `1 ada limit-copies; ${NOTE}`,
    { search: (api, params, { name }) => (name === 'ben' ? { hits: [], complete: true } : api.search(params)) },
  ],
  'a linking note is not listed': [
    'backlinks',
    `1 ada limit-copies; ${NOTE}; 5 ada attach t4`,
    answers('links', { backlinks: [] }),
  ],
  'earlier versions are lost': ['history', `${NOTE}; 5 ada edit t4`, answers('history', { versions: [] })],
  'the title of a folder is dropped': ['registers', `${NOTE}; 5 ada rename-folder shop`, { setFolderTitle: nothing }],
  'a mirror writes elsewhere': [
    'mirrors',
    `${NOTE}; 5 ada mirror shop`,
    { startMirror: (api, params) => api.startMirror({ ...params, dir: `${params.dir}-2` }) },
  ],
  'an export writes elsewhere': [
    'export',
    `${NOTE}; 5 ada export`,
    { startFolderExport: (api, params) => api.startFolderExport({ ...params, dir: `${params.dir}-2` }) },
  ],
  'a picture stays in the Trash although its note survives': [
    'pictures',
    `${NOTE}; 5 ada attach t4; 6 ben separate; 7 ada delete-with-pictures t4; 8 ben edit t4`,
    {
      async deleteRecord(api, { withPictures, ...name }) {
        if (withPictures === true) await api.deleteRecord({ ...N4, key: 'N5.png' });
        return api.deleteRecord(name);
      },
    },
  ],
  'a large file reads as empty': ['files', '4 ada upload shop/N4.png', answers('readFile', { bytes: '' })],
  'a backup restores nothing': ['backup', NOTE, { restoreBackup: () => ({ failed: [] }) }],
};

let active: Calls = {};

/** Returns a function that removes the defect. */
export function injectDefect(name: string | undefined): () => void {
  active = name === undefined ? {} : DEFECTS[name]![2];
  return () => void (active = {});
}

export function callWithDefect(device: Device, name: CallName, params: unknown): Promise<unknown> {
  const replacement = active[name] as Replacement<CallName> | undefined;
  if (replacement === undefined) return device.member.dispatch.call(name, params);
  const get = (_: Api, call: CallName) => (own: unknown) => device.member.dispatch.call(call, own);
  return Promise.resolve(replacement(new Proxy({} as Api, { get }), params as Params<CallName>, device));
}

/** Overwrites fields of a call's result. */
function answers<C extends CallName>(name: C, fields: Partial<Result<C>>): Calls {
  const replacement: Replacement<C> = async (_, params, { member }) =>
    Object.assign({}, await member.dispatch.call(name, params), fields);
  return { [name]: replacement };
}

/** Gives a call a side effect. */
function after<C extends CallName>(name: C, effect: Replacement<C>): Calls {
  const replacement: Replacement<C> = async (api, params, device) => {
    const result = await device.member.dispatch.call(name, params);
    await effect(api, params, device);
    return result;
  };
  return { [name]: replacement };
}

/** Changes each text that is saved. */
function writes(change: (text: string, device: Device) => string): Calls {
  return { put: (api, params, device) => api.put({ ...params, value: change(params.value, device) }) };
}

/** Changes the merged row at the end of `DELAYED_MERGE`. */
function spoilsMerge(from: string, to: string): Calls {
  return after('emptyTrash', async (api) => {
    const name = { ...N4, key: 'N4.json' };
    const { siblings, context } = await api.get(name);
    await api.put({ ...name, ...valueOf(name.key, siblings[0]!.value!.replace(from, to)), context });
  });
}

async function move(api: Api, from: string, to: string): Promise<unknown> {
  const { id } = await api.startMove({ items: [{ from: { ...N4, key: from }, to: { ...N4, key: to } }] });
  return api.awaitJob({ id });
}

/** Writes a new key every ten seconds, for longer than the laws wait. */
async function keepWriting(api: Api, { member }: Device): Promise<void> {
  const { clock } = member.backend.activeSession.engine;
  for (let round = 0; round < 60; round += 1) {
    await clock.sleep(10_000);
    await api.put({ ...N4, ...TEXT, key: `${round}.md`, value: '' });
  }
}
