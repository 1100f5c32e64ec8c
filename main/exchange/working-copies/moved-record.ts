export { afterMove } from '../../data/moves/write-marks.ts';
