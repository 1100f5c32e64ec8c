/** Renders a whole note as static DOM, for printing and for the clipboard. */
import { draw, type DrawParts } from './draw.ts';
import { piecesOf, type Piece } from './pieces.ts';
import { webUrlOf, type WrittenTarget } from '../../../main/shared/links/targets.ts';

export function renderForPrint(text: string, picture: DrawParts['picture']): readonly (HTMLElement | string)[] {
  return draw(piecesOf(text), {
    picture,
    link(element, target) {
      const url = webUrlOf(target);
      if (url !== undefined) element.href = url;
    },
  });
}

export function pictureTargetsIn(text: string): readonly WrittenTarget[] {
  const inside = (pieces: readonly (Piece | string)[]): readonly WrittenTarget[] =>
    pieces.flatMap((piece) =>
      typeof piece === 'string'
        ? []
        : piece.tag === 'img' && piece.target !== undefined
          ? [piece.target]
          : inside(piece.in),
    );
  return inside(piecesOf(text));
}
