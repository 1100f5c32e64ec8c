/** The texts that `--help` prints. */
import type { OPTIONS } from './options.ts';

interface CommandHelp {
  /** The positional arguments. */
  readonly words: string;
  readonly does: string;
  readonly options?: readonly (keyof typeof OPTIONS)[];
  /** Additional notes and examples. */
  readonly more?: string;
}

const READING = ['r', 'sloppy', 'timeout-ms'] as const;
const WRITING = ['write-id', 'w', 'fallback', 'sloppy', 'timeout-ms'] as const;

export const COMMAND_HELP = {
  get: {
    words: 'BUCKET KEY',
    does: 'print a value, or all siblings',
    options: ['file', ...READING],
    more: 'With --file the value is written there, byte for byte; a ">" of PowerShell 5.1 changes bytes.',
  },
  put: {
    words: 'BUCKET KEY VALUE|-',
    does: 'write a value; - reads it from standard input',
    options: ['file', 'type', 'context', ...WRITING],
    more: `A value of several words stands in quotes. One that begins like an option goes after "--":
  ringleaf put stock temperature -5
  ringleaf put notes flag -- --verbose
The type comes from the ending of the key or of the file: scope.json is a record.
Nothing is overwritten that was not seen: without --context, a value goes beside the one that is there.
Each put prints the context for the next one; "ringleaf resolve" replaces all values.`,
  },
  patch: { words: 'BUCKET KEY', does: 'change fields of a record', options: ['set', 'unset', 'add', ...WRITING] },
  batch: {
    words: 'BUCKET [FILE|-]',
    does: 'write, delete and read up to 1,000 keys in one request',
    options: ['file', 'w', 'fallback', ...READING],
    more: `The file, or standard input, has JSON:
  {"puts": [{"key": "a.txt", "value": "one"}], "deletes": [{"key": "b.txt", "context": "…"}], "gets": ["c.txt"]}
Each key succeeds or fails on its own. --json prints the values in full.`,
  },
  movements: { words: 'BUCKET KEY', does: 'list who added to or took from the numbers of a record' },
  columns: {
    words: 'BUCKET [FILE|-]',
    does: "list a bucket's columns, or replace them from a file",
    options: ['file'],
    more: 'The file has JSON as --json prints it, or only the list: [{"field": "price", "kind": "money"}]',
  },
  views: {
    words: 'BUCKET [FILE|-]',
    does: "list a bucket's saved views, or replace them from a file",
    options: ['file'],
    more: 'The file has JSON as --json prints it, or only the list: [{"name": "By place", "groupBy": "place"}]',
  },
  del: {
    words: 'BUCKET KEY',
    does: 'delete the one value that is there; several are shown instead',
    options: ['context', 'r', ...WRITING],
  },
  undelete: { words: 'BUCKET KEY', does: 'restore a deleted key and the files that it links to' },
  trash: {
    words: '[BUCKET [KEY]]',
    does: 'count what is in the Trash, and name the devices that an emptying waits for',
    options: ['bucket', 'key'],
  },
  'empty-trash': {
    words: '[BUCKET [KEY]]',
    does: 'remove deleted keys and their versions for good, on every device',
    options: ['bucket', 'key', 'yes'],
  },
  space: { words: '', does: 'show what takes the space, on this device and in the team' },
  mv: {
    words: 'BUCKET KEY TO_BUCKET TO_KEY',
    does: 'move a key with its history and attachments, and rewrite the links to it',
    options: ['folder'],
    more: 'With --folder the keys are prefixes, and "" is the whole bucket.',
  },
  duplicate: { words: 'BUCKET KEY', does: 'copy a key to an unused name beside it' },
  'del-all': { words: 'BUCKET PREFIX', does: 'delete every key that starts with PREFIX' },
  jobs: { words: '[stop|undo] [JOB]', does: 'list the jobs of mv and del-all, or stop or undo one' },
  teams: {
    words: '[create|join|open|remove] [NAME|INVITE]',
    does: "list this device's teams, or add, unlock or remove one",
    more: `Every command takes --team to choose one:
  ringleaf teams create "Only me"
  ringleaf --team "Only me" put notes Plan.md "A private note"`,
  },
  'copy-to': {
    words: 'TEAM BUCKET [KEY]',
    does: 'copy a key or a folder, with attachments, to another team of this device',
    options: ['folder', 'bucket', 'dry-run'],
    more: 'Keys keep their names, and nothing is overwritten. --bucket names another bucket in that team.',
  },
  'move-to': {
    words: 'TEAM BUCKET [KEY]',
    does: 'like copy-to, and then delete here what the other team has',
    options: ['folder', 'bucket', 'dry-run'],
    more: 'The history stays in this team, whose members can still read the keys in the Trash.',
  },
  copies: { words: '[stop|undo] [ID]', does: 'list the jobs of copy-to and move-to, or stop or undo one' },
  edit: {
    words: 'BUCKET KEY',
    does: 'print the path of a working copy; each save becomes a new version',
    more: `The member stores the saves, also after this command has ended:
  soffice "$(ringleaf edit files Budget.xlsx)"`,
  },
  edits: { words: '', does: 'list the working copies on this device' },
  'edit-done': { words: 'BUCKET KEY', does: 'store the last save, and delete the working copy' },
  'keep-both': { words: 'BUCKET KEY DOT', does: 'keep the sibling DOT, and give each other one a key of its own' },
  mirror: {
    words: '[BUCKET [DIR]]',
    does: 'keep a folder on disk in step with a bucket, or list such folders',
    options: ['stop', 'answer'],
    more: `The command returns after the first pass. The member goes on, also after a restart.
If the folder or many of its files are gone, the mirror pauses until --answer decides.`,
  },
  resolve: {
    words: 'BUCKET KEY [VALUE]',
    does: 'replace all siblings by one value',
    options: ['take', 'file', 'type', 'context', 'r', ...WRITING],
  },
  ls: {
    words: '[BUCKET [PREFIX]]',
    does: 'list the buckets, or the keys of one',
    options: ['prefix', 'after', 'limit', 'deleted'],
  },
  search: {
    words: 'WORDS…',
    does: 'find records by words of their names, texts and fields, or by id',
    options: ['loose', 'bucket', 'limit', 'after'],
    more: 'Each word may be the beginning of one, without case or accents. What this device keeps is searched.',
  },
  id: { words: 'BUCKET KEY', does: 'print the permanent id of a record, and issue it if necessary' },
  locate: { words: 'ID', does: 'print the bucket and key of the record that has a permanent id' },
  links: { words: 'BUCKET KEY', does: 'list the links, backlinks and tags of a note' },
  tags: {
    words: '[TAG]',
    does: 'list the tags, or the notes with one',
    options: ['bucket', 'prefix', 'after', 'limit'],
  },
  titles: {
    words: '[BUCKET [PREFIX]]',
    does: 'list keys, most recently changed first',
    options: ['bucket', 'prefix', 'after', 'limit'],
  },
  due: { words: '', does: 'list the dates that are overdue, due today or coming', options: ['for', 'days', 'limit'] },
  done: {
    words: 'BUCKET KEY FIELD DATE',
    does: 'end a reminder, or move a repeating date to the next one',
    more: '"ringleaf due" lists the four words. The same command again changes nothing.',
  },
  undone: { words: 'BUCKET KEY FIELD DATE', does: 'revert "ringleaf done" with the same words' },
  conflicts: { words: '[BUCKET]', does: 'list keys with several siblings', options: ['bucket', 'after', 'limit'] },
  watch: { words: '[BUCKET [PREFIX]]', does: 'print changes as they happen', options: ['prefix'] },
  history: { words: 'BUCKET KEY', does: 'list earlier versions, newest first', options: ['r', 'timeout-ms'] },
  restore: {
    words: 'BUCKET KEY DOT',
    does: 'write an earlier version over the one value that is there; several are shown instead',
    options: ['context', 'at', 'prefix', 'dry-run', 'r', ...WRITING],
    more: `DOT names the version, as "ringleaf history" lists it. With --at, all of a bucket goes back to a time:
  ringleaf restore notes --at 2026-03-02T16:40 --dry-run`,
  },
  where: { words: 'BUCKET KEY', does: 'show which members hold copies' },
  keep: {
    words: 'BUCKET [KEY]',
    does: 'keep a file or a whole bucket on this device, and follow its changes',
    options: ['folder', 'forget'],
    more: 'With --folder, KEY is a prefix. With --forget, it is no longer kept.',
  },
  local: {
    words: '[BUCKET [PREFIX]]',
    does: 'show the local copies on this device, or which keys of a bucket are here',
    options: ['bytes-max', 'after', 'limit'],
  },
  status: { words: '', does: 'show the state of this member' },
  members: { words: '', does: 'list the members of the team', options: ['words'] },
  ring: { words: '', does: 'show which members keep each partition' },
  invite: { words: '', does: 'make an invite for one device', options: ['access', 'expires-in-s', 'list', 'withdraw'] },
  join: { words: 'INVITE', does: 'join a team', options: ['person'] },
  near: {
    words: '[TEAM]',
    does: 'list the teams nearby that let somebody in, or join one',
    options: ['person'],
    more: 'Both screens show the same six words. Say yes once you have compared them; whoever is at the other one does so too.',
  },
  admit: {
    words: '',
    options: ['access'],
    does: 'let a device nearby in, after comparing words',
    more: 'It ends once somebody is in, after ten minutes, or with Ctrl-C.',
  },
  names: {
    words: '',
    does: 'show or set what this device is called, and who works at it',
    options: ['name', 'person'],
  },
  leave: { words: '', does: 'hand over all data, then leave the team', options: ['force'] },
  remove: { words: 'MEMBER', does: 'take out a member that will not come back, by its id or name' },
  access: {
    words: '[MEMBER] [ACCESS]',
    does: 'show or change who may do what',
    options: ['force'],
    more: `  ringleaf access                 show everybody's access
  ringleaf access on              switch access on, for good; this device becomes the administrator
  ringleaf access MEMBER ACCESS   make a member an admin, editor or reader

With --force, nobody waits for a new reader to hand over its teammates' writes.`,
  },
  kept: {
    words: '',
    does: 'list or save what this device wrote before it became a reader',
    options: ['file', 'discard'],
    more: 'An editor adds the saved file to the team with "ringleaf import FILE".',
  },
  repair: { words: '[BUCKET]', does: 'compare all copies now', options: ['bucket'] },
  doctor: { words: '', does: 'say why it does not sync, and what to do' },
  dial: { words: 'HOST:PORT', does: 'connect to a device by its address', options: ['forget'] },
  relay: {
    words: '[on|off] [ADDRESS]',
    does: 'relay for members in other networks',
    more: `  ringleaf relay              show whether this device relays, and its port
  ringleaf relay on ADDRESS   relay; ADDRESS is the public HOST or HOST:PORT, and "" clears it
  ringleaf relay off          stop relaying`,
  },
  backups: {
    words: '[ACTION] [DIR]',
    does: 'show, set up, run or list daily backups',
    options: ['keep', 'encrypt'],
    more: `  ringleaf backups              show the folder and the last backup
  ringleaf backups set DIR      back up each day into this folder
  ringleaf backups run          back up now
  ringleaf backups list [DIR]   list the backups in a folder
  ringleaf backups off          stop backing up; the backups stay
  ringleaf import FILE          restore a backup
A passphrase is read from the terminal, or from RINGLEAF_BACKUP_PASSPHRASE.`,
  },
  export: {
    words: '[BUCKET]',
    does: 'write a backup, plain files or a table',
    options: ['bucket', 'format', 'file', 'dir', 'reachable', 'from'],
    more: `A backup is JSON Lines. With --file it is written whole or not at all:
  ringleaf export tools --format xlsx --file tools.xlsx
Plain files open in other programs, such as Obsidian. Without BUCKET, each bucket becomes a folder:
  ringleaf export notes --format files --dir vault
  ringleaf export --format zip --file team.zip
With --from, no member and no key is needed, as where a passphrase is forgotten or a store was set aside:
  ringleaf export --from DATA-FOLDER/store.removed-1 --file found.jsonl`,
  },
  import: {
    words: 'DIR|FILE|-',
    does: 'write a folder, an archive, a spreadsheet or a backup',
    options: [
      'file',
      'dry-run',
      'bring-back',
      'type',
      'bucket',
      'key',
      'sheet',
      'header-row',
      'respelled',
      'amounts',
      'prefix',
      'fallback',
      'undo',
    ],
    more: `A folder, a zip, a Word document or an export of Notion, Evernote, Joplin or Keep needs a bucket.
Paths become keys, below --prefix if it is given. Ctrl-C stops, and --undo takes the import back:
  ringleaf import ~/Vault --bucket notes --dry-run
A CSV, TSV, XLSX or ODS file needs a bucket; --key names the column with the keys:
  ringleaf import tools.xlsx --bucket tools --key Number
A backup names its buckets itself. Each of its lines is one of "ringleaf export", or a new record:
  {"bucket": "notes", "key": "lamp", "value": "Hall, 2nd floor"}
The same file again writes nothing twice. It is read as UTF-8, or as the mark at its start says;
another encoding is named with --type "text/plain; charset=windows-1252".`,
  },
} as const satisfies Readonly<Record<string, CommandHelp>>;

