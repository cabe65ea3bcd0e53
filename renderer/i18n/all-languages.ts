/** Registers both languages with `i18n`, each in plain language and in Raft terms. */
import { languages } from '../../src/api/shell/languages.ts';
import { en } from './en/index.ts';
import { i18n } from './i18n.svelte.ts';
import { raftTerms } from './terms/index.ts';
import { forThisScreen } from './touch-words.ts';
import { withTerms } from './vocabulary.ts';
import { zhCN } from './zh-CN/index.ts';

const plain = { en, 'zh-CN': zhCN };

for (const language of languages) {
  i18n.learn(language, 'plain', forThisScreen(plain[language]));
  i18n.learn(language, 'raft', forThisScreen(withTerms(plain[language], raftTerms[language])));
}
