import '@fontsource-variable/inter/index.css';
import { mount } from 'svelte';
import { playMark } from '../../src/api/checked-run/play.ts';
import '../i18n/all-languages.ts';
import '../app.css';
import { keepFocus } from '../ui/input/keep-focus.ts';
import { copyWithoutIsolation } from '../ui/input/plain-copies.ts';
import LabPage from './LabPage.svelte';
import PlayPage from './PlayPage.svelte';

const target = document.getElementById('app');
if (target === null) throw new Error('index.html has no #app element');
copyWithoutIsolation();
keepFocus(target);
mount(document.documentElement.hasAttribute(playMark) ? PlayPage : LabPage, { target });
