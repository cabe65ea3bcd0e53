import '@fontsource-variable/inter/index.css';
import { mount } from 'svelte';
import '../i18n/all-languages.ts';
import '../app.css';
import LabPage from './LabPage.svelte';

const target = document.getElementById('app');
if (target === null) throw new Error('index.html has no #app element');
mount(LabPage, { target });
