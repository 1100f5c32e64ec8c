/** Draws the arguments of a step from what its person sees. There are few names, so that steps often collide. */
import type { SeededRandom } from '../world/random.ts';
import { EXTENSIONS, type Kind, kindOf } from './content.ts';
import { folderOf, titleOf } from './model.ts';
import { type Person, skip } from './person.ts';
import { nameOf } from './view.ts';

const BUCKETS = ['shop', 'office', 'yard', 'attic'];
const SUBFOLDERS = ['a/', 'b/', 'c/'];

export class Choices {
  readonly person: Person;
  readonly random: SeededRandom;

  constructor(person: Person, random: SeededRandom) {
    this.person = person;
    this.random = random;
  }

  /** Skips the step if there is nothing to choose from. */
  among(values: Iterable<string | number>): string {
    const all = [...values];
    return all.length === 0 ? skip() : String(this.random.pick(all));
  }

  /** Prefers the things that somebody else has changed apart. */
  thing(kind?: Kind): string {
    const { view, model, now } = this.person;
    const things = view.filter(({ place }) => kind === undefined || kindOf(place) === kind).map(({ thing }) => thing);
    const contested = things.filter((thing) => model.events(thing).some(({ step }) => !now.seen.has(step)));
    return this.among(contested.length > 0 && this.random.chance(0.6) ? contested : things);
  }

  deletedThing(): string {
    const { model, view } = this.person;
    const absent = [...model.things.keys()].filter((thing) => view.every((item) => item.thing !== thing));
    return this.among(absent.filter((thing) => model.events(thing, 'delete').length > 0));
  }

  bucket(): string {
    return nameOf(this.usedFolder()).bucket;
  }

  usedFolder(): string {
    return folderOf(this.person.find(this.thing()).place);
  }

  anyBucket(): string {
    return this.among(BUCKETS);
  }

  subfolder(): string {
    return `${this.random.chance(0.7) ? this.bucket() : this.anyBucket()}/${this.among(SUBFOLDERS)}`;
  }

  folder(): string {
    const { view, world } = this.person;
    if (view.length > 0 && this.random.chance(0.65)) return this.usedFolder();
    // Only the first two buckets are partitioned, and the first thing goes there.
    const buckets = BUCKETS.slice(0, world.isPartitioned && view.length > 0 ? 3 : 2);
    return `${this.among(buckets)}/${this.among(['', 'a/'])}`;
  }

  newPlace(kind: Kind = this.random.pick(['note', 'row']), folder = this.folder()): string {
    return `${folder}N${this.person.now.step}${EXTENSIONS[kind]}`;
  }

  /** A place that some thing has had, and that looks free. */
  formerPlace(kind?: Kind): string {
    const places = [...this.person.model.things.values()].flat().map(({ place }) => place);
    return this.among(
      places.filter((place) => this.person.at(place).length === 0 && kindOf(place) === (kind ?? kindOf(place))),
    );
  }

  /** A place that looks free, but to which somebody else has put a thing apart. */
  unseenPlace(): string {
    const { model, now } = this.person;
    const placings = [...model.things.keys()].flatMap((thing) => model.events(thing, 'create', 'move'));
    const places = placings.filter(({ step }) => !now.seen.has(step)).map(({ place }) => place);
    return this.among(places.filter((place) => this.person.at(place).length === 0));
  }

  /** A new title, another folder or a former place. */
  destination(thing: string): string {
    const { place } = this.person.find(thing);
    if (this.random.chance(0.2)) return this.formerPlace(kindOf(place));
    return this.random.chance(0.5) ? this.newPlace(kindOf(place), folderOf(place)) : this.folder() + titleOf(place);
  }

  /** A step that has made something on this person's device. */
  own(made: ReadonlyMap<number, { readonly device: unknown }>): string {
    return this.among([...made.keys()].filter((step) => made.get(step)?.device === this.person.device));
  }
}
