/**
 * Connects two network devices through a process that delays and drops their Ethernet frames (`wire-process.ts`). It
 * replaces `tc netem`, which some kernels lack. Unlike a TCP proxy, it leaves loss recovery to the members' own TCP.
 */
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** Each figure applies to both directions separately. */
export interface LinkShape {
  readonly kbitPerSecond: number;
  /** Packets that would wait longer than this for the rate are dropped. The default is 100. */
  readonly queueMs?: number;
  readonly delayMs: number;
  /** The largest random addition to the delay. Frames stay in order, as on Wi-Fi. */
  readonly jitterMs?: number;
  /** The share of frames that is dropped, from 0 to 1. */
  readonly loss?: number;
}

export interface Wire {
  readonly ready: Promise<void>;
  stop(): void;
}

const WIRE_PROCESS = fileURLToPath(new URL('wire-process.ts', import.meta.url));

/**
 * Node cannot open packet sockets, so Perl binds one to each of two devices and passes their descriptors to a command.
 * `PACKET_VNET_HDR` keeps a frame's note that its checksum was offloaded.
 */
const OPEN_SOCKETS = `
  my ($AF_PACKET, $SOCK_RAW, $ETH_P_ALL, $SOL_PACKET, $PACKET_VNET_HDR) = (17, 3, 3, 263, 15);
  $^F = 255;
  my @sockets = map {
    my ($index) = qx(ip -o link show $_) =~ /^(\\d+)/ or die "no device $_";
    socket(my $socket, $AF_PACKET, $SOCK_RAW, 0) or die "socket: $!";
    setsockopt($socket, $SOL_PACKET, $PACKET_VNET_HDR, 1) or die "setsockopt: $!";
    bind($socket, pack('S n i x12', $AF_PACKET, $ETH_P_ALL, $index)) or die "bind: $!";
    $socket;
  } splice(@ARGV, 0, 2);
  exec(@ARGV, map { fileno $_ } @sockets) or die "exec: $!";
`;

/** @param prefix The command prefix that enters the namespace of both devices. */
export function startWire(prefix: readonly string[], devices: readonly [string, string], shape: LinkShape): Wire {
  const [command = '', ...args] = [...prefix, 'perl', '-e', OPEN_SOCKETS, ...devices];
  const child = spawn(command, [...args, process.execPath, WIRE_PROCESS, JSON.stringify(shape)], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  return {
    ready: new Promise((resolve, reject) => {
      child.stdout.once('data', () => resolve());
      child.once('error', reject).once('exit', (code) => reject(new Error(`The wire ended with ${code}.`)));
    }),
    stop: () => void child.kill('SIGKILL'),
  };
}
