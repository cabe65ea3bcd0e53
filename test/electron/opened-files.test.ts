import { EventEmitter } from 'node:events';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { listenForFiles } from '../../electron/files/opened-files.ts';

function started(argv: readonly string[] = []): { app: EventEmitter; opened: readonly string[] } {
  const app = new EventEmitter();
  const opened: string[] = [];
  listenForFiles(app, argv, new Map([['raftpad', (file: string) => opened.push(file)]]));
  return { app, opened };
}

describe('a file opened with the app', () => {
  it('is taken from the launch arguments', () => {
    expect(started(['--no-mdns', '/tmp/camp.raftpad']).opened).toEqual([path.resolve('/tmp/camp.raftpad')]);
    expect(started(['camp.raftpad']).opened).toEqual([path.resolve('camp.raftpad')]);
  });

  it("is resolved against the second instance's working directory", () => {
    const { app, opened } = started();
    app.emit('second-instance', {}, ['/opt/raftpad', 'notes/Camp.RAFTPAD'], '/media/stick');
    expect(opened).toEqual([path.resolve('/media/stick/notes/Camp.RAFTPAD')]);
  });

  it('can be given as a file URL', () => {
    const file = path.resolve('/home/ana/my camp.raftpad');
    expect(started([pathToFileURL(file).href]).opened).toEqual([file]);
  });

  it('arrives as an event on macOS', () => {
    const { app, opened } = started();
    app.emit('open-file', { preventDefault: () => undefined }, '/Users/ana/camp.raftpad');
    expect(opened).toEqual([path.resolve('/Users/ana/camp.raftpad')]);
  });

  // Windows can open files on other computers.
  it('is ignored if it is on another computer', { tags: 'posix' }, () => {
    expect(started(['file://server/camp.raftpad']).opened).toEqual([]);
  });

  it.each([
    ['has an unsupported file type', '/tmp/camp.txt'],
    ['is a command-line option', '--log=camp.raftpad'],
    ['has a name that is too long', `/${'a'.repeat(5_000)}.raftpad`],
    ['is an invite link', 'raftpad://join/camp'],
  ])('is ignored if it %s', (_, argument) => {
    expect(started([argument]).opened).toEqual([]);
  });
});
