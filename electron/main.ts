/** The main process: reads the command line, opens the window and keeps the member process running. */
import { readFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { app, clipboard, dialog, ipcMain, nativeTheme, session, shell } from 'electron';
import { z } from 'zod';
import type { LicenceLine, ShellInfo } from '../src/api/shell.ts';
import { registerAppScheme, serveApp } from './app-protocol.ts';
import { Alerts } from './background/alerts.ts';
import { hiddenOption, loginItem, startsHidden } from './background/login-item.ts';
import { Notifications } from './background/notifications.ts';
import { watchPower } from './background/power.ts';
import { TrayIcon } from './background/tray-icon.ts';
import { channels } from './channels.ts';
import { logCrashes } from './diagnostics/crashes.ts';
import { LogFile } from './diagnostics/log-file.ts';
import { saveReport } from './diagnostics/report.ts';
import { askForFile, askForPageFile, backupExtension } from './file-dialogs.ts';
import { InviteLinks, registerInviteScheme } from './invite-links.ts';
import { answerCall, type ShellHandlers } from './ipc.ts';
import { MainWindow } from './main-window.ts';
import { MemberProcess } from './member-process.ts';
import { installMenu } from './menu.ts';
import { messagesFor } from './messages.ts';
import { NotePages } from './note-pages.ts';
import { listenForFiles } from './opened-files.ts';
import { preparePlatform } from './platforms.ts';
import { CommandLineError, defaultLaptopName, parseCommandLine, profileFolder, type CommandLine } from './profile.ts';
import { recordingExtension, RecordingFiles } from './recording-files.ts';
import { isOwn, restrictPages, restrictSession } from './restrictions.ts';
import { SettingsStore } from './settings.ts';
import { ReleaseCheck, releasePage } from './updates/release-page.ts';
import { Updates } from './updates/updates.ts';

/** Electron supports its latest three major versions. */
const supportedMajors = 3;

const commandLine = readCommandLine();
if (commandLine !== null) run(commandLine);

function readCommandLine(): CommandLine | null {
  try {
    return parseCommandLine(process.argv.slice(1));
  } catch (error) {
    if (!(error instanceof CommandLineError)) throw error;
    dialog.showErrorBox('Raftpad', error.message);
    app.exit(2);
    return null;
  }
}

function run({ profile, memberArguments }: CommandLine): void {
  app.setName('Raftpad');
  // Tests give each app a folder with Chromium's switch, which takes precedence.
  if (!app.commandLine.hasSwitch('user-data-dir')) {
    app.setPath('userData', path.join(app.getPath('appData'), profileFolder(profile)));
  }
  // Chromium reorders the arguments that it passes to the running app, so they are passed as data too.
  if (!app.requestSingleInstanceLock({ args: process.argv.slice(1) })) {
    console.log('Raftpad already runs with this profile; its window was brought forward.');
    app.exit(0);
    return;
  }
  preparePlatform();
  registerAppScheme();
  restrictPages();
  // Chromium rejects both options together. The start script passes --no-sandbox when it runs as root.
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox();

  const folder = app.getPath('userData');
  const log = new LogFile(folder);
  log.followConsole();
  log.write('shell', 'info', `Raftpad ${__APP_VERSION__} starts on Electron ${process.versions.electron}.`);
  logCrashes();
  const dataFolder = path.join(folder, 'member');
  const defaultName = defaultLaptopName(accountName(), os.hostname(), profile);
  const settings = new SettingsStore(path.join(folder, 'settings.json'), () => app.getPreferredSystemLanguages());
  const messages = () => messagesFor(settings.current.resolvedLanguage);
  const member = new MemberProcess({
    script: path.join(__dirname, 'member.cjs'),
    args: ['--data-dir', dataFolder, '--name', defaultName, ...memberArguments],
    messages,
    log,
    onState: (state) => {
      window.send(channels.memberState, state);
      alerts.processChanged(state);
    },
    onSummary: (summary) => {
      alerts.summaryChanged(summary);
      for (const { version, name } of summary.otherVersions) updates.found(version, name);
    },
  });
  const title = profile === null ? 'Raftpad' : `Raftpad · ${profile}`;
  const iconFile = path.join(__dirname, 'icon.png');
  const window: MainWindow = new MainWindow({
    title,
    iconFile,
    stateFile: path.join(folder, 'window.json'),
    preload: path.join(__dirname, 'preload.cjs'),
    member,
    settings,
    messages,
    onCrash: (isOutOfMemory) => alerts.windowCrashed(isOutOfMemory),
  });
  const tray = new TrayIcon({ title, iconFile, window });
  const alerts = new Alerts(new Notifications(window), messages);
  const login = loginItem({ profile, memberArguments });
  const updates = new Updates(path.join(folder, 'updates.json'), __APP_VERSION__, (update) => {
    window.send(channels.update, update);
    alerts.updateChanged(update);
  });
  const releaseCheck = new ReleaseCheck(updates);
  const report = async (): Promise<string | null> => {
    window.show();
    return window.current === null ? null : await saveReport(window.current, { member, log }, messages());
  };
  const applySettings = (): void => {
    const { colorScheme, keepRunning, checkForUpdates } = settings.current;
    nativeTheme.themeSource = colorScheme;
    installMenu(messages(), () => void report().catch(() => dialog.showErrorBox('Raftpad', messages().reportFailed)));
    if (keepRunning === true) tray.show(messages());
    else tray.hide();
    releaseCheck.setEnabled(checkForUpdates);
  };

  const links = new InviteLinks(() => window.send(channels.inviteLink));
  links.listen(app, process.argv.slice(1));
  let openedBackup: string | null = null;
  const openBackup = (file: string): void => {
    openedBackup = file;
    window.send(channels.openedBackup);
  };
  const recordings = new RecordingFiles(() => window.send(channels.openedRecording));
  listenForFiles(
    app,
    process.argv.slice(1),
    new Map([
      [backupExtension, openBackup],
      [recordingExtension, (file) => recordings.open(file)],
    ]),
  );
  // Links contain no profile name, so the unnamed profile gets them. Only an installed app can be started by a link.
  // On Linux, only packages register the scheme, because an entry by the app would remain after its removal.
  if (app.isPackaged && profile === null && process.platform !== 'linux') registerInviteScheme(app);

  const pages = new NotePages(dataFolder);
  const handlers: ShellHandlers = {
    info: () => shellInfo(profile, defaultName),
    getSettings: () => settings.current,
    setSettings: (changes) => {
      const changed = settings.change(changes);
      applySettings();
      window.send(channels.settings, changed);
      return changed;
    },
    memberState: () => member.state,
    connectMember: () => {
      window.connectMember();
      return undefined;
    },
    restartMember: () => {
      member.restart();
      return undefined;
    },
    openLink: async (address) => {
      await shell.openExternal(address);
      return undefined;
    },
    copyText: async (text) => {
      await clipboard.writeText(text);
      return undefined;
    },
    chooseFile: async (choice) => {
      if (window.current === null) return null;
      const file = await askForFile(window.current, choice, messages());
      if (file === null) return null;
      const use = choice.purpose === 'open-backup' || choice.purpose === 'import-notes' ? 'read' : 'write';
      return { ticket: await member.allow(file, use), name: path.basename(file) };
    },
    savePage: async (page) => {
      const file = window.current === null ? null : await askForPageFile(window.current, page);
      return file === null ? null : { name: path.basename(file), missingImages: await pages.save(page, file) };
    },
    printPage: async (html) => {
      await pages.print(html);
      return undefined;
    },
    showDataFolder: async () => {
      const failure = await shell.openPath(dataFolder);
      if (failure !== '') throw new Error(`${dataFolder}: ${failure}`);
      return undefined;
    },
    takeInviteLink: () => links.take(),
    takeOpenedBackup: async () => {
      // The page asks again when the member runs.
      if (openedBackup === null || member.state.type !== 'running') return null;
      const file = openedBackup;
      openedBackup = null;
      return { ticket: await member.allow(file, 'read'), name: path.basename(file) };
    },
    saveRecording: (recording) => window.current !== null && recordings.save(window.current, recording, messages()),
    chooseRecording: async () => {
      if (window.current !== null) await recordings.choose(window.current, messages());
      return undefined;
    },
    takeOpenedRecording: () => recordings.take(),
    closing: (answer) => {
      window.answerClosing(answer);
      return undefined;
    },
    startsAtLogin: () => login.isOn(),
    setStartAtLogin: (isOn) => {
      login.set(isOn);
      return undefined;
    },
    saveReport: report,
    licences: async () => JSON.parse(await readFile(path.join(__dirname, 'licences.json'), 'utf8')) as LicenceLine[],
    update: () => updates.current,
    dismissUpdate: () => {
      updates.dismiss();
      return undefined;
    },
  };
  ipcMain.handle(channels.call, (event, method: unknown, params: unknown) => {
    const frame = event.senderFrame;
    if (frame === null || frame.parent !== null || !isOwn(frame.url))
      throw new Error('Only the window itself may call main.');
    return answerCall(handlers, method, params);
  });

  followLifecycle(window, member);

  void app.whenReady().then(() => {
    // The member takes longer to start than the window.
    member.start();
    restrictSession(session.defaultSession);
    serveApp(session.defaultSession, path.join(__dirname, 'renderer'), dataFolder);
    applySettings();
    if (startsHidden()) tray.show(messages());
    else window.show();
    watchPower(member);
  });
}

/** Shows the window when a person opens the running app, and delays quitting until the page and the member are done. */
function followLifecycle(window: MainWindow, member: MemberProcess): void {
  app.on('second-instance', (_event, argv, _directory, data) => {
    if (argv.includes(hiddenOption)) return;
    // The user opened the app again while the member shuts down: start again right after the shutdown.
    if (member.isStopping) app.relaunch(z.object({ args: z.array(z.string()) }).safeParse(data).data);
    window.show();
  });
  // macOS starts no second instance.
  const show = (): void => window.show();
  app.on('activate', show).on('open-url', show).on('open-file', show);
  // Without a listener, Electron quits with the last window.
  app.on('window-all-closed', () => undefined);
  let isStopped = false;
  app.on('before-quit', (event) => {
    if (isStopped) return;
    event.preventDefault();
    if (window.current !== null) return window.closeAndQuit();
    void member.stop().finally(() => {
      isStopped = true;
      // Electron forgets a request to quit that arrives before it has handled the cancelled one.
      setImmediate(() => app.quit());
    });
  });
}

/** Empty if the system does not know the account. */
function accountName(): string {
  try {
    return os.userInfo().username;
  } catch {
    return '';
  }
}

function shellInfo(profile: string | null, defaultName: string): ShellInfo {
  const { electron, node, chrome } = process.versions;
  const major = Number(electron.split('.')[0]);
  return {
    profile,
    defaultName,
    versions: { app: __APP_VERSION__, electron, node, chrome },
    runtimeOutOfSupport: major <= __PINNED_ELECTRON_MAJOR__ - supportedMajors,
    releasePage,
  };
}
