import { Compartment, StateEffect } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

const SLOT = new Compartment();
const EMPTY_THEME = EditorView.theme({});

/**
 * Measures the lines after a widget's height has changed. `requestMeasure` skips them unless the content's height has
 * changed too, and a short note always has the height of its pane. A change of theme forces the measurement.
 */
export function remeasure(view: EditorView): void {
  view.requestMeasure();
  requestAnimationFrame(() => {
    if (!view.dom.isConnected || view.scrollDOM.scrollHeight > view.scrollDOM.clientHeight) return;
    const theme = SLOT.get(view.state);
    if (theme === undefined) view.dispatch({ effects: StateEffect.appendConfig.of(SLOT.of(EMPTY_THEME)) });
    else view.dispatch({ effects: SLOT.reconfigure(theme === EMPTY_THEME ? [] : EMPTY_THEME) });
  });
}
