/** Pictures that are stored in parts. A read returns the manifest, whose content type names the thing. */
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import { storeFormat1 } from '../../old-files.ts';
import { sendParts } from '../../send-parts.ts';
import { thingIn } from './content.ts';
import type { Operation } from './operation.ts';
import type { Person } from './person.ts';
import { apiOf, type Item, nameOf, textsOf, type View } from './view.ts';
import type { World } from './world.ts';

const SIZE = 2 ** 20 + 1;
const READ_BYTES = 2 ** 19;

export const UPLOAD: Operation = {
  weight: 1,
  draw: (choose) => [choose.newPlace('picture')],
  async run(person, place) {
    const { api, device, world, now } = person;
    const thing = `t${now.step}`;
    await person.create(place, async () => {
      const [name, contentType] = [nameOf(place), `image/png; thing="${thing}"`];
      // Some pictures have format 1. Their writer bypasses the member's calls, so it survives no fault.
      if (now.step % 2 === 1 && world.isWhole && person.crash === undefined) {
        const { files } = device.member.backend.activeSession;
        const old = await storeFormat1(files, { ...name, contentType }, bytesOf(thing));
        return api.put({ ...name, ...old, value: old.value.toString('base64'), encoding: 'base64', fallback: true });
      }
      const upload = { ...name, uploadId: `upload-of-step-${now.step}` };
      const sent = await sendParts(device.member.dispatch, upload, bytesOf(thing));
      return api.putFile({ ...sent, contentType });
    });
    world.largeFiles.add(thing);
  },
};

/** Every device reads every byte of each live file. */
export async function* damagedFiles({ world, view }: { world: World; view: View }): AsyncIterable<string> {
  for (const { thing, place } of view.filter((item) => world.largeFiles.has(item.thing)))
    for (const device of world.devices) {
      const [api, name, expected] = [apiOf(device), nameOf(place), bytesOf(thing)];
      const { dot } = (await readKey(api, name)).siblings.find((one) => thingIn(textsOf([one]).join()) === thing)!;
      for (let offset = 0; offset < SIZE; offset += READ_BYTES)
        if (
          (await api.readFile({ ...name, dot, offset })).bytes !==
          expected.toString('base64', offset, offset + READ_BYTES)
        )
          yield `${device.name} reads wrong bytes of ${thing} from offset ${offset}`;
    }
}

/** Whether devices are apart, and the person's device cannot reach a part of the file. */
export async function isPartOffline({ api, world }: Person, { thing, place }: Item): Promise<boolean> {
  if (world.isWhole || !world.largeFiles.has(thing)) return false;
  const name = nameOf(place);
  const { dot } = (await readKey(api, name)).siblings.find((one) => thingIn(textsOf([one]).join()) === thing)!;
  try {
    for (let offset = 0; offset < SIZE; offset += READ_BYTES) await api.readFile({ ...name, dot, offset });
    return false;
  } catch (error) {
    if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
    return true;
  }
}

function bytesOf(thing: string): Buffer {
  return Buffer.alloc(SIZE, `thing ${thing}`.padEnd(1_000));
}
