import { describe, expect, it } from 'vitest';
import { handleShellCall, InvalidCallError, UnknownCallError, type ShellHandlers } from '../../electron/ipc.ts';
import { defaultSettings, type ShellSettings } from '../../src/api/shell/shell.ts';

const settings: ShellSettings = { ...defaultSettings, resolvedLanguage: 'en' };

function recorder(): { calls: unknown[]; handlers: ShellHandlers } {
  const calls: unknown[] = [];
  const note =
    <T>(name: string, answer: T) =>
    (params: unknown): T => {
      calls.push([name, params]);
      return answer;
    };
  const versions = { app: '0', electron: '0', node: '0', chrome: '0' };
  const handlers: ShellHandlers = {
    info: note('info', {
      profile: null,
      defaultName: 'Laptop',
      systemLocale: 'en-US',
      versions,
      runtimeOutOfSupport: false,
      releasePage: null,
    }),
    getSettings: note('getSettings', settings),
    setSettings: note('setSettings', settings),
    groups: note('groups', { shown: 'member' as const, lines: [], free: null }),
    showGroup: note('showGroup', undefined),
    takeArrival: note('takeArrival', null),
    projector: note('projector', 'off' as const),
    setProjector: note('setProjector', undefined),
    callGroup: note('callGroup', null),
    shareAttachment: note('shareAttachment', 'x'),
    startGroup: note('startGroup', null),
    shareBackup: note('shareBackup', 'x'),
    memberState: note('memberState', { type: 'running' as const }),
    lastAnswers: note('lastAnswers', null),
    connectMember: note('connectMember', undefined),
    restartMember: note('restartMember', undefined),
    openLink: note('openLink', undefined),
    showEditMenu: note('showEditMenu', null),
    copyText: note('copyText', undefined),
    mayCopyAgain: note('mayCopyAgain', true),
    savePng: note('savePng', null),
    chooseFile: note('chooseFile', { ticket: 'x', name: 'camp.raftpad' }),
    savePage: note('savePage', null),
    saveWordFile: note('saveWordFile', null),
    printPage: note('printPage', undefined),
    saveAttachment: note('saveAttachment', null),
    showAttachment: note('showAttachment', undefined),
    showDataFolder: note('showDataFolder', undefined),
    takeInviteLink: note('takeInviteLink', null),
    saveRecording: note('saveRecording', true),
    chooseRecording: note('chooseRecording', undefined),
    takeOpenedRecording: note('takeOpenedRecording', null),
    takeOpenedBackup: note('takeOpenedBackup', null),
    automaticBackups: note('automaticBackups', {
      folder: null,
      encryption: 'off' as const,
      groups: {},
      hasKey: false,
      unprotectedSinceMs: null,
    }),
    chooseBackupFolder: note('chooseBackupFolder', 'cancelled' as const),
    proposeBackupKey: note('proposeBackupKey', 'cancelled' as const),
    confirmBackups: note('confirmBackups', false),
    backupKey: note('backupKey', null),
    rememberBackupKey: note('rememberBackupKey', undefined),
    answerVouch: note('answerVouch', undefined),
    declineAutomaticBackups: note('declineAutomaticBackups', undefined),
    keepBackingUp: note('keepBackingUp', 'cancelled' as const),
    restoreProgress: note('restoreProgress', { steps: [], isPostponed: false }),
    beginRestore: note('beginRestore', undefined),
    decideRestore: note('decideRestore', undefined),
    answerOldLaptop: note('decideRestore', undefined),
    postponeRestore: note('postponeRestore', undefined),
    resumeRestore: note('resumeRestore', undefined),
    closing: note('closing', undefined),
    startsAtLogin: note('startsAtLogin', false),
    setStartAtLogin: note('setStartAtLogin', undefined),
    saveReport: note('saveReport', null),
    licences: note('licences', []),
    update: note('update', null),
    eraseStorage: note('eraseStorage', undefined),
    flushStorage: note('flushStorage', undefined),
    dismissUpdate: note('dismissUpdate', undefined),
    checkForUpdate: note('checkForUpdate', false),
    openRelease: note('openRelease', undefined),
    restartApp: note('restartApp', undefined),
  };
  return { calls, handlers };
}

describe("the window's calls to the main process", () => {
  it('reach their handler if method and parameters are valid', async () => {
    const { calls, handlers } = recorder();
    await expect(handleShellCall(handlers, 'getSettings', undefined)).resolves.toEqual(settings);
    await handleShellCall(handlers, 'setSettings', { language: 'zh-CN' });
    expect(calls).toEqual([
      ['getSettings', undefined],
      ['setSettings', { language: 'zh-CN' }],
    ]);
  });

  it.each(['openExternal', 'constructor', '__proto__', 'toString', '', 7, null, undefined, {}])(
    'are rejected if the method is unknown: %j',
    async (method) => {
      const { calls, handlers } = recorder();
      await expect(handleShellCall(handlers, method, undefined)).rejects.toThrow(UnknownCallError);
      expect(calls).toEqual([]);
    },
  );

  it.each([
    ['setSettings', { colorScheme: 'pink' }],
    ['setSettings', { colorScheme: 'dark', more: 1 }],
    ['setSettings', null],
    ['copyText', 7],
    ['mayCopyAgain', null],
    ['savePng', { name: 'Diagram', bytes: 'text' }],
    ['savePng', { name: 'Diagram', bytes: new Uint8Array(1), path: 'elsewhere.png' }],
    ['copyText', 'x'.repeat(1_000_001)],
    ['connectMember', { port: 1 }],
    ['takeInviteLink', 'raftpad://join/x'],
    ['savePage', { format: 'exe', name: 'x', html: '' }],
    ['saveWordFile', { name: 'x', bytes: 'text' }],
    ['chooseFile', undefined],
    ['chooseFile', { purpose: 'open-anything', name: 'x' }],
    ['chooseFile', { purpose: 'save-backup', name: 'x'.repeat(121) }],
    ['chooseFile', { purpose: 'save-backup', name: 'x', path: '/etc/passwd' }],
  ])('are rejected if the parameters of %s are invalid', async (method, params) => {
    const { calls, handlers } = recorder();
    await expect(handleShellCall(handlers, method, params)).rejects.toThrow(InvalidCallError);
    expect(calls).toEqual([]);
  });

  it('are rejected with an error that contains the shortened method name', async () => {
    const { handlers } = recorder();
    await expect(handleShellCall(handlers, 'x'.repeat(10_000), undefined)).rejects.toThrow(
      /^The window called "x{60}"/,
    );
  });
});
