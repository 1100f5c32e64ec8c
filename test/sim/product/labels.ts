/** A script names a link column by its label, and the linked row by its title. An ambiguous title is refused. */
import { shownTitle } from '../../../main/shared/meaning/rows.ts';
import { hasCode } from '../../../main/shared/reads.ts';
import { demand } from '../checkers/violation.ts';
import { contentOf, differingFields, SLOTS } from './content.ts';
import type { Operation } from './operation.ts';
import { skip } from './person.ts';
import { nameOf, placeOf } from './view.ts';

export const LABELLED_PATCH: Operation = {
  weight: 2,
  draw: (choose) => [choose.thing('row'), choose.thing('row')],
  async run(person, thing, other) {
    const { api, now } = person;
    const { place, content, texts } = person.open(thing);
    const target = nameOf(person.open(other).place);
    const [column, label] = [`link${now.step}`, `Supplier ${now.step}`];
    const changes = [{ column, set: { label, kind: 'link', folder: target.bucket } }] as const;
    await api.changeSchema({ bucket: nameOf(place).bucket, changes });
    const fields = [
      { field: label, to: JSON.stringify(shownTitle(target.key)) },
      { field: `slot${now.step % SLOTS}`, to: `"w${now.step}"` },
    ];
    const patch = api.patch({ ...nameOf(place), fields, labels: true, fallback: true }).catch((error: unknown) => {
      if (hasCode(error, 'HAS_SIBLINGS')) skip();
      throw error;
    });
    const title = shownTitle(placeOf(target));
    if (person.view.some((item) => item.place !== placeOf(target) && shownTitle(item.place) === title)) {
      const isRefused = await patch.then(
        () => false,
        (error: unknown) => (hasCode(error, 'BAD_REQUEST') ? true : Promise.reject(error)),
      );
      demand(isRefused, 'effect', () => `the ambiguous title ${title} was accepted`);
      await person.review(() => undefined);
      return;
    }
    const result = await patch;
    const text = result.text ?? '';
    const written = { before: content, after: contentOf([text]), fields: differingFields([...texts, text]) };
    person.record(thing, { kind: 'write', place, ...written });
    const id = String(JSON.parse(text)[column]);
    const [linked] = (await api.resolveIds({ ids: [id] })).records;
    demand(!!linked && placeOf(linked) === placeOf(target), 'effect', () => `${text} does not link to ${other}`);
    person.world.labels.set(id, other);
  },
};
