import { preconnect } from './client/preconnect.ts';

preconnect();
