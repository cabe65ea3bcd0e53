import { Menu, type MenuItemConstructorOptions } from 'electron';
import {
  appCommandIds,
  appCommands,
  isOffered,
  type AppCommand,
  type MenuCommand,
} from '../../src/api/shell/app-commands.ts';
import type { Language } from '../../src/api/shell/languages.ts';
import { messagesFor } from '../messages.ts';

interface MenuActions {
  /** Passes the command to the page. */
  run(command: MenuCommand): void;
  saveReport(): void;
}

export function installMenu(language: Language, actions: MenuActions): void {
  const messages = messagesFor(language);
  const mac = process.platform === 'darwin';
  const commandsOf = (menu: AppCommand['menu']): MenuItemConstructorOptions[] => [
    ...appCommandIds
      .filter((id) => appCommands[id].menu === menu && isOffered(id, mac))
      .map((id) => {
        const { name, keys: [key] = [] } = appCommands[id];
        const accelerator = key?.replace('Mod', 'CommandOrControl').replaceAll('-', '+');
        return { id, label: name[language], click: () => actions.run(id), ...(accelerator && { accelerator }) };
      }),
    { type: 'separator' },
  ];
  const redoKeys = process.platform === 'win32' ? 'Control+Y' : 'Shift+CommandOrControl+Z';
  const application: MenuItemConstructorOptions[] = [
    { role: 'about', label: messages.about },
    { type: 'separator' },
    { role: 'hide', label: messages.hide },
    { role: 'hideOthers', label: messages.hideOthers },
    { role: 'unhide', label: messages.showAll },
    { type: 'separator' },
    { role: 'quit', label: messages.quit },
  ];
  const template: MenuItemConstructorOptions[] = [
    ...(mac ? [{ label: 'Raftpad', submenu: application }] : []),
    {
      label: messages.file,
      submenu: [
        ...commandsOf('file'),
        { role: 'close', label: messages.closeWindow },
        ...(mac
          ? []
          : ([{ type: 'separator' }, { role: 'quit', label: messages.quit }] satisfies MenuItemConstructorOptions[])),
      ],
    },
    {
      label: messages.edit,
      submenu: [
        { id: 'undo', label: messages.undo, accelerator: 'CommandOrControl+Z', click: () => actions.run('undo') },
        { id: 'redo', label: messages.redo, accelerator: redoKeys, click: () => actions.run('redo') },
        { type: 'separator' },
        { role: 'cut', label: messages.cut },
        { role: 'copy', label: messages.copy },
        { role: 'paste', label: messages.paste },
        { role: 'pasteAndMatchStyle', label: messages.pasteAsText, accelerator: 'CommandOrControl+Shift+V' },
        { role: 'selectAll', label: messages.selectAll },
      ],
    },
    {
      label: messages.view,
      submenu: [
        ...commandsOf('view'),
        { role: 'resetZoom', label: messages.actualSize },
        { role: 'zoomIn', label: messages.zoomIn },
        // The key with + on it, without Shift.
        { role: 'zoomIn', accelerator: 'CommandOrControl+=', visible: false, acceleratorWorksWhenHidden: true },
        { role: 'zoomOut', label: messages.zoomOut },
        { type: 'separator' },
        { role: 'togglefullscreen', label: messages.fullScreen },
        { role: 'toggleDevTools', label: messages.developerTools },
      ],
    },
    { label: messages.window, role: 'window', submenu: [{ role: 'minimize', label: messages.minimize }] },
    {
      label: messages.help,
      role: 'help',
      submenu: [
        ...commandsOf('help'),
        { id: 'save-report', label: `${messages.saveReport}…`, click: () => actions.saveReport() },
      ],
    },
  ];
  Menu.setApplicationMenu(Menu.buildFromTemplate(template));
}
