/** Declares the commands for teams, permissions and security. */
import { defineCommand, type CommandGroup } from '../command.ts';

export const TEAM_GROUPS: readonly CommandGroup[] = [
  {
    title: 'Team',
    commands: [
      defineCommand('members', {
        does: "List the team's members",
        options: ['words', 'wide'],
        optionHelp: { wide: 'Include zone, weight and encryption when piped' },
        examples: ['ringleaf members'],
        load: async () => (await import('../team/team-commands.ts')).members,
      }),
      defineCommand('invite', {
        does: 'Create, list or revoke invites',
        options: ['access', 'expires-in-s', 'list', 'withdraw'],
        optionHelp: { list: 'List the invites created on this device' },
        more: 'Each invite is valid for one device. --access requires permissions to be turned on.',
        examples: ['ringleaf invite --expires-in-s 3600', 'ringleaf invite --list'],
        forms: [
          {
            options: ['access', 'expires-in-s'],
            applies: 'to a new invite',
            when: (call) => !call.has('list') && !call.has('withdraw'),
          },
        ],
        load: async () => (await import('../team/team-commands.ts')).inviteCommand,
      }),
      defineCommand('join', {
        words: 'INVITE',
        does: 'Join a team with an invite',
        options: ['person'],
        examples: ['ringleaf join "$INVITE" --person Ben'],
        load: async () => (await import('../team/team-commands.ts')).joinCommand,
      }),
      defineCommand('near', {
        words: '[TEAM]',
        does: 'List or join nearby teams',
        options: ['person', 'yes'],
        more: `Run "ringleaf admit" on one of the team's devices first. Both screens show six words. If they match,
confirm on both devices.`,
        examples: ['ringleaf near Workshop'],
        forms: [{ options: ['person', 'yes'], applies: 'with TEAM', when: ({ words }) => words.length > 0 }],
        load: async () => (await import('../team/neighbour-commands.ts')).near,
      }),
      defineCommand('admit', {
        options: ['access'],
        does: 'Add a nearby device',
        more: `Run "ringleaf near" on the new device, then check that both screens show the same words. Exits when
a device is added, after ten minutes, or on Ctrl-C.`,
        examples: ['ringleaf admit'],
        load: async () => (await import('../team/neighbour-commands.ts')).admitCommand,
      }),
      defineCommand('names', {
        does: "Show or change your name and the device's name",
        options: ['name', 'person', 'same-person'],
        examples: ["ringleaf names --name 'Front desk' --person Ada"],
        load: async () => (await import('../team/team-commands.ts')).names,
      }),
      defineCommand('people', {
        words: '[ACTION] …',
        does: 'List and manage people and their devices',
        options: ['force'],
        optionHelp: {
          force:
            "Don't wait for new readers to sync their teammates' writes, or remove a device that may have the only copies",
        },
        actions: {
          'merge FROM TO': 'Make FROM a former name of TO',
          'separate NAME': 'Undo a merge',
          'access ACCESS ID…': 'Set devices to admin, editor or reader',
          'remove ID…': 'Remove devices from the team',
        },
        more: 'Without an action, lists people with the ids of their computers and phones.',
        examples: ['ringleaf people'],
        forms: [
          {
            options: ['force'],
            applies: 'to "people access" and "people remove"',
            when: ({ words: [action] }) => action === 'access' || action === 'remove',
          },
        ],
        load: async () => (await import('../team/people-command.ts')).people,
      }),
      defineCommand('access', {
        words: '[MEMBER] [ACCESS]',
        does: 'Show or change permissions',
        options: ['force'],
        optionHelp: { force: "Don't wait for a new reader to sync its teammates' writes" },
        actions: {
          on: 'Turn on permissions and make this device an admin',
          'MEMBER ACCESS': 'Make a member an admin, editor or reader',
        },
        more: "Without arguments, lists each member's permissions. Once turned on, permissions can't be turned off.",
        examples: ['ringleaf access on', 'ringleaf access Laptop reader'],
        forms: [{ options: ['force'], applies: 'with MEMBER and ACCESS', when: ({ words }) => words.length > 1 }],
        load: async () => (await import('../team/access-commands.ts')).accessCommand,
      }),
      defineCommand('kept', {
        does: 'List or save changes made before becoming a reader',
        options: ['file', 'discard'],
        optionHelp: { file: 'Save the changes to a file' },
        more: 'An editor can add the saved file to the team with "ringleaf import FILE".',
        examples: ['ringleaf kept'],
        load: async () => (await import('../team/access-commands.ts')).kept,
      }),
      defineCommand('leave', {
        does: "Transfer this device's data and leave the team",
        options: ['force'],
        examples: ['ringleaf leave'],
        load: async () => (await import('../team/team-commands.ts')).leave,
      }),
      defineCommand('remove', {
        words: 'MEMBER',
        does: 'Remove a member from the team',
        options: ['force'],
        optionHelp: { force: 'Remove the member even if it may have the only copies of some data' },
        more: "Use this for a device that won't return. MEMBER is its id or name.",
        examples: ['ringleaf remove Laptop'],
        load: async () => (await import('../team/team-commands.ts')).removeCommand,
      }),
    ],
  },
  {
    title: 'Multiple teams',
    commands: [
      defineCommand('teams', {
        words: '[create|join|open|rename|remove] [NAME|INVITE]',
        does: "List and manage this device's teams",
        options: ['encrypt'],
        optionHelp: { encrypt: 'Encrypt the new team on this device' },
        actions: {
          'create NAME': 'Create a team',
          'join INVITE': 'Join another team',
          'open NAME': 'Unlock and start a team',
          'rename NAME': 'Give the current team this name',
          'remove NAME': 'Remove a team from this device',
        },
        more: `To run another command in one of these teams, add --team NAME. If any team of this device is encrypted,
a new team takes the steps of "ringleaf encrypt on" first. Without a terminal, it then needs --encrypt.`,
        examples: ["ringleaf teams create 'Only me'", 'ringleaf teams'],
        forms: [
          {
            options: ['encrypt'],
            applies: 'to "teams create" and "teams join"',
            when: ({ words: [action] }) => action === 'create' || action === 'join',
          },
        ],
        load: async () => (await import('../team/teams-command.ts')).teams,
      }),
      defineCommand('copy-to', {
        words: 'TEAM BUCKET [KEY]',
        does: 'Copy a key or folder to another team',
        options: ['folder', 'bucket', 'dry-run'],
        optionHelp: { bucket: 'Copy to this bucket in the other team' },
        more: `Both teams must be on this device. Keys keep their names, and nothing is overwritten. Attachments
are copied, but comments aren't.`,
        examples: ["ringleaf copy-to 'Only me' notes plan.md"],
        load: async () => (await import('../team/teams-command.ts')).copyTo,
      }),
      defineCommand('move-to', {
        words: 'TEAM BUCKET [KEY]',
        does: 'Move a key or folder to another team',
        options: ['folder', 'bucket', 'erase', 'dry-run'],
        optionHelp: { bucket: 'Move to this bucket in the other team' },
        more: `Works like "ringleaf copy-to", then deletes the copied keys from this team. Comments move too, but
the history doesn't. With --erase true, it is gone from both teams. With --erase false, this team's
members can still read the keys in the Trash. Without --erase, a terminal asks.`,
        examples: ["ringleaf move-to 'Only me' archive --folder --erase true"],
        load: async () => (await import('../team/teams-command.ts')).moveTo,
      }),
      defineCommand('copies', {
        words: '[stop|undo] [ID]',
        does: 'List, stop or undo copies and moves between teams',
        actions: { 'stop ID': 'Stop a copy or move', 'undo ID': 'Undo a copy or move' },
        examples: ['ringleaf copies'],
        load: async () => (await import('../team/teams-command.ts')).copies,
      }),
    ],
  },
  {
    title: 'Security',
    commands: [
      defineCommand('tokens', {
        words: '[ACTION] …',
        does: 'Manage API tokens',
        options: ['write', 'metrics'],
        actions: {
          'create NAME BUCKET…': 'Create a token for these buckets',
          'revoke ID': 'Revoke a token and end its open requests',
        },
        more: `Without an action, lists the tokens. A new token is shown only once. It is read-only unless you add
--write. For a token that can only read /metrics, use --metrics instead of BUCKET.`,
        examples: ['ringleaf tokens create Dashboard stock', 'ringleaf tokens create Prometheus --metrics'],
        forms: [
          {
            options: ['write', 'metrics'],
            applies: 'to "tokens create"',
            when: ({ words: [action] }) => action === 'create',
          },
        ],
        load: async () => (await import('../team/tokens-command.ts')).tokens,
      }),
      defineCommand('recovery', {
        // Further arguments reach the handler, which refuses them without quoting them.
        words: '[ACTION] …',
        does: "Manage the team's recovery key",
        actions: {
          new: 'Print a new recovery key and revoke earlier ones',
          use: 'Read the words from standard input and become an admin',
        },
        more: `The recovery key is twelve words that make a device an admin. Without an action, shows whether the
team has one.`,
        examples: ['ringleaf recovery new'],
        load: async () => (await import('../team/recovery-command.ts')).recovery,
      }),
      defineCommand('encrypt', {
        // Further arguments reach the handler, which refuses them without quoting them.
        words: '[ACTION] …',
        does: 'Encrypt or decrypt the data folder',
        actions: {
          on: 'Print the unlock words, read them back from standard input, and encrypt',
          off: 'Decrypt the data folder',
        },
        more: `Without an action, shows whether the data folder is encrypted, and which files aren't covered. With
--json and empty input, "on" only prints the unlock words. Run it again with the words as input.`,
        examples: ['ringleaf encrypt'],
        load: async () => (await import('../team/encrypt-command.ts')).encrypt,
      }),
      defineCommand('encryption', {
        does: 'Show which devices are encrypted',
        options: ['wide'],
        optionHelp: { wide: 'No effect; all columns are always shown' },
        more: "Reports on each device's disk and data folder.",
        examples: ['ringleaf encryption'],
        load: async () => (await import('../team/encryption-command.ts')).encryption,
      }),
      defineCommand('phone-tls', {
        words: '[ACTION] [NAME] [CERT] [KEY]',
        does: 'Manage HTTPS for phones',
        options: ['yes'],
        actions: { 'on NAME CERT_FILE [KEY_FILE]': 'Serve phones at https://NAME', off: 'Serve phones without HTTPS' },
        more: `Without an action, shows the current certificate. KEY_FILE defaults to CERT_FILE. Turning HTTPS on
or off revokes every phone's key.`,
        examples: ['ringleaf phone-tls'],
        load: async () => (await import('../team/phone-tls-command.ts')).phoneTls,
      }),
    ],
  },
];
