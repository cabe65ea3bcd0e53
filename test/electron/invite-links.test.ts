import { EventEmitter } from 'node:events';
import { describe, expect, it } from 'vitest';
import { InviteLinks, registerInviteScheme } from '../../electron/files/invite-links.ts';

const link = 'raftpad://join/AQCzCh-_x';

function opened(argv: readonly string[] = []): { app: EventEmitter; links: InviteLinks; notices: () => number } {
  const app = new EventEmitter();
  let count = 0;
  const links = new InviteLinks(() => (count += 1));
  links.listen(app, argv);
  return { app, links, notices: () => count };
}

describe('an invite link opened through the OS', () => {
  it('passed at launch can be fetched only once', () => {
    const { links, notices } = opened(['.', '--no-mdns', link]);
    expect(notices()).toBe(1);
    expect(links.take()).toBe(link);
    expect(links.take()).toBeNull();
  });

  it('passed to a second instance reaches the running app', () => {
    const { app, links, notices } = opened();
    expect(links.take()).toBeNull();
    app.emit('second-instance', {}, ['/opt/Raftpad/raftpad', '--allow-file-access', link], '/');
    expect(notices()).toBe(1);
    expect(links.take()).toBe(link);
  });

  it('arrives as an event on macOS', () => {
    const { app, links } = opened();
    let prevented = false;
    app.emit('open-url', { preventDefault: () => (prevented = true) }, link);
    expect(prevented).toBe(true);
    expect(links.take()).toBe(link);
  });

  it('replaces an earlier link that was not fetched', () => {
    const { app, links } = opened([link]);
    app.emit('second-instance', {}, [`${link}2`]);
    expect(links.take()).toBe(`${link}2`);
  });

  it.each([
    ['has another scheme', 'https://example.org/join/x'],
    ['starts with other text', `--profile=${link}`],
    ['contains a line break', 'raftpad://join/\nx'],
    ['contains non-ASCII characters', 'raftpad://join/网络'],
    ['is too long', `raftpad://join/${'A'.repeat(5_000)}`],
    ['is a file path', '/tmp/raftpad:x'],
  ])('is ignored if it %s', (_, argument) => {
    const { app, links, notices } = opened([argument]);
    app.emit('second-instance', {}, [argument]);
    app.emit('open-url', { preventDefault: () => undefined }, argument);
    expect(links.take()).toBeNull();
    expect(notices()).toBe(0);
  });

  it('is registered only for the raftpad scheme', () => {
    const schemes: string[] = [];
    registerInviteScheme({ setAsDefaultProtocolClient: (scheme) => schemes.push(scheme) > 0 });
    expect(schemes).toEqual(['raftpad']);
  });
});
