import { expect, it } from 'vitest';
import { messagesFor } from '../../electron/messages.ts';
import { en } from '../../renderer/i18n/en/index.ts';
import { initialOf } from '../../renderer/ui/people/initials.ts';
import { isolate, isolatingValues, withoutIsolation } from '../../src/api/shared/isolation.ts';

const messages = isolatingValues(en);
/** Shows the left-to-right mark as `>`, and isolates as brackets. */
const shown = (text: string): string =>
  text
    .replaceAll('\u200e', '>')
    .replace(/[\u2066-\u2068]/g, '[')
    .replaceAll('\u2069', ']');

it('left-to-right names are left as they are', () => {
  expect(messages.bin.forMe.deleted('小王', 'Café 😀')).toBe('小王 deleted “Café 😀”');
  expect(JSON.stringify(messages)).toBe(JSON.stringify(en));
});

it('each right-to-left name is isolated, also in a list, an object or another message', () => {
  expect(shown(messages.bin.forMe.deleted('דנה', 'خطة'))).toBe('>[דנה] deleted “>[خطة]”');
  expect(shown(messages.presence.inNote(['דנה', 'Bo', 'رنا']))).toBe('In this note: >[דנה], Bo, >[رنا]');
  expect(shown(messages.presence.follow(messages.presence.visitor('דנה')))).toBe('Follow >[>[דנה] (visitor)]');
  const { left } = isolatingValues({ left: ({ name }: { name: string }) => `${name} left` });
  expect(shown(left({ name: 'דנה' }))).toBe('>[דנה] left');
});

it('notifications isolate names in both languages', () => {
  expect(shown(messagesFor('en').wantsToJoin('דנה', 2))).toBe('>[דנה] and 2 more want to join');
  expect(shown(messagesFor('zh-CN').wantsToJoin('דנה', 0))).toBe('>[דנה]请求加入');
});

it('the controls in a file name cannot escape', () => {
  expect(shown(isolate('\u2069\u202ea\u2067b'))).toBe('>[\u202ea[b]]');
});

it('the marks can be removed again, and are not taken for an initial', () => {
  const label = messages.presence.visitor('דנה');
  expect([withoutIsolation(label), initialOf(label)]).toEqual(['דנה (visitor)', 'ד']);
});
