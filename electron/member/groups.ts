/** Runs one member process for each group of the app. The window shows one of them. */
import {
  groupFolders,
  privateFolder,
  sharedFolders,
  type GroupFolder,
  type GroupLine,
  type GroupList,
} from '../../src/api/shell/groups.ts';
import type { MemberSummary, Siblings } from '../../src/api/shell/member-summary.ts';
import type { MemberProcessState } from '../../src/api/shell/shell.ts';
import type { GroupFolders } from './group-folders.ts';
import type { MemberProcess, MemberProcessListener } from './member-process.ts';

/** The part of a member's process that `Groups` needs. */
export type GroupProcess = Pick<
  MemberProcess,
  'state' | 'start' | 'stop' | 'killNow' | 'sleep' | 'wake' | 'setSiblings'
>;

export interface GroupsListener {
  processChanged(folder: GroupFolder, state: MemberProcessState): void;
  summaryChanged(folder: GroupFolder, summary: MemberSummary): void;
  listChanged(list: GroupList): void;
}

export interface GroupsOptions<Process> {
  readonly folders: GroupFolders;
  /** Returns a process that has not started yet. */
  readonly createProcess: (folder: GroupFolder, listener: MemberProcessListener) => Process;
  readonly listener: GroupsListener;
}

/** The other members start this long after the shown one, so that they do not delay its first note. */
export const headStartMs = 1_500;
/** The longest that the other members wait if the shown one is slow to start. */
export const maxHeadStartMs = 10_000;

/** Keeps every member that has a group running. A member without one only runs while it is shown. */
export class Groups<Process extends GroupProcess = MemberProcess> {
  readonly folders: GroupFolders;
  readonly #options: GroupsOptions<Process>;
  readonly #processes = new Map<GroupFolder, Process>();
  /** Members that are shutting down, and still hold their folder's lock. */
  readonly #ending = new Map<GroupFolder, Process>();
  readonly #summaries = new Map<GroupFolder, MemberSummary>();
  /** Free folders whose member runs for `withFreeFolder`. */
  readonly #reserved = new Set<GroupFolder>();
  /** Members that must keep running for `withMember`. */
  readonly #borrowed = new Set<GroupFolder>();
  #hasHeadStart = true;
  #stopping: Promise<void> | null = null;
  #lastList = '';

  constructor(options: GroupsOptions<Process>) {
    this.#options = options;
    this.folders = options.folders;
  }

  get isStopping(): boolean {
    return this.#stopping !== null;
  }

  get shownMember(): Process {
    return this.#processes.get(this.folders.shown) ?? this.#start(this.folders.shown);
  }

  get running(): ReadonlyMap<GroupFolder, Process> {
    return this.#processes;
  }

