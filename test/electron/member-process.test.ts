import { EventEmitter } from 'node:events';
import { expect, it, vi } from 'vitest';
import { messagesFor } from '../../electron/messages.ts';

const fork = vi.fn();
vi.resetModules();
vi.doMock('electron', () => ({ utilityProcess: { fork } }));
const { MemberProcess } = await import('../../electron/member/member-process.ts');

function startMember(lastAnswers: string | null = null) {
  const child = Object.assign(new EventEmitter(), { stdout: null, stderr: null, postMessage: vi.fn() });
  fork.mockReturnValue(child);
  const member = new MemberProcess({
    folder: 'member',
    script: 'member.cjs',
    lastAnswers,
    args: [],
    messages: () => messagesFor('en'),
    log: { write: vi.fn() },
    onState: vi.fn(),
    onSummary: vi.fn(),
  });
  member.start();
  return { member, child };
}

it('a member that was told to stop gets no further message', async () => {
  const { member, child } = startMember();
  const stopped = member.stop();
  member.wake();
  child.emit('exit', 0);
  await stopped;
  expect(child.postMessage.mock.calls).toEqual([[{ type: 'stop' }, []]]);
});

it.each([
  ['is ready', 'message', { type: 'ready' }],
  ['has failed', 'exit', 64],
])('the last answers are not offered once the member %s', (_what, event, value) => {
  const { member, child } = startMember('{}');
  member.connect({ isDestroyed: () => true } as never);
  expect(member.lastAnswers).toBe('{}');
  child.emit(event, value);
  expect(member.lastAnswers).toBeNull();
});

it('a member that announced a fatal error gets no message until it restarts', () => {
  const { member, child } = startMember();
  child.emit('message', { type: 'fatal', message: 'disk failed' });
  member.sleep();
  child.emit('exit', 1);
  member.restart();
  member.wake();
  expect(child.postMessage.mock.calls).toEqual([[{ type: 'wake' }, []]]);
});
