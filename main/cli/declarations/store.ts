/** Declares the commands for keys, their history and folders. */
import { defineCommand, type CommandGroup } from '../command.ts';
import { CONDITIONS, READING, WRITING } from '../options.ts';
import { START } from './built-in.ts';

export const STORE_GROUPS: readonly CommandGroup[] = [
  {
    title: 'Basic commands',
    commands: [
      START,
      defineCommand('get', {
        words: 'BUCKET KEY',
        does: "Print a key's value",
        options: ['file', 'contexts', ...READING],
        optionHelp: { file: 'Save the value to a file' },
        more: `If the key has siblings, prints all of them and exits with 3. In PowerShell 5.1, use --file instead
of ">", which changes bytes.`,
        examples: ['ringleaf get notes greeting', 'ringleaf get notes greeting --file greeting.txt'],
        load: async () => (await import('../records/key-commands.ts')).get,
      }),
      defineCommand('put', {
        words: 'BUCKET KEY VALUE|-',
        does: 'Write a value to a key',
        options: ['file', 'type', 'context', 'keep-apart', 'defaults', ...CONDITIONS, ...WRITING],
        optionHelp: { file: 'Read the value from a file' },
        more: `Use "-" to read the value from standard input. Quote a value that has spaces, and put "--" before
one that looks like an option, such as --verbose. The content type comes from the extension of the
key or file: drill.json is a record.

Without --context, an existing value is kept and the new one becomes its sibling. Each put prints
the context for the next one. To replace all siblings, use "ringleaf resolve".`,
        examples: [
          "ringleaf put notes greeting 'Hello, world'",
          'ringleaf put stock drill.json \'{"price": 89, "count": 4}\'',
          'ringleaf put files budget.csv --file budget.csv',
        ],
        load: async () => (await import('../records/key-commands.ts')).put,
      }),
      defineCommand('del', {
        words: 'BUCKET KEY',
        does: 'Delete a key',
        options: ['context', 'r', ...CONDITIONS, ...WRITING],
        optionHelp: { context: 'Delete the values that were read with this context' },
        more: 'If the key has siblings, prints them and deletes nothing, unless you pass their --context.',
        examples: ['ringleaf del notes greeting'],
        load: async () => (await import('../records/key-commands.ts')).del,
      }),
      defineCommand('ls', {
        words: '[BUCKET [PREFIX]]',
        does: 'List buckets, or the keys in a bucket',
        options: ['prefix', 'after', 'limit', 'deleted', 'reachable'],
        examples: ['ringleaf ls', 'ringleaf ls stock --prefix drill'],
        forms: [
          {
            options: ['prefix', 'after', 'limit', 'deleted'],
            applies: 'with BUCKET',
            when: ({ words }) => words.length > 0,
          },
        ],
        load: async () => (await import('../records/list-commands.ts')).ls,
      }),
      defineCommand('search', {
        words: 'WORDS…',
        does: 'Search names, text, fields and ids',
        options: ['loose', 'bucket', 'limit', 'after', 'reachable'],
        more: 'Matches the start of words, ignoring case and accents. Only data stored on this device is searched.',
        examples: ['ringleaf search hello'],
        load: async () => (await import('../records/list-commands.ts')).search,
      }),
      defineCommand('watch', {
        words: '[BUCKET [PREFIX]]',
        does: 'Print changes as they happen',
        options: ['prefix', 'cursor-file', 'partial'],
        examples: ['ringleaf watch notes'],
        load: async () => (await import('../team/follow.ts')).watchCommand,
      }),
      defineCommand('batch', {
        words: 'BUCKET [FILE|-]',
        does: 'Write, delete and read up to 1,000 keys at once',
        options: ['file', 'w', 'fallback', ...READING],
        more: `Reads JSON from FILE or standard input:

  {"puts": [{"key": "a.txt", "value": "one"}],
   "deletes": [{"key": "b.txt", "context": "…"}],
   "gets": ["c.txt"]}

Each key succeeds or fails separately. Use --json to print whole values.`,
        examples: ['ringleaf batch notes requests.json'],
        load: async () => (await import('../records/batch-command.ts')).batch,
      }),
      defineCommand('status', {
        does: "Show this member's status",
        examples: ['ringleaf status'],
        load: async () => (await import('../team/team-commands.ts')).status,
      }),
    ],
  },
  {
    title: 'Conflicts and history',
    commands: [
      defineCommand('conflicts', {
        words: '[BUCKET]',
        does: 'List keys that have siblings',
        options: ['bucket', 'after', 'limit', 'reachable'],
        examples: ['ringleaf conflicts'],
        load: async () => (await import('../records/list-commands.ts')).conflicts,
      }),
      defineCommand('resolve', {
        words: 'BUCKET KEY [VALUE]',
        does: "Replace a key's siblings with one value",
        options: ['take', 'file', 'type', 'context', 'r', ...WRITING],
        optionHelp: { file: 'Read the value from a file' },
        more: `Without --context, prints the siblings and their context. With it, replaces those siblings, and keeps
any that have arrived since.`,
        examples: ['ringleaf resolve notes motto --take "$DOT" --context "$CONTEXT"'],
        load: async () => (await import('../records/key-commands.ts')).resolveCommand,
      }),
      defineCommand('keep-both', {
        words: 'BUCKET KEY DOT',
        does: 'Resolve a conflict by keeping every sibling',
        more: `The sibling DOT keeps the key, and each other sibling gets a new key. "ringleaf get" prints the
dots.`,
        examples: ['ringleaf keep-both notes motto "$DOT"'],
        load: async () => (await import('../records/editing-commands.ts')).keepBothCommand,
      }),
      defineCommand('history', {
        words: 'BUCKET KEY',
        does: "List a key's versions, newest first",
        options: ['r', 'timeout-ms', 'reachable'],
        examples: ['ringleaf history notes motto'],
        load: async () => (await import('../records/key-commands.ts')).history,
      }),
      defineCommand('restore', {
        words: 'BUCKET KEY DOT',
        does: 'Restore an earlier version of a key or bucket',
        options: ['context', 'at', 'prefix', 'dry-run', 'r', ...WRITING],
        optionHelp: {
          prefix: 'With --at, restore only keys that start with PREFIX',
          'dry-run': 'With --at, preview the changes without making them',
        },
        more: `DOT identifies a version in the output of "ringleaf history". If the key has siblings, prints them
and writes nothing, unless you pass their --context. To restore a whole bucket, use --at instead of
KEY and DOT.`,
        examples: ['ringleaf restore notes motto "$DOT"', 'ringleaf restore notes --at 2026-03-02T16:40 --dry-run'],
        forms: [
          { options: ['prefix'], applies: 'with --at', when: (call) => call.has('at') },
          { options: ['context', 'write-id'], applies: 'without --at', when: (call) => !call.has('at') },
        ],
        load: async () => (await import('../records/key-commands.ts')).restoreCommand,
      }),
      defineCommand('trash', {
        words: '[BUCKET [KEY]]',
        does: 'Show what is in the Trash',
        options: ['bucket', 'key', 'version', 'list', 'reachable'],
        optionHelp: { list: 'List the records instead of counting them' },
        more: `Counts the deleted records. While the Trash is being emptied, also lists the devices that still need
to sync.`,
        examples: ['ringleaf trash notes --list'],
        forms: [{ options: ['version'], applies: 'without --list', when: (call) => !call.has('list') }],
        load: async () => (await import('../records/trash-commands.ts')).trash,
      }),
      defineCommand('undelete', {
        words: 'BUCKET KEY',
        does: 'Restore a deleted key and the files it links to',
        options: ['version'],
        examples: ['ringleaf undelete notes greeting'],
        load: async () => (await import('../records/key-commands.ts')).undeleteCommand,
      }),
      defineCommand('empty-trash', {
        words: '[BUCKET [KEY]]',
        does: 'Permanently delete keys in the Trash',
        options: ['bucket', 'key', 'version', 'yes'],
        more: "Deletes the keys and their version history on every device. This can't be undone.",
        examples: ['ringleaf empty-trash notes --yes'],
        load: async () => (await import('../records/trash-commands.ts')).emptyTrash,
      }),
    ],
  },
  {
    title: 'Keys and folders',
    commands: [
      defineCommand('mv', {
        words: 'BUCKET KEY TO_BUCKET TO_KEY',
        does: 'Move or rename a key or folder',
        options: ['folder'],
        optionHelp: { folder: 'Treat KEY and TO_KEY as prefixes' },
        more: `History and attachments move with the key, and links to it are updated. With --folder, "" means the
whole bucket.`,
        examples: ['ringleaf mv notes greeting archive greeting'],
        load: async () => (await import('../records/job-commands.ts')).mv,
      }),
      defineCommand('duplicate', {
        words: 'BUCKET KEY',
        does: 'Duplicate a key',
        more: 'Copies the key to an unused name in the same folder, and prints that name.',
        examples: ['ringleaf duplicate stock drill.json'],
        load: async () => (await import('../records/job-commands.ts')).duplicateCommand,
      }),
      defineCommand('duplicate-folder', {
        words: 'BUCKET [TITLE]',
        does: 'Duplicate a table or folder',
        examples: ["ringleaf duplicate-folder stock 'Stock 2027'"],
        load: async () => (await import('../records/job-commands.ts')).duplicateFolder,
      }),
      defineCommand('del-all', {
        words: 'BUCKET PREFIX',
        does: 'Delete all keys that start with a prefix',
        more: `A folder's file that a note elsewhere links to moves to that note's folder. The prefix "" deletes the
whole bucket, which removes its files from all mirrors and pauses them.`,
        examples: ['ringleaf del-all notes drafts/'],
        load: async () => (await import('../records/job-commands.ts')).deleteAll,
      }),
      defineCommand('title', {
        words: 'BUCKET [TITLE]',
        does: "Show or change a folder's title",
        more: `Keys don't move. You can use a title in place of BUCKET if only one folder has that title and no
bucket has that name.`,
        examples: ["ringleaf title stock 'Workshop stock'"],
        load: async () => (await import('../records/folder-commands.ts')).titleCommand,
      }),
      defineCommand('indexing', {
        words: 'BUCKET [on|off]',
        does: 'Show or change whether a bucket is searchable',
        more: `When it is off, search, tags, titles, backlinks, reminders and double bookings leave the bucket out.
That saves processor time on devices that keep a search index. Turning it on again rebuilds its index.`,
        examples: ['ringleaf indexing sessions off'],
        load: async () => (await import('../records/folder-commands.ts')).indexing,
      }),
      defineCommand('expiry', {
        words: 'BUCKET',
        does: "Manage when a bucket's keys expire",
        options: ['field', 'after-s', 'siblings', 'remove', 'run', 'trust-write-times', 'dry-run'],
        more: 'Expired keys move to the Trash. Preview a rule with --dry-run first.',
        examples: ['ringleaf expiry notes --after-s 86400 --dry-run'],
        load: async () => (await import('../records/expiry-command.ts')).expiry,
      }),
      defineCommand('id', {
        words: 'BUCKET KEY',
        does: "Print a record's permanent id",
        more: "Creates the id if the record doesn't have one yet.",
        examples: ['ringleaf id stock drill.json'],
        load: async () => (await import('../records/id-commands.ts')).id,
      }),
      defineCommand('locate', {
        words: 'ID',
        does: 'Find a record by its permanent id',
        more: "Prints the record's bucket and key.",
        examples: ['ringleaf locate "$ID"'],
        load: async () => (await import('../records/id-commands.ts')).locateCommand,
      }),
      defineCommand('jobs', {
        words: '[stop|undo|wait] [JOB]',
        does: 'List, stop, undo or wait for jobs',
        options: ['all'],
        actions: { 'stop JOB': 'Stop a job', 'undo JOB': 'Undo a job', 'wait JOB': 'Wait for a job to finish' },
        more: 'Without --all, lists only the jobs of "ringleaf mv" and "ringleaf del-all".',
        examples: ['ringleaf jobs --all', 'ringleaf jobs undo "$JOB"'],
        forms: [{ options: ['all'], applies: 'to the list of jobs', when: ({ words }) => words.length === 0 }],
        load: async () => (await import('../records/job-commands.ts')).jobs,
      }),
    ],
  },
];
