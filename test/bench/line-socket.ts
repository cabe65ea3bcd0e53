import type { Socket } from 'node:net';

/** Exchanges lines of text. The lines of one turn share a write, as they do on the other systems' connections. */
export class LineSocket {
  readonly #socket: Socket;
  #unsent = '';

  constructor(socket: Socket, onLine: (line: string) => void) {
    this.#socket = socket.setNoDelay().setEncoding('utf8');
    let rest = '';
    socket.on('data', (text: string) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop()!;
      for (const line of lines) onLine(line);
    });
  }

  send(line: string): void {
    if (this.#unsent === '') process.nextTick(() => this.#flush());
    this.#unsent += `${line}\n`;
  }

  #flush(): void {
    this.#socket.write(this.#unsent);
    this.#unsent = '';
  }
}
