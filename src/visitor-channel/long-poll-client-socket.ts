import { channelPath, type VisitSocket } from './channel.ts';
import type { LinkKeys } from './link-keys.ts';
import { closedStatus, LongPollSocket, type SocketRequest } from './long-poll-socket.ts';

/** The values of `WebSocket.readyState`. */
const states = { connecting: 0, open: 1, closed: 3 } as const;
/**
 * How long to wait after a failed send. The port closes when its last link ends, but the pending poll may still deliver
 * the reason.
 */
const lastAnswerMs = 1_000;

/**
 * The visitor's end of a long-polling connection. One request at a time sends data to the member, while another waits
 * to receive. Requests are never retried: after a failure the page reconnects, as it would with a WebSocket.
 */
export class LongPollClientSocket extends LongPollSocket implements VisitSocket {
  readyState: number = states.connecting;
  readonly #base: string;
  readonly #fetch: (url: string, options: RequestInit) => Promise<Response>;
  readonly #aborter = new AbortController();
  #token = '';
  #isSending = false;

  /** `host` is the page's host and port. */
  constructor(host: string, { id }: LinkKeys, request = (url: string, options: RequestInit) => fetch(url, options)) {
    super();
    this.#base = `http://${host}${channelPath}`;
    this.#fetch = request;
    this.#run(id).catch(() => this.#fail());
  }

  close(): void {
    if (this.readyState === states.open) this.#post(this.#path('close'), { signal: null }).catch(() => undefined);
    this.#stop();
  }

  protected flush(): void {
    if (this.#isSending || this.bufferedAmount === 0 || this.readyState !== states.open) return;
    this.#isSending = true;
    // If the member rejects this, the pending poll receives the reason.
    this.#post(this.#path('send'), { body: this.takeBody() }).then(
      () => {
        this.#isSending = false;
        this.flush();
      },
      () => setTimeout(() => this.#fail(), lastAnswerMs),
    );
  }

  async #run(linkId: string): Promise<void> {
    const opened = await this.#post(linkId);
    if (!opened.ok) return this.#fail();
    this.#token = await opened.text();
    this.readyState = states.open;
    this.emit('open');
    let answer = await this.#post(this.#path('receive'));
    while (answer.ok) {
      const data = await answer.arrayBuffer();
      if (data.byteLength > 0) this.emit('message', { data });
      answer = await this.#post(this.#path('receive'));
    }
    if (answer.status !== closedStatus) return this.#fail();
    const code = Number(await answer.text());
    this.#stop();
    this.emit('close', { code });
  }

  #path(request: SocketRequest): string {
    return `${this.#token}/${request}`;
  }

  /** Overrides the page's referrer policy, under which some browsers would hide the `Origin` that the member checks. */
  #post(path: string, options: RequestInit = {}): Promise<Response> {
    const { signal } = this.#aborter;
    return this.#fetch(this.#base + path, { method: 'POST', referrerPolicy: 'same-origin', signal, ...options });
  }

  #fail(): void {
    if (this.readyState === states.closed) return;
    this.close();
    this.emit('error');
  }

  #stop(): void {
    this.readyState = states.closed;
    this.#aborter.abort();
  }
}
