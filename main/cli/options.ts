/** The options of all commands, as `parseArgs` reads them. `help.ts` says which command has which. */
export const OPTIONS = {
  'data-dir': { type: 'string' },
  team: { type: 'string' },
  json: { type: 'boolean' },
  file: { type: 'string' },
  type: { type: 'string' },
  context: { type: 'string' },
  'write-id': { type: 'string' },
  w: { type: 'string' },
  r: { type: 'string' },
  sloppy: { type: 'string' },
  'timeout-ms': { type: 'string' },
  fallback: { type: 'boolean' },
  set: { type: 'string', multiple: true },
  add: { type: 'string', multiple: true },
  unset: { type: 'string', multiple: true },
  take: { type: 'string' },
  prefix: { type: 'string' },
  after: { type: 'string' },
  limit: { type: 'string' },
  for: { type: 'string' },
  days: { type: 'string' },
  'bytes-max': { type: 'string' },
  bucket: { type: 'string' },
  key: { type: 'string' },
  sheet: { type: 'string' },
  'header-row': { type: 'string' },
  dir: { type: 'string' },
  format: { type: 'string' },
  from: { type: 'string' },
  at: { type: 'string' },
  keep: { type: 'string' },
  encrypt: { type: 'string' },
  'expires-in-s': { type: 'string' },
  'dry-run': { type: 'boolean' },
  'bring-back': { type: 'boolean' },
  amounts: { type: 'boolean' },
  respelled: { type: 'boolean' },
  reachable: { type: 'boolean' },
  deleted: { type: 'boolean' },
  loose: { type: 'boolean' },
  folder: { type: 'boolean' },
  yes: { type: 'boolean' },
  force: { type: 'boolean' },
  forget: { type: 'boolean' },
  words: { type: 'boolean' },
  list: { type: 'boolean' },
  undo: { type: 'string' },
  stop: { type: 'boolean' },
  answer: { type: 'string' },
  access: { type: 'string' },
  discard: { type: 'boolean' },
  withdraw: { type: 'string' },
  name: { type: 'string' },
  person: { type: 'string' },
} as const;

export type OptionName = Exclude<
  keyof typeof OPTIONS,
  | 'json'
  | 'fallback'
  | 'set'
  | 'add'
  | 'unset'
  | 'dry-run'
  | 'bring-back'
  | 'amounts'
  | 'respelled'
  | 'reachable'
  | 'deleted'
  | 'loose'
  | 'folder'
  | 'yes'
  | 'force'
  | 'forget'
  | 'discard'
  | 'stop'
  | 'words'
  | 'list'
>;
