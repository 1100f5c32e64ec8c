/** The options of all commands. The declarations say which command has which. */

export interface Option {
  /** The value's placeholder. An option without it is a flag. Shells complete `FILE`, `DIR` and `a|b`. */
  readonly value?: string;
  readonly help: string;
  /** The values that shells offer, if the placeholder does not list them. */
  readonly choices?: readonly string[];
  readonly multiple?: true;
}

export const ACCESS_LEVELS = ['admin', 'editor', 'reader'] as const;

export const OPTIONS = {
  'data-dir': { value: 'DIR', help: 'Use the member running on this data folder' },
  team: { value: 'NAME', help: 'Use this team, by name or id' },
  json: { help: "Print the HTTP API's response as JSON" },
  file: { value: 'FILE', help: 'Read from or write to this file' },
  type: { value: 'TYPE', help: 'Set the content type, such as text/markdown' },
  key: { value: 'KEY', help: 'Limit to this key' },
  undo: { value: 'ID', help: 'Undo a file import, using the id it printed' },
  sheet: { value: 'NAME', help: 'Import this sheet (--dry-run lists them)' },
  'code-page': { value: 'N', help: 'Read file names in a zip with this code page, such as 850' },
  'header-row': { value: 'N', help: 'Read the headings from this row, or 0 for none' },
  separator: { value: 'CHAR', help: 'Split cells at this character, or "tab"' },
  'total-row': { value: 'skip|keep', help: 'Skip or keep a last row that looks like a total' },
  'quoted-rows': { value: 'split|keep', help: 'Split or keep rows that are quoted as a whole' },
  'on-conflict': {
    value: 'keep|overwrite',
    help: 'Keep or overwrite values that changed in both the file and the bucket',
  },
  'edited-numbers': { value: 'point|comma', help: 'Read edited numbers such as 1,125 with this decimal mark' },
  'edited-texts': { value: 'keep|overwrite', help: 'Keep or overwrite texts that a spreadsheet may have converted' },
  base: { help: 'Add a column that lets a later import detect edited cells' },
  titles: { help: 'Name rows by their titles, as the app does' },
  'as-new': { help: 'Add every row as a new record' },
  'in-conflict': { help: 'Allow a record in conflict, unless the conflict affects these fields' },
  labels: { help: 'Read fields as column labels, values as typed text, and links as titles' },
  defaults: { help: 'Fill missing fields of new records with column defaults' },
  at: { value: 'TIME', help: 'Restore the bucket to this time' },
  format: { value: 'FORMAT', help: 'Export as files, zip, csv or xlsx', choices: ['files', 'zip', 'csv', 'xlsx'] },
  dir: { value: 'DIR', help: 'Write the files to this new or empty folder' },
  from: { value: 'DIR', help: "Back up a data folder or archived store that isn't in use" },
  context: { value: 'CONTEXT', help: 'Replace the values that were read with this context' },
  contexts: { help: 'Print a context for each sibling, which replaces only that sibling' },
  'keep-apart': { help: 'Keep an undone merge from being merged again' },
  'if-match': { value: 'ETAG', help: 'Require this etag from "get --json", or * for any value' },
  'if-absent': { help: 'Require that the key has no value' },
  'write-id': { value: 'ID', help: 'Retry a write that exited with 4, without duplicating it' },
  w: {
    value: 'W',
    help: 'Set the write quorum: a number, one, quorum, all or any',
    choices: ['one', 'quorum', 'all', 'any'],
  },
  r: { value: 'R', help: 'Set the read quorum: a number, one, quorum or all', choices: ['one', 'quorum', 'all'] },
  sloppy: { value: 'true|false', help: 'Allow fallback members when owners are offline' },
  'timeout-ms': { value: 'N', help: 'Wait up to N milliseconds for other members' },
  fallback: { help: 'Store the write on this device if there is no quorum' },
  set: { value: 'FIELD=VALUE', help: 'Set a field to JSON or text (repeatable)', multiple: true },
  add: { value: 'FIELD=N', help: 'Add to a number; concurrent additions all count (repeatable)', multiple: true },
  unset: { value: 'FIELD', help: 'Remove a field (repeatable)', multiple: true },
  unread: { help: 'Show only unread items' },
  clashes: { help: 'Include your overlapping bookings' },
  notices: { help: "Include assignments, mentions in notes, and your versions that weren't kept" },
  mention: { value: 'NAME', help: 'Notify this person (repeatable)', multiple: true },
  quote: { value: 'TEXT', help: 'Quote the passage you are commenting on' },
  'quote-prefix': { value: 'TEXT', help: 'The text just before the quote, which identifies its passage' },
  'quote-suffix': { value: 'TEXT', help: 'The text just after the quote, which identifies its passage' },
  'reply-to': { value: 'COMMENT', help: 'Reply to this comment' },
  take: { value: 'DOT', help: 'Keep this sibling, as listed by "ringleaf get"' },
  view: { value: 'VIEW', help: 'Use a saved view, by name or id' },
  where: { value: 'FORMULA', help: 'Filter records with a formula' },
  sort: { value: 'COLUMNS', help: 'Sort by these columns; -Price sorts descending' },
  fields: { value: 'COLUMNS', help: 'Show only these comma-separated columns' },
  prefix: { value: 'PREFIX', help: 'Limit to keys that start with PREFIX' },
  'cursor-file': { value: 'FILE', help: 'Resume from the cursor in this file, and update it' },
  partial: { help: 'Accept the changes of only the keys this member stores' },
  after: { value: 'KEY', help: 'Start after this key' },
  limit: { value: 'N', help: 'Show at most N rows (up to 1,000)' },
  for: { value: 'me|all', help: 'Show your reminders, including those for everyone, or all reminders' },
  days: { value: 'N', help: 'Look ahead N days (default: 30)' },
  'bytes-max': { value: 'N', help: 'Limit cached local copies to N bytes' },
  bucket: { value: 'BUCKET', help: 'Limit to this bucket' },
  version: { value: 'DOT', help: 'Select a deleted version, if the key has held several records' },
  keep: { value: 'N', help: 'Keep N backups (initially 30)' },
  encrypt: { value: 'true|false', help: 'Encrypt backups with a passphrase' },
  'expires-in-s': { value: 'N', help: 'Expire the invite after N seconds' },
  field: { value: 'FIELD', help: 'Expire each key at the time in this field' },
  'after-s': { value: 'N', help: 'Expire keys after N seconds without a change' },
  siblings: { help: 'Also expire a key with siblings, once all of them are due' },
  remove: { help: 'Remove the rule' },
  run: { help: 'Delete expired keys now' },
  'trust-write-times': { help: "With --run, measure age by the writers' clocks" },
  'dry-run': { help: 'Preview the changes without making them' },
  unsynced: { help: "With --from, export only the device's own changes since it last synced" },
  'bring-back': { help: 'Also restore data changed or deleted since the backup, export or last import' },
  salvage: { help: 'Restore the intact part of a damaged daily backup, and list what is lost' },
  amounts: { help: 'Read new columns of amounts, such as 1.249,50 €, as money' },
  'keep-text': { help: 'Read columns with cells such as 1.0 as text' },
  respelled: { help: 'Match keys that a spreadsheet reformatted, such as 7 for 007' },
  reachable: { help: 'Accept a result that may be out of date or incomplete' },
  all: { help: 'Include all kinds of jobs' },
  deleted: { help: 'Include deleted keys' },
  loose: { help: 'Also match parts of words, other spellings and one typo' },
  folder: { help: 'Treat KEY as a prefix' },
  erase: { value: 'true|false', help: 'Erase the moved keys in this team, or leave them in its Trash' },
  yes: { help: 'Skip the confirmation prompt' },
  force: { help: "Don't wait for other devices to sync" },
  forget: { help: 'Stop connecting to an address, or stop keeping a file' },
  words: { help: "Show each device's six verification words" },
  summary: { help: "Show each member's virtual nodes and share" },
  list: { help: 'List invites, or the records in the Trash' },
  wide: { help: "Include the terminal's extra columns when piped" },
  stop: { help: 'Stop mirroring, and keep the files and keys' },
  answer: { value: 'ANSWER', help: 'Missing files: restore or delete. New files: share or keep' },
  release: { value: 'PATH', help: 'Update this mirrored file although it is in use' },
  'keep-dates': { help: 'Keep the dates of new files' },
  access: { value: 'ACCESS', help: 'Add the device as admin, editor (default) or reader', choices: ACCESS_LEVELS },
  write: { help: 'Allow writing' },
  metrics: { help: 'Limit the token to /metrics' },
  discard: { help: 'Permanently delete the changes, after saving them if --file is given' },
  withdraw: { value: 'ID', help: 'Revoke an invite' },
  name: { value: 'NAME', help: "Set this device's name" },
  person: { value: 'NAME', help: 'Set your name, or "" to clear it' },
  'same-person': { value: 'true|false', help: 'Transfer assignments from the old name to the new one' },
} as const satisfies Readonly<Record<string, Option>>;

export const GLOBAL_OPTIONS = ['data-dir', 'team', 'json'] as const;
export const READING = ['r', 'sloppy', 'timeout-ms', 'reachable'] as const;
export const CONDITIONS = ['if-match', 'if-absent'] as const;
export const WRITING = ['write-id', 'w', 'fallback', 'sloppy', 'timeout-ms'] as const;
/** The options of `import` for spreadsheets. Of these, only `--on-conflict` also applies to files. */
export const SHEET_OPTIONS = [
  'sheet',
  'header-row',
  'separator',
  'total-row',
  'quoted-rows',
  'on-conflict',
  'edited-numbers',
  'edited-texts',
  'as-new',
  'defaults',
  'respelled',
  'amounts',
  'keep-text',
] as const;

export type OptionName = keyof typeof OPTIONS;
type NamesWith<Shape> = { [Name in OptionName]: (typeof OPTIONS)[Name] extends Shape ? Name : never }[OptionName];
export type ListOption = NamesWith<{ readonly multiple: true }>;
export type ValueOption = Exclude<NamesWith<{ readonly value: string }>, ListOption>;
