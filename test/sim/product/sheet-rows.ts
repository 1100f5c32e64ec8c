/** Imports of a spreadsheet row that has the title of an existing row. */
import { withField } from '../../../main/shared/fields/record.ts';
import { shownTitle } from '../../../main/shared/meaning/rows.ts';
import { demand } from '../checkers/violation.ts';
import { contentOf, DUE, firstText } from './content.ts';
import type { Operation } from './operation.ts';
import { type Person, skip } from './person.ts';
import { itemOf, nameOf, viewOf } from './view.ts';

export const SHEET_ROW_OPERATIONS: Readonly<Record<string, Operation>> = {
  'import-as-new': {
    weight: 2,
    isJob: true,
    draw: (choose) => [choose.thing('row')],
    async run(person, namesake) {
      const thing = `t${person.now.step}`;
      const { place } = person.find(namesake);
      await importRow(person, place, { thing, stock: 0, due: DUE }, true);
      await person.world.team.pass(100);
      const added = itemOf(await viewOf(person.api), thing)?.place ?? place;
      demand(
        person.view.every((item) => item.place !== added),
        'effect',
        () => `${thing} has no key of its own`,
      );
      person.record(thing, { kind: 'create', place: added, after: contentOf([firstText('row', thing)]) });
    },
  },
  'import-by-title': {
    weight: 2,
    isJob: true,
    draw: (choose) => [choose.thing('row')],
    async run(person, thing) {
      const { place, content, texts } = person.open(thing);
      if (person.view.filter((item) => shownTitle(item.place) === shownTitle(place)).length > 1) skip();
      const [field, token] = [`cell${person.now.step}`, `w${person.now.step}`];
      await importRow(person, place, { [field]: token }, false);
      const after = contentOf([withField(texts[0]!, field, JSON.stringify(token))]);
      person.record(thing, { kind: 'write', place, before: content, after, fields: [field] });
    },
  },
};

async function importRow(person: Person, place: string, cells: object, asNew: boolean): Promise<void> {
  const { bucket, key } = nameOf(place);
  const column = `name${person.now.step}`;
  const row = { [column]: shownTitle(key), ...cells };
  const { id } = await person.api.openSheetImport({ name: 'a.csv', bucket, key: column, asNew, dryRun: false });
  const bytes = Buffer.from(`${Object.keys(row).join()}\n${Object.values(row).join()}\n`).toString('base64');
  const { failures } = await person.finish(await person.api.uploadSheet({ id, bytes, isLast: true }));
  if (failures[0]?.code === 'QUORUM_UNREACHABLE') await person.skipIfUnfetched();
}
