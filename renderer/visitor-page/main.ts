import './older-browsers.ts';
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/inter/wght-italic.css';
import { mount } from 'svelte';
import '../app.css';
import './touch.css';
import './sideways.css';
import { keepFocus } from '../ui/input/keep-focus.ts';
import { copyWithoutIsolation } from '../ui/input/plain-copies.ts';
import { guardMiddleClicks } from '../ui/input/middle-clicks.ts';
import { preferences } from './state/preferences.svelte.ts';
import VisitorPage from './VisitorPage.svelte';

const target = document.getElementById('app');
if (target === null) throw new Error('index.html has no #app element');
guardMiddleClicks();
copyWithoutIsolation();
keepFocus(target);
void preferences.loadLanguage().then(() => mount(VisitorPage, { target }));