export type CommandName = keyof typeof COMMAND_HELP;

const OPTION_WORDS: Readonly<Record<keyof typeof OPTIONS, readonly [value: string, words: string]>> = {
  'data-dir': ['DIR', 'the data folder of the member that is asked'],
  team: ['NAME', 'ask this team of the device, by name or id'],
  json: ['', 'print what the HTTP API answers'],
  file: ['F', 'read from this file, or write to it'],
  type: ['T', 'content type, such as text/markdown'],
  key: ['K', 'the key; in an import, the column that names the records'],
  undo: ['ID', 'take back an import of files; the import prints its ID'],
  sheet: ['NAME', 'the sheet of the workbook; --dry-run lists them'],
  'header-row': ['N', 'the row with the headings, or 0 for none'],
  at: ['TIME', 'as it was then'],
  format: ['FORMAT', 'instead of a backup: files, zip, or a table as csv or xlsx'],
  dir: ['DIR', 'a new or empty folder for the files'],
  from: ['FOLDER', 'a backup of a data folder, or of a store in one, on which no member runs'],
  context: ['C', 'replace exactly what was read with this context'],
  'write-id': ['ID', 'tries a write again that failed with exit code 4: the same ID makes it one write'],
  w: ['W', 'copies to wait for: a number, one, quorum, all, any'],
  r: ['R', 'copies to ask: a number, one, quorum, all'],
  sloppy: ['true|false', 'whether other members may stand in for the owners'],
  'timeout-ms': ['N', 'how long to wait for the other members'],
  fallback: ['', 'store the write on this device if no quorum answers'],
  set: ['F=V', 'set a field; V is JSON if it parses, else text. Repeatable'],
  add: ['F=N', 'add N to a number; concurrent additions all count. Repeatable'],
  unset: ['F', 'remove a field. Repeatable'],
  take: ['DOT', 'the sibling that stays, as "ringleaf get" names it'],
  prefix: ['P', 'only keys that begin with it'],
  after: ['K', 'go on after this key'],
  limit: ['N', 'as many rows at most, up to 1,000'],
  for: ['me|all', 'whose reminders; me includes those for everybody'],
  days: ['N', 'how far to look ahead; 30 by default'],
  'bytes-max': ['N', 'the limit for local copies that are not kept'],
  bucket: ['B', 'the bucket that it is about'],
  keep: ['N', 'how many backups to keep; 30 at first'],
  encrypt: ['true|false', 'encrypt backups with a passphrase'],
  'expires-in-s': ['N', 'how long the invite is good'],
  'dry-run': ['', 'say what would be written, and write nothing'],
  'bring-back': ['', 'also write back what was changed or deleted since the backup'],
  amounts: ['', 'read a new column of amounts such as 1.249,50 € as money, not as text'],
  respelled: ['', 'a row called 7 is about the record 007, as spreadsheets write such names'],
  reachable: ['', 'export what can be read now, also while few devices are there'],
  deleted: ['', 'deleted keys too'],
  loose: ['', 'also find the middle and end of a word, other spellings and one slip'],
  folder: ['', 'the keys are prefixes'],
  yes: ['', 'do not ask for confirmation'],
  force: ['', 'do not wait until others have everything'],
  forget: ['', 'stop dialling this address, or stop keeping this'],
  words: ['', 'the six words by which people compare their devices'],
  list: ['', 'list the invites of this device'],
  stop: ['', 'stop; the files and the keys stay'],
  answer: ['WORD', 'restore brings missing files back; delete deletes them in the team too'],
  access: ['ACCESS', 'what the new device may do: admin, editor (default) or reader'],
  discard: ['', 'delete the kept changes for good, after saving them if --file is given'],
  withdraw: ['ID', 'take an invite back'],
  name: ['N', 'what this device is called'],
  person: ['P', 'who works at it; "" for nobody'],
};

