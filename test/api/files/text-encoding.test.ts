import { describe, expect, it } from 'vitest';
import { decodeText } from '../../../src/api/files/text-encoding.ts';

const hex = (digits: string): Uint8Array => Uint8Array.from(Buffer.from(digits.replaceAll(' ', ''), 'hex'));

describe('a text file of unknown encoding', () => {
  it.each([
    ['UTF-8', 'Grüße, 你好', Buffer.from('Grüße, 你好')],
    ['UTF-8 with a BOM', 'Grüße', Buffer.from('\ufeffGrüße')],
    ['UTF-16 with a BOM', '你好', Buffer.from('\ufeff你好', 'utf16le')],
    ['UTF-16 without a BOM', 'Hello 你好', Buffer.from('Hello 你好', 'utf16le')],
    ['UTF-16 in the other byte order', 'Hello', Buffer.from('Hello', 'utf16le').swap16()],
    ['GB18030', '会议记录', hex('bbe1 d2e9 bcc7 c2bc')],
    ['GB18030 with English', 'Raftpad 会议', hex('5261667470616420 bbe1 d2e9')],
    ['Shift_JIS', '牛乳を買う', hex('8b8d 93fb 82f0 9483 82a4')],
    ['Windows-1252', 'Käse für Müller', Buffer.from('Käse für Müller', 'latin1')],
    ['Windows-1252 with smart punctuation', 'it’s “déjà vu”', hex('6974 92 73 20 93 64e96ae0 20 7675 94')],
    ['UTF-16 with zero bytes at both odd and even offsets', 'Room 一', Buffer.from('Room 一', 'utf16le')],
    ['UTF-8 with a bad byte', 'Grüße\ufffd', Buffer.concat([Buffer.from('Grüße'), hex('ff')])],
    ['Windows-1251', 'Список дел', hex('d1efe8f1eeea 20 e4e5eb')],
    ['Windows-1251 that is valid GB18030', 'Привет', hex('cff0e8e2e5f2')],
  ])('is read as %s', (_encoding, text, bytes) => {
    expect(decodeText(bytes)).toBe(text);
  });

  it.each([
    [
      'windows-1250',
      'Spotkanie odbędzie się w środę. Proszę przynieść dokumenty, które są potrzebne do podpisania umowy.',
    ],
    [
      'windows-1251',
      '# Встреча\n\nМы встречаемся в порту в девять часов, see https://example.com/the-plan-for-the-day.',
    ],
    ['koi8-r', 'Мы встречаемся в порту в девять часов. Не забудьте палатки и продукты на два дня.'],
    [
      'windows-1252',
      'Nous nous retrouvons au port à neuf heures. N’oubliez pas les tentes, déjà prêtes près de l’entrée.',
    ],
    ['windows-1253', 'Θα συναντηθούμε στο λιμάνι στις εννέα. Μην ξεχάσετε τις σκηνές και το φαγητό για δύο ημέρες.'],
  ])('is decoded correctly if it contains a sentence in %s', (encoding, text) => {
    const characters = new TextDecoder(encoding).decode(Uint8Array.from({ length: 256 }, (_, byte) => byte));
    expect(decodeText(Uint8Array.from(text, (character) => characters.indexOf(character)))).toBe(text);
  });

  it('is not mistaken for UTF-16 because of a single NUL byte', () => {
    expect(decodeText(Buffer.from('Name,Cost\0'))).toBeNull();
  });

  it('is rejected if it is really an image or an executable', () => {
    expect(decodeText(hex('89504e47 0d0a1a0a 0000000d 49484452 00000100'))).toBeNull();
    expect(decodeText(hex('ffd8ffe1 1b021f03 04010203 fe'))).toBeNull();
  });
});
