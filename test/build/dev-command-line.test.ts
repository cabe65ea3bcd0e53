import { expect, it } from 'vitest';
import { parseDevCommand } from '../../build/dev/command-line.ts';

it.each([
  ['--no-mdns', null, ['--no-mdns', '--profile=dev']],
  ['--profile Ana', null, ['--profile', 'Ana']],
  ['--laptops 3 --lang=zh-CN', 3, ['--lang=zh-CN']],
  ['--laptops 3 --laptops=5', 5, []],
])('npm run dev accepts %s', (line, laptopCount, appArguments) => {
  expect(parseDevCommand(line.split(' '))).toEqual({ laptopCount, appArguments });
});

it.each([
  ['--laptops', 'from 1 to 7'],
  ['--laptops 0', 'from 1 to 7'],
  ['--laptops 2.5', 'from 1 to 7'],
  ['--laptops 8', 'from 1 to 7'],
  ['--laptops 3 --user-data-dir=real', 'Remove --user-data-dir'],
  ['--laptops 3 --listen 0.0.0.0', 'Remove --listen'],
])('npm run dev rejects %s', (line, advice) => {
  expect(() => parseDevCommand(line.split(' '))).toThrow(advice);
});