const START = `ringleaf start [options]: run a member in the foreground

  --data-dir DIR       the data folder
  --team NAME          the team that these options are for; the device's other teams start too
  --name NAME          what this device is called
  --person NAME        who works at it; "" for nobody
  --create-team NAME   create a team (--partitions Q: a power of two up to 4,096)
  --join INVITE        join a team
  --listen MULTIADDR   listen here; repeatable
  --peer MULTIADDR     dial this address too; repeatable
  --relay              relay for members that cannot reach each other
  --announce MULTIADDR name this public address too, such as /dns4/HOST/tcp/PORT; repeatable
  --no-mdns, --no-dht  do not search for members in this way
  --http HOST:PORT     serve HTTP; port 0 picks a free one
  --phones HOST:PORT   where phones come in, once somebody has added one in the window
  --open               open the window in a browser
  --zone NAME          copies are spread over zones, such as rooms or buildings
  --weight X           how much this device keeps compared to others, 0 to 64
  --machine ID         machine id, for several members on one machine
  --new-identity       join as another member with the records that are here

Each but --new-identity is an environment variable too: --data-dir is RINGLEAF_DATA_DIR.
`;

const COLUMN = 36;
const commands = Object.entries<CommandHelp>(COMMAND_HELP);
const OTHER_NAMES: Readonly<Record<string, CommandName>> = {
  add: 'put',
  set: 'put',
  write: 'put',
  read: 'get',
  cat: 'get',
  show: 'get',
  delete: 'del',
  rm: 'del',
  list: 'ls',
  keys: 'ls',
  find: 'search',
  merge: 'resolve',
  backup: 'backups',
};

