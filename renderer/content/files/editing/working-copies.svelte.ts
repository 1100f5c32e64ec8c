/** Opens a file's working copy, and tracks who has the file open: on this device, and on others. */
import type { KeyName, WorkingCopy } from '../../../../main/contract/index.ts';
import { OPEN_WINDOWS } from '../../../../main/shared/editing.ts';
import { isSameKey } from '../../../../main/shared/same-key.ts';
import type { Client } from '../../../client/client.ts';
import { LiveQuery } from '../../../client/live-query.svelte.ts';
import type { App } from '../../../context/app.svelte.ts';
import { launchCopy, type SaveOptions } from '../../../ui/platform/save-file.ts';
import { TypingChannel, type TypingPorts } from '../../text/typing-channel.svelte.ts';

/** The interval of progress reports while the member fetches a file. */
const PROGRESS_MS = 300;

/** Opens a working copy of the key, or of its sibling `dot`, in its program. Returns its path unless cancelled. */
export async function openWorkingCopy(
  client: Pick<Client, 'edit' | 'endEdit'>,
  source: KeyName & { readonly dot?: string },
  { signal, onProgress }: SaveOptions = {},
): Promise<string | undefined> {
  while (signal?.aborted !== true) {
    const copy = await client.edit({ ...source, waitMs: PROGRESS_MS });
    if (copy.state !== 'fetching') {
      launchCopy(copy.path, 'open');
      return copy.path;
    }
    onProgress?.(copy.bytes);
  }
  await client.endEdit({ bucket: source.bucket, key: source.key });
  return undefined;
}

type Ports = TypingPorts & Pick<App, 'isPhone'> & { readonly client: Pick<Client, 'edits'> };

export class WorkingCopies {
  readonly #name: KeyName;
  readonly #channel: TypingChannel;
  readonly #edits: LiveQuery<readonly WorkingCopy[]>;

  constructor(ports: Ports, name: KeyName) {
    this.#name = name;
    const keepAlive = (): void => this.#channel.publish(name.key, { over: [], cursor: null });
    this.#channel = new TypingChannel(ports, {
      bucket: () => name.bucket,
      isSubscribed: (key) => key === name.key,
      keepAlive,
    });
    this.#edits = new LiveQuery(ports, async () => (ports.isPhone ? [] : (await ports.client.edits({})).copies), {
      when: ({ type }) => type === 'edits',
    });
    keepAlive();
  }

  /** The copy on this device that the user should know about. */
  get own(): WorkingCopy | undefined {
    const own = this.#edits.value?.filter((copy) => isSameKey(copy, this.#name)) ?? [];
    return (
      own.find(({ state }) => state === 'failed') ?? own.find(({ state, open }) => state === 'saving' || open !== 'no')
    );
  }

  /** The ids of the other members that have the file open. `maybe` means that their program has no lock file. */
  others(open: keyof typeof OPEN_WINDOWS): readonly string[] {
    return this.#channel.others
      .filter(({ window, member }) => window === OPEN_WINDOWS[open] && member !== this.#channel.memberId)
      .map(({ member }) => member);
  }

  close(): void {
    this.#edits.close();
    this.#channel.publish(this.#name.key, null);
    this.#channel.close();
  }
}
