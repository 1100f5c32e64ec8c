/** Describes the commands that need no running member, and parse their own arguments. */
import type { FLAG_OPTIONS, LIST_OPTIONS, TEXT_OPTIONS } from '../../base/device/option-names.ts';
import type { CommandHelp } from '../command.ts';
import { OPTIONS, type Option } from '../options.ts';

type StartOption = (typeof TEXT_OPTIONS | typeof LIST_OPTIONS | typeof FLAG_OPTIONS)[number];

export const START: CommandHelp = {
  name: 'start',
  words: '',
  does: 'Run a member in the foreground',
  more: `Every option except --new-identity and --recover can also be set as an environment variable, such as
RINGLEAF_DATA_DIR for --data-dir.`,
  describedOptions: {
    name: OPTIONS.name,
    person: OPTIONS.person,
    'create-team': { value: 'NAME', help: 'Create a team' },
    partitions: { value: 'Q', help: 'Give a new team Q partitions, a power of two up to 4,096' },
    join: { value: 'INVITE', help: 'Join a team' },
    listen: { value: 'MULTIADDR', help: 'Listen on this address (repeatable)' },
    peer: { value: 'MULTIADDR', help: 'Also connect to this address (repeatable)' },
    announce: { value: 'MULTIADDR', help: 'Advertise a public address, such as /dns4/HOST/tcp/PORT (repeatable)' },
    relay: { help: "Relay for members that can't reach each other" },
    'no-mdns': { help: 'Turn off discovery through mDNS' },
    'no-dht': { help: 'Turn off discovery through the DHT' },
    http: { value: 'HOST:PORT', help: 'Serve HTTP; port 0 picks a free port' },
    'http-host': { value: 'NAME', help: 'Also accept this NAME or NAME:PORT as the Host header (repeatable)' },
    'tls-cert': { value: 'FILE', help: 'Serve --http as HTTPS with this certificate chain' },
    'tls-key': { value: 'FILE', help: 'Read the private key from a separate file' },
    'hide-token': { help: 'Omit the token from the ready line on a terminal too' },
    phones: { value: 'HOST:PORT', help: 'Serve phones on this address, once one is added in the app' },
    open: { help: 'Open the app in a browser' },
    'keep-everything': { help: "Download and serve all of the team's files (saved)" },
    zone: {
      value: 'NAME',
      help: 'Set the zone, such as a room, or "" for none. Replicas are spread across zones (saved)',
    },
    weight: { value: 'X', help: "Set this device's share of the data, 0 to 64 (saved)" },
    machine: { value: 'ID', help: 'Set the machine id, to run several members on one computer' },
    'wait-if-locked': {
      help: 'If the passphrase is missing or wrong, wait and run the other teams instead of exiting',
    },
    'new-identity': { help: "Rejoin as a new member, keeping this device's records" },
    recover: { help: 'Read the unlock words from standard input, and set a new passphrase' },
    'data-dir': { value: 'DIR', help: 'Use this data folder' },
    team: { value: 'NAME', help: "Apply the options to this team; the device's other teams start too" },
  } satisfies Record<StartOption, Option>,
  examples: ['ringleaf start --create-team Workshop', 'ringleaf start --join "$INVITE" --name Laptop'],
};

export const COMPLETION: CommandHelp = {
  name: 'completion',
  words: 'bash|zsh|fish',
  does: 'Print a shell completion script',
  more: `To turn on completion, add the line for your shell to its startup file.

  # ~/.bashrc
  eval "$(ringleaf completion bash)"

  # ~/.zshrc, after compinit
  eval "$(ringleaf completion zsh)"

  # ~/.config/fish/config.fish
  ringleaf completion fish | source`,
  describedOptions: {},
  examples: ['ringleaf completion bash'],
};