export function optionsOf(name: CommandName): readonly (keyof typeof OPTIONS)[] {
  const { options = [] }: CommandHelp = COMMAND_HELP[name];
  return [...options, 'data-dir', 'team', 'json'];
}

/** Suggests the option for an abbreviated or mistyped `--typed`. */
export function closestOption(name: CommandName, typed: string): string | undefined {
  return optionsOf(name).find(
    (option) => option.startsWith(`${typed}-`) || isOneTypo(typed, option) || isOneTypo(option, typed),
  );
}

/** The maximum number of positional arguments. */
export function wordsMax(name: CommandName): number {
  const { words } = COMMAND_HELP[name];
  return words.endsWith('…') ? Number.POSITIVE_INFINITY : words.split(' ').filter((word) => word !== '').length;
}

/** A command's usage line. */
export const usageOf = (name: CommandName): string => spelled(name, COMMAND_HELP[name].words);
const spelled = (name: string, words: string): string => `ringleaf ${name} ${words}`.trimEnd();

export const OVERVIEW = `${spelled('start', '[options]').padEnd(COLUMN)}run a member
${commands.map(([name, { words, does }]) => `${spelled(name, words).padEnd(COLUMN)}${does}\n`).join('')}
Everywhere: --data-dir DIR, --team NAME, --json. "ringleaf COMMAND --help" has the options of a command.
Exit codes: 0 done, 1 wrong use, 2 not found, 3 several siblings, 4 not possible now, 5 no member runs there.
`;

