import type { ClientRequest } from '../../src/simulation/lab/view/view.ts';

/**
 * Picks the requests that get a line under the ring, oldest first: the latest one, the one before it (preferably one
 * that is waiting), and the last one whose client gave up, however long ago.
 */
export function shownRequests(requests: readonly ClientRequest[]): ClientRequest[] {
  const earlier = requests.slice(0, -1);
  const givenUp = requests.filter(({ state }) => state === 'unanswered').at(-1);
  const waiting = earlier.filter(({ state }) => state === 'waiting').at(-1);
  const second = waiting ?? (givenUp === undefined || givenUp === requests.at(-1) ? earlier.at(-1) : undefined);
  return requests.filter((request) => [givenUp, second, requests.at(-1)].includes(request));
}
