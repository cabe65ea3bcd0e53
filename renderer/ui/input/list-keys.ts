const rowsPerPage = 10;

/** Returns the row to which a key moves the focus, or undefined for other keys. The focus stops at both ends. */
export function rowAfterKey<Row>({ key, altKey }: KeyboardEvent, rows: readonly Row[], current: Row): Row | undefined {
  const steps: Readonly<Record<string, number>> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: rowsPerPage,
    PageUp: -rowsPerPage,
    End: Infinity,
    Home: -Infinity,
  };
  const step = steps[key];
  if (step === undefined || altKey) return undefined;
  return rows[Math.max(0, Math.min(rows.length - 1, rows.indexOf(current) + step))];
}