/** Suggests the command for a common synonym or a typo. */
export function closestCommand(name: string): string | undefined {
  if (Object.hasOwn(OTHER_NAMES, name)) return OTHER_NAMES[name];
  return ['start', ...Object.keys(COMMAND_HELP)].find(
    (command) => isOneTypo(name, command) || isOneTypo(command, name),
  );
}

/** Detects one inserted letter, one replaced letter or two transposed letters. */
function isOneTypo(typed: string, meant: string): boolean {
  const at = [...typed].findIndex((letter, index) => letter !== meant[index]);
  if (at < 0) return false;
  const [rest, wanted] = [typed.slice(at), meant.slice(at)];
  return [
    rest.slice(1),
    (wanted[0] ?? '') + rest.slice(1),
    `${rest[1] ?? ''}${rest[0] ?? ''}${rest.slice(2)}`,
  ].includes(wanted);
}

/** Returns `undefined` for an unknown command. */
export function helpOf(name: string): string | undefined {
  if (name === 'start') return START;
  const found = commands.find(([command]) => command === name)?.[1];
  if (found === undefined) return undefined;
  const { words, does, more } = found;
  const rows = optionsOf(name as CommandName).map((option) => {
    const [value, means] = OPTION_WORDS[option];
    return `  ${`--${option} ${value}`.padEnd(22)}${means}\n`;
  });
  return `${spelled(name, words)}: ${does}\n\n${rows.join('')}${more === undefined ? '' : `\n${more}\n`}`;
}

/** Returns the command that help was requested for, `''` for the overview, or `undefined` if help was not requested. */
export function helpTopic(name: string, rest: readonly string[]): string | undefined {
  if (['--help', '-h', 'help'].includes(name)) return rest[0] ?? '';
  const end = rest.indexOf('--');
  return rest.slice(0, end < 0 ? undefined : end).some((word) => word === '--help' || word === '-h') ? name : undefined;
}
