/**
 * The possible moves of one member's copies to other members, with their prices. Moves are numbered in the order in
 * which they are added. All moves to the same receiver form an edge.
 *
 * The path search reads every edge's lowest price many times, so those lie in a flat array. A large team has many short
 * edges, which are scanned. A small team has a few long ones, which get a price tree when they are first searched.
 */
import type { PartitionId } from '../types.ts';
import { PriceTree } from './price-tree.ts';

/** The most moves of an edge that is scanned. */
const SCANNED_MAX = 128;
/** A move's fields. `NEXT` is the following move of its edge, and `INDEX` its position in the edge. */
const [PRICE, PARTITION, EDGE, NEXT, INDEX] = [0, 1, 2, 3, 4];
const FIELDS = 5;
const NONE = -1;

interface Edge {
  readonly id: number;
  readonly first: number;
  last: number;
  length: number;
  tree: EdgeTree | undefined;
}

/** Both are indexed by a move's position in its edge. */
interface EdgeTree {
  readonly prices: PriceTree;
  readonly moves: number[];
}

export class MoveTable {
  /** By edge id. */
  readonly receivers: number[] = [];
  readonly lowestPrices: number[] = [];
  readonly #edges: Edge[] = [];
  /** By receiver. */
  readonly #edgeTo = new Map<number, Edge>();
  #moves: Float64Array;
  #size = 0;

  /** @param expected The initial capacity in moves. The table grows as needed. */
  constructor(expected: number) {
    this.#moves = new Float64Array(Math.max(1, expected) * FIELDS);
  }

  /** The number of the next move to be added. */
  get size(): number {
    return this.#size;
  }

  /** @param price An integer, or `Infinity` while the move is not allowed. */
  add(partition: PartitionId, receiver: number, price: number): void {
    const move = this.#size;
    const at = move * FIELDS;
    if (at === this.#moves.length) this.#grow();
    const edge = this.#edgeTo.get(receiver) ?? this.#addEdge(receiver, move);
    const moves = this.#moves;
    moves[edge.last * FIELDS + NEXT] = move;
    moves[at + PRICE] = price;
    moves[at + PARTITION] = partition;
    moves[at + EDGE] = edge.id;
    moves[at + NEXT] = NONE;
    moves[at + INDEX] = edge.length;
    if (edge.tree !== undefined) append(edge.tree, move, price);
    edge.last = move;
    edge.length += 1;
    this.#size += 1;
    if (price < (this.lowestPrices[edge.id] ?? Infinity)) this.lowestPrices[edge.id] = price;
  }

  setPrice(move: number, price: number): void {
    const edge = this.#edges[this.#get(move, EDGE)];
    if (edge === undefined) return;
    const lowest = this.lowestPrices[edge.id] ?? Infinity;
    const wasLowest = this.#get(move, PRICE) === lowest;
    this.#moves[move * FIELDS + PRICE] = price;
    edge.tree?.prices.set(this.#get(move, INDEX), price);
    if (price <= lowest) this.lowestPrices[edge.id] = price;
    else if (wasLowest) this.lowestPrices[edge.id] = this.#findLowestPrice(edge);
  }

  partitionOf(move: number): PartitionId {
    return this.#get(move, PARTITION);
  }

  receiverOf(move: number): number {
    return this.receivers[this.#get(move, EDGE)] ?? 0;
  }

  /** The edge's first move with a price below the limit. Such a move must exist. */
  firstBelow(edgeId: number, limit: number): number {
    const edge = this.#edges[edgeId];
    if (edge === undefined) return NONE;
    if (edge.length > SCANNED_MAX) {
      const { prices, moves } = this.#treeOf(edge);
      return moves[prices.firstBelow(limit)] ?? NONE;
    }
    let move = edge.first;
    while (move !== NONE && this.#get(move, PRICE) >= limit) move = this.#get(move, NEXT);
    return move;
  }

  /** The first of the cheapest moves to a receiver. An allowed move must exist. */
  cheapestTo(receiver: number): number {
    const id = this.#edgeTo.get(receiver)?.id ?? NONE;
    return this.firstBelow(id, (this.lowestPrices[id] ?? 0) + 1);
  }

  #get(move: number, field: number): number {
    return this.#moves[move * FIELDS + field] ?? NONE;
  }

  #grow(): void {
    const moves = new Float64Array(2 * this.#moves.length);
    moves.set(this.#moves);
    this.#moves = moves;
  }

  #addEdge(receiver: number, first: number): Edge {
    const edge = { id: this.#edges.length, first, last: first, length: 0, tree: undefined };
    this.#edges.push(edge);
    this.#edgeTo.set(receiver, edge);
    this.receivers.push(receiver);
    this.lowestPrices.push(Infinity);
    return edge;
  }

  #findLowestPrice(edge: Edge): number {
    if (edge.length > SCANNED_MAX) return this.#treeOf(edge).prices.lowest;
    let lowest = Infinity;
    for (let move = edge.first; move !== NONE; move = this.#get(move, NEXT))
      lowest = Math.min(lowest, this.#get(move, PRICE));
    return lowest;
  }

  #treeOf(edge: Edge): EdgeTree {
    if (edge.tree === undefined) {
      edge.tree = { prices: new PriceTree(edge.length), moves: [] };
      for (let move = edge.first; move !== NONE; move = this.#get(move, NEXT))
        append(edge.tree, move, this.#get(move, PRICE));
    }
    return edge.tree;
  }
}

function append({ prices, moves }: EdgeTree, move: number, price: number): void {
  prices.set(moves.length, price);
  moves.push(move);
}
