/** Offsets in a text. `to` is exclusive. */
export interface Span {
  readonly from: number;
  readonly to: number;
}
