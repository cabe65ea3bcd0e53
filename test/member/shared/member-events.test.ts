import { expect, it } from 'vitest';
import { MemberEvents } from '../../../src/member/shared/member-events.ts';
import { systemClock } from '../../../src/system/clock.ts';

it('notices wait for the next window while none is open', () => {
  const events = new MemberEvents(systemClock);
  const window = {};
  events.addNoticeReader(window);
  events.notice({ type: 'own-notes-differ' });
  events.removeNoticeReader(window);
  events.notice({ type: 'own-notes-reloaded' });
  expect(events.addNoticeReader({})).toEqual([{ type: 'own-notes-reloaded' }]);
  expect(events.addNoticeReader({})).toEqual([]);
});
