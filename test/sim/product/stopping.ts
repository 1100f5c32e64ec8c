/** Jobs that a person stops at their n-th write. Each thing is then done or untouched, and stays so. */
import type { Job } from '../../../main/contract/index.ts';
import { demand } from '../checkers/violation.ts';
import type { Operation } from './operation.ts';
import { type Person, skip } from './person.ts';
import { placesAfterDeletion, placesAfterMove } from './predictions.ts';
import { itemOf, nameOf, type View } from './view.ts';

export const STOPPING_OPERATIONS: Readonly<Record<string, Operation>> = {
  'stop-move': {
    weight: 2,
    draw: (choose) => [choose.usedFolder(), choose.subfolder(), `${choose.random.between(0, 4)}`],
    async run(person, from, to, writes) {
      const { api, model, world, now } = person;
      const items = person.at(from);
      const isTaken = items.some(({ place }) => person.at(to + place.slice(from.length)).length > 0);
      if (items.length === 0 || to.startsWith(from) || isTaken) skip();
      const start = api.startMove({ items: [{ from: nameOf(from), to: nameOf(to), folder: true }] });
      const job = await stop(person, start, Number(writes));
      const view = await person.review(() => undefined, {
        places: (_, item) => item && [item.place, ...(placesAfterMove(person, item, from, to) ?? [])],
        move: 'carry',
      });
      demandReported(job, items, view);
      if (job.state === 'stopped') return;
      model.folderMoves.push({ ...now, from, to, isRename: false });
      world.spread(person.device, [-now.step]);
    },
  },
  'stop-deletion': {
    weight: 1,
    draw: (choose) => [choose.usedFolder(), `${choose.random.between(0, 2)}`],
    async run(person, folder, writes) {
      const items = person.at(folder);
      if (items.length === 0) skip();
      const start = person.api.startDeletion({ items: [{ ...nameOf(folder), folder: true }] });
      const job = await stop(person, start, Number(writes));
      const view = await person.review(
        (thing, item) => (itemOf(items, thing) ? [item?.content, undefined] : undefined),
        { places: (_, item) => item && [item.place, ...(placesAfterDeletion(person, folder, item) ?? [])] },
      );
      demandReported(job, items, view);
      if (job.state === 'done') person.model.folderDeletions.push({ ...person.now, folder });
    },
  },
};

async function stop(person: Person, start: Promise<Job>, writes: number): Promise<Job> {
  const { api, world, device } = person;
  const { id } = await person.startOnFolder(start);
  if (writes > 0) await Promise.race([world.nthWrite(device, writes), api.awaitJob({ id })]);
  return person.finish(await api.stopJob({ id }));
}

/** The job counts the keys that it has changed, and is `done` only if it has changed all. */
function demandReported({ state, done, kept = 0 }: Job, items: View, view: View): void {
  const changed = items.filter(({ thing, place }) => itemOf(view, thing)?.place !== place);
  const { size } = new Set(changed.map(({ place }) => place));
  const isRight = done + kept === size && (state === 'stopped' || changed.length === items.length);
  demand(isRight, 'effect', () => `the job is ${state} after ${done} keys, but has changed ${size}`);
}
