import type { Drawing } from './drawing.ts';
import { DiagramPainter, type DrawingThread } from './painter.ts';
import DiagramWorker from './worker.ts?worker';

/** The editor and the export share one worker. */
export const painter = new DiagramPainter(startWorker);

function startWorker(): DrawingThread {
  const worker = new DiagramWorker();
  return {
    draw: (request) =>
      new Promise((resolve) => {
        worker.onmessage = ({ data }: MessageEvent<Drawing>) => resolve(data);
        worker.onerror = () => resolve({ type: 'failed' });
        worker.postMessage(request);
      }),
    stop: () => worker.terminate(),
  };
}
