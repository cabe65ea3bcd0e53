import { describe, expect, it } from 'vitest';
import { noteAtAddress } from '../../src/markdown/addresses.ts';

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
  ])('%s names a note', (address, title, heading) => {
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
});
