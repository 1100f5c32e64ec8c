/** The declarations of all commands but `start`, in the order of `--help`. */
import { defineCommand, type Command } from './command.ts';

const READING = ['r', 'sloppy', 'timeout-ms'] as const;
const CONDITIONS = ['if-match', 'if-absent'] as const;
const WRITING = ['write-id', 'w', 'fallback', 'sloppy', 'timeout-ms'] as const;

export const COMMANDS: readonly Command[] = [
  defineCommand('get', {
    words: 'BUCKET KEY',
    does: 'print a value, or all siblings',
    options: ['file', ...READING],
    more: 'With --file the value is written there, byte for byte; a ">" of PowerShell 5.1 changes bytes.',
    load: async () => (await import('./records/key-commands.ts')).get,
  }),
  defineCommand('put', {
    words: 'BUCKET KEY VALUE|-',
    does: 'write a value; - reads it from standard input',
    options: ['file', 'type', 'context', 'defaults', ...CONDITIONS, ...WRITING],
    more: `A value of several words stands in quotes. One that begins like an option goes after "--":
  ringleaf put stock temperature -5
  ringleaf put notes flag -- --verbose
The type comes from the ending of the key or of the file: scope.json is a record.
Nothing is overwritten that was not seen: without --context, a value goes beside the one that is there.
Each put prints the context for the next one; "ringleaf resolve" replaces all values.`,
    load: async () => (await import('./records/key-commands.ts')).put,
  }),
  defineCommand('patch', {
    words: 'BUCKET KEY',
    does: 'change fields of a record',
    options: ['set', 'unset', 'add', 'labels', 'in-conflict', ...CONDITIONS, ...WRITING],
    load: async () => (await import('./records/key-commands.ts')).patchCommand,
  }),
  defineCommand('batch', {
    words: 'BUCKET [FILE|-]',
    does: 'write, delete and read up to 1,000 keys in one request',
    options: ['file', 'w', 'fallback', ...READING],
    more: `The file, or standard input, has JSON:
  {"puts": [{"key": "a.txt", "value": "one"}], "deletes": [{"key": "b.txt", "context": "…"}], "gets": ["c.txt"]}
Each key succeeds or fails on its own. --json prints the values in full.`,
    isBulk: true,
    load: async () => (await import('./records/batch-command.ts')).batch,
  }),
  defineCommand('movements', {
    words: 'BUCKET KEY',
    does: 'list who added to or took from the numbers of a record',
    load: async () => (await import('./records/key-commands.ts')).movements,
  }),
  defineCommand('title', {
    words: 'BUCKET [TITLE]',
    does: 'show or change the title of a folder; no key moves',
    more: 'Commands take a title for BUCKET if no bucket has that name, and only one folder has that title.',
    load: async () => (await import('./records/folder-commands.ts')).titleCommand,
  }),
  defineCommand('expiry', {
    words: 'BUCKET',
    does: 'show, set, remove or run the rule by which keys expire',
    options: ['field', 'after-s', 'remove', 'run', 'trust-write-times', 'dry-run'],
    more: 'Expired keys go to the Trash. Try a rule with --dry-run first.',
    isBulk: true,
    load: async () => (await import('./records/expiry-command.ts')).expiry,
  }),
  defineCommand('columns', {
    words: 'BUCKET [FILE|-]',
    does: "list a bucket's columns, or replace them from a file",
    options: ['file'],
    more: 'The file has JSON as --json prints it, or only the list: [{"field": "price", "kind": "money"}]',
    load: async () => (await import('./records/column-commands.ts')).columnsCommand,
  }),
  defineCommand('views', {
    words: 'BUCKET [FILE|-]',
    does: "list a bucket's saved views, or replace them from a file",
    options: ['file'],
    more: 'The file has JSON as --json prints it, or only the list: [{"name": "By place", "groupBy": "place"}]',
    load: async () => (await import('./records/column-commands.ts')).viewsCommand,
  }),
  defineCommand('query', {
    words: 'BUCKET',
    does: 'list the records that pass a saved view or a formula',
    options: ['view', 'where', 'sort', 'fields', 'limit', 'after'],
    more: "Columns are named by field or label:\n  ringleaf query stock --where '[Stock] < [Minimum]' --sort -Price",
    load: async () => (await import('./records/query-command.ts')).queryCommand,
  }),
  defineCommand('del', {
    words: 'BUCKET KEY',
    does: 'delete the one value that is there; several are shown instead',
    options: ['context', 'r', ...CONDITIONS, ...WRITING],
    load: async () => (await import('./records/key-commands.ts')).del,
  }),
  defineCommand('undelete', {
    words: 'BUCKET KEY',
    does: 'restore a deleted key and the files that it links to',
    options: ['version'],
    load: async () => (await import('./records/key-commands.ts')).undeleteCommand,
  }),
  defineCommand('trash', {
    words: '[BUCKET [KEY]]',
    does: 'count or list what is in the Trash, and name the devices that an emptying waits for',
    options: ['bucket', 'key', 'version', 'list'],
    load: async () => (await import('./records/trash-commands.ts')).trash,
  }),
  defineCommand('empty-trash', {
    words: '[BUCKET [KEY]]',
    does: 'remove deleted keys and their versions for good, on every device',
    options: ['bucket', 'key', 'version', 'yes'],
    isBulk: true,
    load: async () => (await import('./records/trash-commands.ts')).emptyTrash,
  }),
  defineCommand('space', {
    does: 'show what takes the space, on this device and in the team',
    load: async () => (await import('./records/trash-commands.ts')).space,
  }),
  defineCommand('mv', {
    words: 'BUCKET KEY TO_BUCKET TO_KEY',
    does: 'move a key with its history and attachments, and rewrite the links to it',
    options: ['folder'],
    more: 'With --folder the keys are prefixes, and "" is the whole bucket.',
    isBulk: (call) => call.has('folder'),
    load: async () => (await import('./records/job-commands.ts')).mv,
  }),
  defineCommand('rename-choice', {
    words: 'BUCKET FIELD OLD NEW…',
    does: 'rename a choice in its column, records, views, formulas and reminders',
    more: 'Further pairs of OLD and NEW rename further choices. "ringleaf jobs undo JOB" reverts it.',
    isBulk: true,
    load: async () => (await import('./records/job-commands.ts')).renameChoice,
  }),
  defineCommand('change', {
    words: 'BUCKET KEY…|-',
    does: 'set or remove fields in many records, as a job that can be undone',
    options: ['set', 'unset', 'labels'],
    more: 'With "-", standard input has one key on each line.',
    isBulk: true,
    load: async () => (await import('./records/job-commands.ts')).change,
  }),
  defineCommand('duplicate', {
    words: 'BUCKET KEY',
    does: 'copy a key to an unused name beside it',
    load: async () => (await import('./records/job-commands.ts')).duplicateCommand,
  }),
  defineCommand('del-all', {
    words: 'BUCKET PREFIX',
    does: 'delete every key that starts with PREFIX',
    isBulk: true,
    load: async () => (await import('./records/job-commands.ts')).deleteAll,
  }),
  defineCommand('jobs', {
    words: '[stop|undo|wait] [JOB]',
    does: 'list the jobs of mv and del-all, or stop, undo or wait for any job',
    options: ['all'],
    isBulk: (call) => call.words.length > 0,
    load: async () => (await import('./records/job-commands.ts')).jobs,
  }),
  defineCommand('teams', {
    words: '[create|join|open|remove] [NAME|INVITE]',
    does: "list this device's teams, or add, unlock or remove one",
    more: `Every command takes --team to choose one:
  ringleaf teams create "Only me"
  ringleaf --team "Only me" put notes Plan.md "A private note"`,
    isBulk: ({ words: [action] }) => action === 'remove',
    load: async () => (await import('./team/teams-command.ts')).teams,
  }),
  defineCommand('copy-to', {
    words: 'TEAM BUCKET [KEY]',
    does: 'copy a key or a folder, with attachments, to another team of this device',
    options: ['folder', 'bucket', 'dry-run'],
    more: 'Keys keep their names, and nothing is overwritten. --bucket names another bucket in that team.\nComments are not copied.',
    isBulk: (call) => call.has('folder'),
    load: async () => (await import('./team/teams-command.ts')).copyTo,
  }),
  defineCommand('move-to', {
    words: 'TEAM BUCKET [KEY]',
    does: 'like copy-to, and then delete here what the other team has',
    options: ['folder', 'bucket', 'dry-run'],
    more: 'Comments go along. The history stays in this team, whose members can still read the keys in the Trash.',
    isBulk: (call) => call.has('folder'),
    load: async () => (await import('./team/teams-command.ts')).moveTo,
  }),
  defineCommand('copies', {
    words: '[stop|undo] [ID]',
    does: 'list the jobs of copy-to and move-to, or stop or undo one',
    isBulk: (call) => call.words.length > 0,
    load: async () => (await import('./team/teams-command.ts')).copies,
  }),
  defineCommand('edit', {
    words: 'BUCKET KEY',
    does: 'print the path of a working copy; each save becomes a new version',
    more: `The member stores the saves, also after this command has ended:
  soffice "$(ringleaf edit files Budget.xlsx)"`,
    load: async () => (await import('./records/editing-commands.ts')).edit,
  }),
  defineCommand('edits', {
    does: 'list the working copies on this device',
    load: async () => (await import('./records/editing-commands.ts')).edits,
  }),
  defineCommand('edit-done', {
    words: 'BUCKET KEY',
    does: 'store the last save, and delete the working copy',
    load: async () => (await import('./records/editing-commands.ts')).editDone,
  }),
  defineCommand('keep-both', {
    words: 'BUCKET KEY DOT',
    does: 'keep the sibling DOT, and give each other one a key of its own',
    load: async () => (await import('./records/editing-commands.ts')).keepBothCommand,
  }),
  defineCommand('mirror', {
    words: '[BUCKET [DIR]]',
    does: 'keep a folder on disk in step with a bucket, or list such folders',
    options: ['stop', 'answer'],
    more: `The command returns after the first pass. The member goes on, also after a restart.
If the folder or many of its files are gone, the mirror pauses until --answer decides.`,
    isBulk: (call) => call.words.length > 1 || call.has('stop') || call.has('answer'),
    load: async () => (await import('./exchange/mirror-command.ts')).mirror,
  }),
  defineCommand('resolve', {
    words: 'BUCKET KEY [VALUE]',
    does: 'replace all siblings by one value',
    options: ['take', 'file', 'type', 'context', 'r', ...WRITING],
    load: async () => (await import('./records/key-commands.ts')).resolveCommand,
  }),
  defineCommand('ls', {
    words: '[BUCKET [PREFIX]]',
    does: 'list the buckets, or the keys of one',
    options: ['prefix', 'after', 'limit', 'deleted'],
    load: async () => (await import('./team/team-commands.ts')).ls,
  }),
  defineCommand('search', {
    words: 'WORDS…',
    does: 'find records by words of their names, texts and fields, or by id',
    options: ['loose', 'bucket', 'limit', 'after'],
    more: 'Each word may be the beginning of one, without case or accents. What this device keeps is searched.',
    load: async () => (await import('./team/team-commands.ts')).search,
  }),
  defineCommand('id', {
    words: 'BUCKET KEY',
    does: 'print the permanent id of a record, and issue it if necessary',
    load: async () => (await import('./records/id-commands.ts')).id,
  }),
  defineCommand('locate', {
    words: 'ID',
    does: 'print the bucket and key of the record that has a permanent id',
    load: async () => (await import('./records/id-commands.ts')).locateCommand,
  }),
  defineCommand('links', {
    words: 'BUCKET KEY',
    does: 'list the links, backlinks and tags of a note',
    load: async () => (await import('./records/link-commands.ts')).links,
  }),
  defineCommand('tags', {
    words: '[TAG]',
    does: 'list the tags, or the notes with one',
    options: ['bucket', 'prefix', 'after', 'limit'],
    load: async () => (await import('./records/link-commands.ts')).tags,
  }),
  defineCommand('titles', {
    words: '[BUCKET [PREFIX]]',
    does: 'list keys, most recently changed first',
    options: ['bucket', 'prefix', 'after', 'limit'],
    load: async () => (await import('./records/link-commands.ts')).titles,
  }),
  defineCommand('due', {
    does: 'list the dates that are overdue, due today or coming',
    options: ['for', 'days', 'limit'],
    load: async () => (await import('./records/reminder-commands.ts')).due,
  }),
  defineCommand('done', {
    words: 'BUCKET KEY FIELD DATE',
    does: 'end a reminder, or move a repeating date to the next one',
    more: '"ringleaf due" lists the four words. The same command again changes nothing.',
    load: async () => (await import('./records/reminder-commands.ts')).done,
  }),
  defineCommand('undone', {
    words: 'BUCKET KEY FIELD DATE',
    does: 'revert "ringleaf done" with the same words',
    load: async () => (await import('./records/reminder-commands.ts')).undoneCommand,
  }),
  defineCommand('inbox', {
    does: 'list your mentions, and the replies in your threads',
    options: ['unread', 'limit', 'notices'],
    load: async () => (await import('./records/comment-commands.ts')).inbox,
  }),
  defineCommand('mark-read', {
    words: 'COMMENT…',
    does: 'mark comments as read on all your devices',
    load: async () => (await import('./records/comment-commands.ts')).markRead,
  }),
  defineCommand('comments', {
    words: 'BUCKET KEY',
    does: 'list the comments on a record',
    load: async () => (await import('./records/comment-commands.ts')).comments,
  }),
  defineCommand('comment', {
    words: 'BUCKET KEY TEXT',
    does: 'comment on a record',
    options: ['mention', 'quote', 'write-id'],
    load: async () => (await import('./records/comment-commands.ts')).comment,
  }),
  defineCommand('edit-comment', {
    words: 'COMMENT TEXT',
    does: 'replace the text of a comment',
    options: ['mention'],
    more: 'COMMENT is RECORD/ID, as "ringleaf comments" prints it. --mention "" removes all mentions.',
    load: async () => (await import('./records/comment-commands.ts')).editCommentCommand,
  }),
  defineCommand('delete-comment', {
    words: 'COMMENT',
    does: 'delete a comment, and print it',
    load: async () => (await import('./records/comment-commands.ts')).deleteCommentCommand,
  }),
  defineCommand('restore-comment', {
    does: 'restore a deleted comment',
    options: ['file'],
    more: 'Reads the output of "ringleaf delete-comment --json" from standard input or --file.',
    load: async () => (await import('./records/comment-commands.ts')).restoreCommentCommand,
  }),
  defineCommand('conflicts', {
    words: '[BUCKET]',
    does: 'list keys with several siblings',
    options: ['bucket', 'after', 'limit'],
    load: async () => (await import('./team/team-commands.ts')).conflicts,
  }),
  defineCommand('watch', {
    words: '[BUCKET [PREFIX]]',
    does: 'print changes as they happen',
    options: ['prefix', 'cursor-file', 'partial'],
    load: async () => (await import('./team/team-commands.ts')).watchCommand,
  }),
  defineCommand('history', {
    words: 'BUCKET KEY',
    does: 'list earlier versions, newest first',
    options: ['r', 'timeout-ms'],
    load: async () => (await import('./records/key-commands.ts')).history,
  }),
  defineCommand('restore', {
    words: 'BUCKET KEY DOT',
    does: 'write an earlier version over the one value that is there; several are shown instead',
    options: ['context', 'at', 'prefix', 'dry-run', 'r', ...WRITING],
    more: `DOT names the version, as "ringleaf history" lists it. With --at, all of a bucket goes back to a time:
  ringleaf restore notes --at 2026-03-02T16:40 --dry-run`,
    isBulk: (call) => call.has('at'),
    load: async () => (await import('./records/key-commands.ts')).restoreCommand,
  }),
  defineCommand('where', {
    words: 'BUCKET KEY',
    does: 'show which members hold copies',
    load: async () => (await import('./records/where-command.ts')).where,
  }),
  defineCommand('keep', {
    words: 'BUCKET [KEY]',
    does: 'keep a file or a whole bucket on this device, and follow its changes',
    options: ['folder', 'forget'],
    more: 'With --folder, KEY is a prefix. With --forget, it is no longer kept.',
    isBulk: (call) => call.words.length < 2 || call.has('folder'),
    load: async () => (await import('./records/local-commands.ts')).keep,
  }),
  defineCommand('keep-everything', {
    words: '[on|off]',
    does: 'keep every file of the team on this device, or list the devices that do',
    more: `Switch it on for a device that stays on. Once it is listed as complete, all files open while the others are off.
The setting is saved. "ringleaf start --keep-everything" switches it on at each start.`,
    isBulk: (call) => call.words.length > 0,
    load: async () => (await import('./records/local-commands.ts')).keepEverything,
  }),
  defineCommand('local', {
    words: '[BUCKET [PREFIX]]',
    does: 'show the local copies on this device, or which keys of a bucket are here',
    options: ['bytes-max', 'after', 'limit'],
    load: async () => (await import('./records/local-commands.ts')).local,
  }),
  defineCommand('status', {
    does: 'show the state of this member',
    load: async () => (await import('./team/team-commands.ts')).status,
  }),
  defineCommand('members', {
    does: 'list the members of the team',
    options: ['words', 'wide'],
    load: async () => (await import('./team/team-commands.ts')).members,
  }),
  defineCommand('encrypt', {
    // Further arguments reach the handler, which refuses them without quoting them.
    words: '[ACTION] …',
    does: 'show or switch the encryption of the data folder',
    more: `  ringleaf encrypt       show whether the data folder is encrypted, and what stays plain
  ringleaf encrypt on    print the unlock words, read them back from standard input, and encrypt
  ringleaf encrypt off   decrypt

With --json and empty input, "on" only prints the words. Repeat it with the words as input.`,
    isBulk: (call) => call.words.length > 0,
    load: async () => (await import('./team/encrypt-command.ts')).encrypt,
  }),
  defineCommand('encryption', {
    does: 'show which devices have an encrypted disk or data folder',
    options: ['wide'],
    load: async () => (await import('./team/encryption-command.ts')).encryption,
  }),
  defineCommand('ring', {
    does: 'show which members keep each partition',
    options: ['summary', 'wide'],
    load: async () => (await import('./team/team-commands.ts')).ring,
  }),
  defineCommand('invite', {
    does: 'make an invite for one device',
    options: ['access', 'expires-in-s', 'list', 'withdraw'],
    isBulk: (call) => !call.has('list') && !call.has('withdraw'),
    harmless: ['name', 'person'],
    load: async () => (await import('./team/team-commands.ts')).inviteCommand,
  }),
  defineCommand('join', {
    words: 'INVITE',
    does: 'join a team',
    options: ['person'],
    load: async () => (await import('./team/team-commands.ts')).joinCommand,
  }),
  defineCommand('near', {
    words: '[TEAM]',
    does: 'list the teams nearby that let somebody in, or join one',
    options: ['person'],
    more: 'Both screens show the same six words. Say yes once you have compared them; whoever is at the other one does so too.',
    load: async () => (await import('./team/neighbour-commands.ts')).near,
  }),
  defineCommand('admit', {
    options: ['access'],
    does: 'let a device nearby in, after comparing words',
    more: 'It ends once somebody is in, after ten minutes, or with Ctrl-C.',
    isBulk: true,
    harmless: ['name', 'person'],
    load: async () => (await import('./team/neighbour-commands.ts')).admitCommand,
  }),
  defineCommand('names', {
    does: 'show or set what this device is called, and who works at it',
    options: ['name', 'person', 'same-person'],
    load: async () => (await import('./team/team-commands.ts')).names,
  }),
  defineCommand('machine', {
    words: '[own|reset]',
    does: 'show or change the machine id of this member',
    more: `  ringleaf machine         show the id; members with the same id share one copy
  ringleaf machine own     take an id of its own, on a computer cloned from an image
  ringleaf machine reset   use the id of the computer, or of --machine, again`,
    load: async () => (await import('./team/machine-command.ts')).machine,
  }),
  defineCommand('leave', {
    does: 'hand over all data, then leave the team',
    options: ['force'],
    isBulk: true,
    load: async () => (await import('./team/team-commands.ts')).leave,
  }),
  defineCommand('remove', {
    words: 'MEMBER',
    does: 'take out a member that will not come back, by its id or name',
    isBulk: true,
    load: async () => (await import('./team/team-commands.ts')).removeCommand,
  }),
  defineCommand('access', {
    words: '[MEMBER] [ACCESS]',
    does: 'show or change who may do what',
    options: ['force'],
    more: `  ringleaf access                 show everybody's access
  ringleaf access on              switch access on, for good; this device becomes the administrator
  ringleaf access MEMBER ACCESS   make a member an admin, editor or reader

With --force, nobody waits for a new reader to hand over its teammates' writes.`,
    isBulk: (call) => call.words.length > 0,
    load: async () => (await import('./team/access-commands.ts')).accessCommand,
  }),
  defineCommand('people', {
    words: '[ACTION] …',
    does: 'list people with their devices, merge names, or change several devices',
    options: ['force'],
    more: `  ringleaf people merge FROM TO       FROM becomes a former name of TO
  ringleaf people separate NAME       undo that
  ringleaf people access ACCESS ID…   grant these computers and phones admin, editor or reader
  ringleaf people remove ID…          remove them; "ringleaf people" lists the ids`,
    isBulk: (call) => call.words.length > 0,
    load: async () => (await import('./team/people-command.ts')).people,
  }),
  defineCommand('phone-tls', {
    words: '[ACTION] [NAME] [CERT] [KEY]',
    does: 'show or change the certificate with which phones connect over HTTPS',
    options: ['yes'],
    more: `  ringleaf phone-tls on NAME CERT [KEY]   serve phones at https://NAME; KEY defaults to the file CERT
  ringleaf phone-tls off                  serve them without encryption

Switching on or off revokes every phone's key.`,
    isBulk: (call) => call.words.length > 0,
    load: async () => (await import('./team/phone-tls-command.ts')).phoneTls,
  }),
  defineCommand('tokens', {
    words: '[ACTION] …',
    does: 'list, create or revoke tokens for some buckets or the metrics',
    options: ['write', 'metrics'],
    more: `  ringleaf tokens create NAME BUCKET…     print a new token, once; read-only without --write
  ringleaf tokens create NAME --metrics   print a token that opens only /metrics
  ringleaf tokens revoke ID               end a token and its open requests`,
    isBulk: (call) => call.words.length > 0,
    load: async () => (await import('./team/tokens-command.ts')).tokens,
  }),
  defineCommand('recovery', {
    // Further arguments reach the handler, which refuses them without quoting them.
    words: '[ACTION] …',
    does: 'show, create or use the words that make a device an administrator',
    more: `  ringleaf recovery       show whether the team has recovery words
  ringleaf recovery new   print twelve new words, and revoke earlier ones
  ringleaf recovery use   read the words from standard input; this device becomes an administrator`,
    isBulk: (call) => call.words.length > 0,
    load: async () => (await import('./team/recovery-command.ts')).recovery,
  }),
  defineCommand('kept', {
    does: 'list or save what this device wrote before it became a reader',
    options: ['file', 'discard'],
    more: 'An editor adds the saved file to the team with "ringleaf import FILE".',
    isBulk: (call) => call.has('discard'),
    load: async () => (await import('./team/access-commands.ts')).kept,
  }),
  defineCommand('mcp', {
    does: 'let an assistant search, read and query folders, over the Model Context Protocol',
    options: ['bucket', 'write'],
    more: `An assistant starts this command, and talks to it on standard input and output. Repeat --bucket for each folder:
  ringleaf mcp --bucket stock --bucket notes
What the assistant reads may be sent to its provider.`,
    isBulk: true,
    load: async () => (await import('./mcp/command.ts')).mcp,
  }),
  defineCommand('repair', {
    words: '[BUCKET]',
    does: 'compare all copies now',
    options: ['bucket'],
    load: async () => (await import('./team/team-commands.ts')).repair,
  }),
  defineCommand('doctor', {
    does: 'say why it does not sync, and what to do',
    load: async () => (await import('./team/doctor-commands.ts')).doctor,
  }),
  defineCommand('dial', {
    words: 'HOST:PORT',
    does: 'connect to a device by its address',
    options: ['forget'],
    load: async () => (await import('./team/doctor-commands.ts')).dial,
  }),
  defineCommand('relay', {
    words: '[on|off] [ADDRESS]',
    does: 'relay for members in other networks',
    more: `  ringleaf relay              show whether this device relays, and its port
  ringleaf relay on ADDRESS   relay; ADDRESS is the public HOST or HOST:PORT, and "" clears it
  ringleaf relay off          stop relaying`,
    load: async () => (await import('./team/relay-command.ts')).relay,
  }),
  defineCommand('backups', {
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
    isBulk: ({ words: [action] }) => action !== undefined && action !== 'list',
    load: async () => (await import('./exchange/backup-commands.ts')).backups,
  }),
  defineCommand('export', {
    words: '[BUCKET]',
    does: 'write a backup, plain files or a table',
    options: ['bucket', 'format', 'view', 'titles', 'base', 'file', 'dir', 'reachable', 'from'],
    more: `A backup is JSON Lines. With --file it is written whole or not at all:
  ringleaf export tools --format xlsx --file tools.xlsx
Plain files open in other programs, such as Obsidian. They have no comments.
Without BUCKET, each bucket becomes a folder:
  ringleaf export notes --format files --dir vault
  ringleaf export --format zip --file team.zip
With --from, no member and no key is needed, as where a passphrase is forgotten or a store was set aside:
  ringleaf export --from DATA-FOLDER/store.removed-1 --file found.jsonl`,
    isBulk: true,
    harmless: ['deleted'],
    load: async () => (await import('./exchange/transfer-commands.ts')).exportAll,
  }),
  defineCommand('import', {
    words: 'DIR|FILE|-',
    does: 'write a folder, an archive, a spreadsheet or a backup',
    options: [
      'file',
      'dry-run',
      'bring-back',
      'salvage',
      'type',
      'bucket',
      'key',
      'sheet',
      'header-row',
      'separator',
      'total-row',
      'quoted-rows',
      'on-conflict',
      'titles',
      'as-new',
      'defaults',
      'code-page',
      'respelled',
      'amounts',
      'keep-text',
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
    isBulk: true,
    load: async () => (await import('./exchange/transfer-commands.ts')).importAll,
  }),
];

export function commandNamed(name: string): Command | undefined {
  return COMMANDS.find((command) => command.name === name);
}
