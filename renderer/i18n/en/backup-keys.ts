import { count, list } from './grammar.ts';

/** Encrypted backups, the backups that nothing expires, and missing attachments. */
export const backupKeysEn = {
  title: 'Your backup key',
  saveTitle: 'Save your backup key',
  saveNewTitle: 'Save your new backup key',
  afterRestore:
    'Your old laptop may be in other hands, so this one gets its own key. If the folder is on a cloud drive, sign the old laptop out of it.',
  keepElsewhere: 'If this laptop is lost, nothing else opens your backups. Keep it somewhere else.',
  keepEarlierKey: 'Keep any earlier key too. Only that opens the backups made so far.',
  copy: 'Copy',
  print: 'Print',
  notPrinted: 'The key couldn’t be printed. Copy it, or write it down.',
  ending: 'Once you’ve saved the key, type its last six characters',
  wrongEnding: 'Those aren’t the key’s last six characters.',
  encrypt: 'Encrypt backups',
  keepReadable: 'Don’t encrypt: only I can open this folder',
  isEncrypted: 'Encrypted with your backup key.',
  isReadable: 'Not encrypted. Anyone who can open this folder can read your notes.',
  manualIsReadable: 'The file isn’t encrypted.',
  show: 'Show the backup key',
  replace: 'Use a new key…',
  offer: 'Your backups aren’t encrypted.',
  offerText: 'Anyone who can open their folder can read your notes.',
  offerAction: 'Encrypt…',
  paused: 'Backups are paused on this laptop.',
  pausedText: 'It’s a copy of another laptop, which could read them. They resume with a new key.',
  sheet: {
    title: 'Raftpad backup key',
    made: (time: string, folder: string | null): string =>
      folder === null ? `Printed ${time}.` : `Printed ${time}, for the backups in ${folder}`,
    use: 'To get your notes back on a new laptop, install Raftpad, choose “Restore from a backup folder…”, and type this key.',
    secret:
      'Keep this page away from your laptop and your backups. Anyone who has both it and the backups can read your notes.',
    withoutRaftpad: 'The key also works with the age program (age-encryption.org). For that, type it without spaces.',
  },
  unlock: {
    title: 'Enter your backup key',
    text: 'These backups are encrypted. You saved or printed the key when you turned them on.',
    someLocked:
      'Some backups in this folder are encrypted. If you saved or printed a key, your latest notes are probably in those.',
    label: 'Backup key',
    action: 'Unlock',
    skip: 'Continue without a key',
    mistyped: 'That isn’t a backup key. Check it for typing mistakes.',
    'other-key': 'That key is for other backups. Do you have another one?',
    newer:
      'Newer backups in this folder need another key. If you saved them, this one is out of date. If a lost laptop did, ignore them.',
    another: 'Enter another key…',
  },
  unused: {
    title: 'Other backups in this folder',
    hint: 'They’re from another laptop, a group that you’ve left, or an earlier key. This laptop doesn’t update them.',
    stillReadable: 'This laptop’s earlier backups can still be read without the key.',
    deleteReadable: 'Delete them…',
    name: (group: string, laptop: string): string => `${group}, saved by ${laptop}`,
    unknown: 'Unknown laptop',
    last: (date: string): string => `Last saved ${date}`,
    readable: 'Not encrypted',
    encrypted: 'Encrypted',
    otherKey: 'Encrypted with another key',
    delete: 'Delete…',
    deleteNamed: (name: string): string => `Delete the backups: ${name}`,
    confirmTitle: 'Delete these backups?',
    confirmText: 'This can’t be undone. Anything that is only in them will be lost.',
    notOwn: 'If the folder is shared, they may be a colleague’s only backups.',
    noOtherBackup: 'This laptop’s own backups aren’t up to date yet.',
    confirm: 'Delete backups',
  },
  lacks: (titles: readonly string[]): string =>
    `Images or files are missing from ${list(titles.map((title) => `“${title}”`))}.`,
  lacksMany: (notes: number): string => `Images or files are missing from ${count(notes, 'note', 'notes')}`,
};
