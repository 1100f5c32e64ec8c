/** The options of all commands. `commands.ts` says which command has which. */

export interface Option {
  /** The placeholder for the value in `--help`. An option without it is a flag. */
  readonly value?: string;
  readonly help: string;
  readonly multiple?: true;
}

export const OPTIONS = {
  'data-dir': { value: 'DIR', help: 'the data folder of the member that is asked' },
  team: { value: 'NAME', help: 'ask this team of the device, by name or id' },
  json: { help: 'print what the HTTP API answers' },
  file: { value: 'F', help: 'read from this file, or write to it' },
  type: { value: 'T', help: 'content type, such as text/markdown' },
  key: { value: 'K', help: 'the key; in an import, the column that names the records' },
  undo: { value: 'ID', help: 'take back an import of files; the import prints its ID' },
  sheet: { value: 'NAME', help: 'the sheet of the workbook; --dry-run lists them' },
  'code-page': { value: 'N', help: 'the code page of the names in a zip, such as 850' },
  'header-row': { value: 'N', help: 'the row with the headings, or 0 for none' },
  at: { value: 'TIME', help: 'as it was then' },
  format: { value: 'FORMAT', help: 'instead of a backup: files, zip, or a table as csv or xlsx' },
  dir: { value: 'DIR', help: 'a new or empty folder for the files' },
  from: { value: 'FOLDER', help: 'a backup of a data folder, or of a store in one, on which no member runs' },
  context: { value: 'C', help: 'replace exactly what was read with this context' },
  'if-match': { value: 'TAG', help: 'only if the value has this etag, from "get --json"; * means any value' },
  'if-absent': { help: 'only if the key has no value' },
  'write-id': { value: 'ID', help: 'tries a write again that failed with exit code 4: the same ID makes it one write' },
  w: { value: 'W', help: 'copies to wait for: a number, one, quorum, all, any' },
  r: { value: 'R', help: 'copies to ask: a number, one, quorum, all' },
  sloppy: { value: 'true|false', help: 'whether other members may stand in for the owners' },
  'timeout-ms': { value: 'N', help: 'how long to wait for the other members' },
  fallback: { help: 'store the write on this device if no quorum answers' },
  set: { value: 'F=V', help: 'set a field; V is JSON if it parses, else text. Repeatable', multiple: true },
  add: { value: 'F=N', help: 'add N to a number; concurrent additions all count. Repeatable', multiple: true },
  unset: { value: 'F', help: 'remove a field. Repeatable', multiple: true },
  unread: { help: 'only what you have not read' },
  mention: { value: 'NAME', help: 'notify this person. Repeatable', multiple: true },
  quote: { value: 'TEXT', help: 'the passage that the comment is about' },
  take: { value: 'DOT', help: 'the sibling that stays, as "ringleaf get" names it' },
  view: { value: 'V', help: 'a saved view, by name or id' },
  where: { value: 'FORMULA', help: 'only records for which the formula is true' },
  sort: { value: 'COLUMNS', help: 'sort by these columns; -Price sorts descending' },
  fields: { value: 'COLUMNS', help: 'only these columns, separated by commas' },
  prefix: { value: 'P', help: 'only keys that begin with it' },
  after: { value: 'K', help: 'go on after this key' },
  limit: { value: 'N', help: 'as many rows at most, up to 1,000' },
  for: { value: 'me|all', help: 'whose reminders; me includes those for everybody' },
  days: { value: 'N', help: 'how far to look ahead; 30 by default' },
  'bytes-max': { value: 'N', help: 'the limit for local copies that are not kept' },
  bucket: { value: 'B', help: 'the bucket that it is about' },
  version: { value: 'DOT', help: 'the deleted version, if the key has held several records' },
  keep: { value: 'N', help: 'how many backups to keep; 30 at first' },
  encrypt: { value: 'true|false', help: 'encrypt backups with a passphrase' },
  'expires-in-s': { value: 'N', help: 'how long the invite is good' },
  field: { value: 'F', help: 'the field that holds the time of expiry' },
  'after-s': { value: 'N', help: 'keys expire after this many seconds without a change' },
  remove: { help: 'remove the rule' },
  run: { help: 'delete the keys that are due now' },
  'trust-write-times': { help: "with --run: measure ages by the writers' clocks" },
  'dry-run': { help: 'say what would be written, and write nothing' },
  'bring-back': { help: 'also write back what was changed or deleted since the backup, the export or the last import' },
  salvage: { help: 'restore the intact part of a damaged daily backup, and name what is lost' },
  amounts: { help: 'read a new column of amounts such as 1.249,50 € as money, not as text' },
  'keep-text': { help: 'read a column with cells such as 1.0 as text, not as numbers' },
  respelled: { help: 'a row called 7 is about the record 007, as spreadsheets write such names' },
  reachable: { help: 'export what can be read now, also while few devices are there' },
  all: { help: 'jobs of every kind' },
  deleted: { help: 'deleted keys too' },
  loose: { help: 'also find the middle and end of a word, other spellings and one slip' },
  folder: { help: 'the keys are prefixes' },
  yes: { help: 'do not ask for confirmation' },
  force: { help: 'do not wait until others have everything' },
  forget: { help: 'stop dialling this address, or stop keeping this' },
  words: { help: 'the six words by which people compare their devices' },
  summary: { help: 'one row for each member, with its virtual nodes and its share' },
  list: { help: 'list the invites of this device' },
  stop: { help: 'stop; the files and the keys stay' },
  answer: { value: 'WORD', help: 'restore brings missing files back; delete deletes them in the team too' },
  access: { value: 'ACCESS', help: 'what the new device may do: admin, editor (default) or reader' },
  write: { help: 'also allow writing' },
  discard: { help: 'delete the kept changes for good, after saving them if --file is given' },
  withdraw: { value: 'ID', help: 'take an invite back' },
  name: { value: 'N', help: 'what this device is called' },
  person: { value: 'P', help: 'who works at it; "" for nobody' },
  'same-person': { value: 'true|false', help: 'whether assignments follow from the old name to the new one' },
} as const satisfies Readonly<Record<string, Option>>;

export const GLOBAL_OPTIONS = ['data-dir', 'team', 'json'] as const;

export type OptionName = keyof typeof OPTIONS;
type NamesWith<Shape> = { [Name in OptionName]: (typeof OPTIONS)[Name] extends Shape ? Name : never }[OptionName];
export type ListOption = NamesWith<{ readonly multiple: true }>;
export type ValueOption = Exclude<NamesWith<{ readonly value: string }>, ListOption>;
