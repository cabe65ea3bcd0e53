import { describe, expect, it } from 'vitest';
import { addressOfNote, noteAtAddress, openableUrlAt } from '../../src/markdown/addresses.ts';

describe('the address of a Markdown link', () => {
  it.each([
    ['Plan.md', 'Plan', null],
    ['./Plan.MD', 'Plan', null],
    ['Plan.markdown#', 'Plan', null],
    ['../Trips/Day%201.md#Open%20points', 'Day 1', 'Open points'],
    ['Release 1.2.md', 'Release 1.2', null],
    ['C%23%20basics.md', 'C# basics', null],
    ['100% sure.md', '100% sure', null],
    ['读书笔记.md#第三章', '读书笔记', '第三章'],
    ['#dates', '', 'dates'],
    ['v1.2/Plan.md', 'Plan', null],
    ['Node.js/Intro.md', 'Intro', null],
    ['Re:%20offer.md', 'Re: offer', null],
    ['Q1:plans.md', 'Q1:plans', null],
    ['Meetings/Monday%2010:30.md', 'Monday 10:30', null],
    ['Who%20comes?.md', 'Who comes?', null],
    ['Plan.md?plain=1', 'Plan', null],
    ['amazon.com.md', 'amazon.com', null],
    ['Plan', 'Plan', null],
    ['Trips/Day%201#Costs', 'Day 1', 'Costs'],
    ['Node.js', 'Node.js', null],
    ['main.rs', 'main.rs', null],
    ['README.zh', 'README.zh', null],
    ['docs.en/Plan.md', 'Plan', null],
    ['notes.old/plan', 'plan', null],
    ['my.app/Plan.md', 'Plan', null],
    ['lib.rs/Intro.md', 'Intro', null],
  ])('%s names a note', (address, title, heading) => {
    expect(openableUrlAt(address)).toBeNull();
    expect(noteAtAddress(address)).toEqual({ title, heading });
  });

  it.each([
    '',
    'https://example.com/Plan.md',
    'example.com/Plan.md',
    '//example.com/Plan.md',
    'www.example.md',
    'ana@example.md',
    'file:///Plan.md',
    'attachments/0123456789abcdef.md',
    'Plan.pdf#page=2',
  ])('“%s” names no note', (address) => {
    expect(noteAtAddress(address)).toBeNull();
  });

  it.each(['v1.2/map.png', 'logo@2x.png', 'Trips/', '..', 'javascript:alert(1)', 'obsidian://open?file=Plan.md'])(
    '“%s” opens nothing',
    (address) => {
      expect([noteAtAddress(address), openableUrlAt(address)]).toEqual([null, null]);
    },
  );

  it.each([
    ['example.com', 'https://example.com'],
    ['docs.example.hu/a?b', 'https://docs.example.hu/a?b'],
    ['example.museum/x', 'https://example.museum/x'],
    ['docs.rs/serde', 'https://docs.rs/serde'],
    ['bücher.de', 'https://bücher.de'],
    ['wiki.lan:8080', 'https://wiki.lan:8080'],
    ['www.example.museum', 'https://www.example.museum'],
    ['192.168.1.4:8080/', 'https://192.168.1.4:8080/'],
    ['ana@example.org', 'mailto:ana@example.org'],
  ])('“%s” opens %s', (address, url) => {
    expect(openableUrlAt(address)).toBe(url);
  });

  it.each(['Q1/Q2 (draft)', 'tel:1', 'www.example', 'ana@example', 'C# | 100%41?a=b', 'map.png', 'R&amp;D\\'])(
    'can name the title “%s”',
    (title) => {
      const place = { title, heading: 'Open points' };
      expect(noteAtAddress(addressOfNote(place))).toEqual(place);
    },
  );
});
