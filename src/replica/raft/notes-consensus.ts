/** The `replica` module: runs the notes on `consensus`, and monitors it. */
import { Consensus } from '../../consensus/consensus.ts';
import type { RaftDriverOptions } from '../../consensus/raft-driver.ts';
import type { ApiError } from '../../rpc/errors.ts';
import { TraceRecorder } from '../monitoring/trace/trace-recorder.ts';
import { apiErrorOf } from './api-errors.ts';
import { encodeCommand, type LogCommand } from './command-codec.ts';
import type { AppliedCommand } from './outcomes.ts';

/** Consensus on the notes' commands. */
export class NotesConsensus extends Consensus<LogCommand, AppliedCommand, ApiError> {
  readonly recorder: TraceRecorder;

  constructor(options: Omit<RaftDriverOptions, 'errorOf' | 'recorder'>) {
    const recorder = new TraceRecorder(options.raft);
    super({ ...options, recorder, encode: encodeCommand, errorOf: apiErrorOf });
    this.recorder = recorder;
  }
}