  get list(): GroupList {
    const { shown } = this.folders;
    const lines = groupFolders.flatMap((folder) => this.#lineOf(folder) ?? []);
    const free = this.#freeFolders();
    return { shown, lines, free: free.find((folder) => folder === shown) ?? free[0] ?? null };
  }

  start(): void {
    this.#startAndStop();
    setTimeout(() => this.#endHeadStart(), maxHeadStartMs);
  }

  show(folder: GroupFolder): void {
    // The user has seen why this laptop left that group.
    if (!this.folders.isInUse(this.folders.shown)) this.#summaries.delete(this.folders.shown);
    this.folders.show(folder);
    this.#startAndStop();
    this.#reportList();
  }

  /** Returns a folder's member, starting it if necessary, or null if the folder has no group. */
  memberOf(folder: GroupFolder): Process | null {
    // A note can be copied to private notes that do not exist yet.
    if (folder === privateFolder) this.folders.add(folder);
    return this.#processes.get(folder) ?? (this.folders.isInUse(folder) ? this.#start(folder) : null);
  }

  /** Runs `work` on the member of a folder without a group, preferably not the shown one. Returns null if all are in use. */
  async withFreeFolder<T>(work: (folder: GroupFolder, process: Process) => Promise<T>): Promise<T | null> {
    const free = this.#freeFolders();
    const folder = free.find((each) => each !== this.folders.shown) ?? free[0];
    if (folder === undefined) return null;
    this.#reserved.add(folder);
    this.#reportList();
    try {
      return await work(folder, this.#processes.get(folder) ?? this.#start(folder));
    } finally {
      this.#reserved.delete(folder);
      this.#startAndStop();
      this.#reportList();
    }
  }

  /** Keeps a folder's member running during `work`, even if it has no group. Calls for one folder must not overlap. */
  async withMember<Result>(folder: GroupFolder, work: (member: Process) => Promise<Result>): Promise<Result> {
    this.#borrowed.add(folder);
    try {
      return await work(this.#processes.get(folder) ?? this.#start(folder));
    } finally {
      this.#borrowed.delete(folder);
      this.#startAndStop();
    }
  }

  sleep(): void {
    for (const process of this.#processes.values()) process.sleep();
  }

  wake(): void {
    for (const process of this.#processes.values()) process.wake();
  }

  /** Shuts all members down at once. */
  stop(): Promise<void> {
    this.#stopping ??= Promise.all(this.#all().map((process) => process.stop())).then(() => undefined);
    return this.#stopping;
  }

  killNow(): void {
    for (const process of this.#all()) process.killNow();
  }

  #freeFolders(): GroupFolder[] {
    return sharedFolders.filter((folder) => !this.folders.isInUse(folder) && !this.#reserved.has(folder));
  }

  #all(): Process[] {
    return [...this.#processes.values(), ...this.#ending.values()];
  }

  #endHeadStart(): void {
    this.#hasHeadStart = false;
    this.#startAndStop();
  }

  #startAndStop(): void {
    if (this.isStopping) return;
    for (const folder of groupFolders) {
      const process = this.#processes.get(folder);
      const isShown = folder === this.folders.shown;
      const isWanted =
        isShown || this.folders.isInUse(folder) || this.#borrowed.has(folder) || this.#reserved.has(folder);
      if (process !== undefined && !isWanted) this.#end(folder, process);
      else if (process === undefined && isWanted && (isShown || !this.#hasHeadStart)) this.#start(folder);
    }
  }

  #start(folder: GroupFolder): Process {
    const process = this.#options.createProcess(folder, {
      onState: (state) => this.#processChanged(folder, state),
      onSummary: (summary) => this.#summaryChanged(folder, summary),
    });
    this.#processes.set(folder, process);
    process.setSiblings(this.#siblingsOf(folder));
    if (!this.isStopping && !this.#ending.has(folder)) process.start();
    return process;
  }

  #end(folder: GroupFolder, process: Process): void {
    this.#processes.delete(folder);
    // This process never started, because it was still waiting for its predecessor to exit.
    if (this.#ending.has(folder)) return;
    this.#ending.set(folder, process);
    void process.stop().then(() => {
      this.#ending.delete(folder);
      if (!this.isStopping) this.#processes.get(folder)?.start();
    });
  }

  #processChanged(folder: GroupFolder, state: MemberProcessState): void {
    if (this.#hasHeadStart && state.type !== 'starting') setTimeout(() => this.#endHeadStart(), headStartMs);
    this.#options.listener.processChanged(folder, state);
    this.#reportList();
  }

  #summaryChanged(folder: GroupFolder, summary: MemberSummary): void {
    const isNewMember = this.#summaries.get(folder)?.member !== summary.member;
    this.#summaries.set(folder, summary);
    const hasNewContents = this.folders.update(folder, summary.contents);
    if (isNewMember || hasNewContents)
      for (const [each, process] of this.#processes) process.setSiblings(this.#siblingsOf(each));
    if (hasNewContents) this.#startAndStop();
    this.#options.listener.summaryChanged(folder, summary);
    this.#reportList();
  }

  #siblingsOf(folder: GroupFolder): Siblings {
    const others = sharedFolders.filter((other) => other !== folder);
    const privateClusterId = this.folders.contentsOf(privateFolder)?.clusterId ?? null;
    return {
      ...(privateClusterId !== null && { privateClusterId }),
      members: others.flatMap((other) => this.#summaries.get(other)?.member ?? []),
      clusterIds: others.flatMap((other) => this.folders.contentsOf(other)?.clusterId ?? []),
    };
  }

  #lineOf(folder: GroupFolder): GroupLine | null {
    const { clusterId = null, groupName = null, formerGroups = [] } = this.folders.contentsOf(folder) ?? {};
    const summary = this.#summaries.get(folder);
    if (!this.folders.isInUse(folder)) {
      const [name] = formerGroups;
      if (name === undefined) return null;
      return { folder, clusterId, name, state: 'former', needsPerson: summary?.needsPerson ?? false, newLines: 0 };
    }
    const { type } = this.#processes.get(folder)?.state ?? {};
    const hasFailed = type === 'failed' || type === 'outdated';
    // A member that has not started yet probably still has its group.
    const hasNotes = summary?.hasNotes ?? clusterId !== null;
    const isWaiting =
      summary !== undefined &&
      (summary.needsPerson || summary.joinRequests.length > 0 || summary.hasUnsharedWork === true);
    const isOpen = hasNotes && !hasFailed;
    const newLines = isOpen ? (summary?.newLines ?? 0) : 0;
    return {
      folder,
      clusterId,
      name: groupName,
      state: isOpen ? 'open' : 'closed',
      // The window itself shows the state of its group.
      needsPerson: folder !== this.folders.shown && (hasFailed || isWaiting || newLines > 0),
      newLines,
    };
  }

  #reportList(): void {
    const { list } = this;
    const text = JSON.stringify(list);
    if (text !== this.#lastList) this.#options.listener.listChanged(list);
    this.#lastList = text;
  }
}
