export const daysEn = {
  days: {
    bar: 'Daily notes',
    goToToday: 'Go to today',
    open: (day: string): string => `Open ${day}`,
    placeholder: 'Write the first line of this day. To begin every day alike, tag a note #template/daily.',
    periods: { overdue: 'Overdue', today: 'Today', thisWeek: 'This week', later: 'Later', undated: 'No date' },
    filters: 'Filter by who edited a note, and when',
    chips: { mine: 'Edited by me', today: 'Today', thisWeek: 'This week', lastWeek: 'Last week' },
  },
  noteAddress: {
    forMembers: 'Is it for someone in the group?',
    forYourself: 'Is it for your own calendar?',
    copied: 'Link copied. It opens this note for people who are in the group.',
    copiedPrivate: 'Link copied. It opens this note on this laptop only.',
    damaged: 'This link to a note is incomplete. Copy it again.',
    otherGroup: 'This link leads to a group that this laptop isn’t in. Ask its sender for an invite.',
    missing: 'This note isn’t on this laptop. Either it hasn’t arrived yet, or it was permanently deleted.',
  },
};

/** The editor's part, which visitors download too. */
export const datesEn = {
  calendar: 'Calendar',
  previousMonth: 'Previous month',
  nextMonth: 'Next month',
  withNote: (day: string) => `${day}, has a note`,
  pick: 'Pick a date…',
  due: (day: string) => `Due ${day}`,
};
