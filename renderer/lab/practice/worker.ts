/** Runs the lab outside the thread of the window. */
import { cores } from 'virtual:lab-cores';
import { LabSession } from './session.ts';
import type { LabRequest } from './session.ts';

const session = new LabSession(cores);
addEventListener('message', ({ data }: MessageEvent<LabRequest>) => self.postMessage(session.handle(data)));
