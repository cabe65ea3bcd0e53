/** True in the run before a release. Tests that check a sample in CI then check everything. */
export const isThorough = process.env['RAFTPAD_THOROUGH'] === 'true';
