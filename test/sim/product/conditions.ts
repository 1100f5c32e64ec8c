/** A program edits a thing with `ifMatch`, while a second program tries the same. */
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import { demand } from '../checkers/violation.ts';
import { contentOf, edited, valueOf } from './content.ts';
import type { Operation } from './operation.ts';
import { skip } from './person.ts';
import { nameOf } from './view.ts';

export const CONDITIONAL_EDIT: Operation = {
  weight: 3,
  draw: (choose) => [choose.thing()],
  async run(person, thing) {
    const { place, content, texts } = person.open(thing);
    const { etag: ifMatch = skip() } = await readKey(person.api, nameOf(place), { here: true });
    const text = edited(texts[0]!, person.now.step);
    const put = { ...nameOf(place), ...valueOf(place, text), ifMatch };
    try {
      await person.api.put(put);
    } catch (error) {
      // A minority of the devices cannot write conditionally.
      if (hasCode(error, 'QUORUM_UNREACHABLE')) skip();
      throw error;
    }
    person.record(thing, { kind: 'write', place, before: content, after: contentOf([text]) });
    const second = await person.api.put({ ...put, ...valueOf(place, texts[0]!) }).catch((error: unknown) => error);
    demand(hasCode(second, 'PRECONDITION_FAILED'), 'effect', () => `a stale tag of ${thing} was not refused`);
  },
};
