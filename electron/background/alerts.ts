import { visitorMarks } from '../../src/api/visits/visitor.ts';
import type { MemberSummary, NewMention } from '../../src/api/shell/member-summary.ts';
import type { AvailableUpdate, MemberProcessState } from '../../src/api/shell/shell.ts';
import type { Messages } from '../messages.ts';

export type AlertTopic = 'join' | 'mention' | 'tasks' | 'unshared' | 'link' | 'update' | 'member' | 'window';

export type AlertFacts = Pick<MemberSummary, 'joinRequests' | 'hasUnsharedWork' | 'linkEndsSoon'>;

export interface Notifier {
  /** Names from other laptops belong in `title`, because Linux reads `body` as markup. */
  show(topic: AlertTopic, title: string, body: string): void;
  withdraw(topic: AlertTopic): void;
}

/** Rate-limits join notifications, because anyone on the network can ask to join. */
export const joinAlertIntervalMs = 10_000;

/** Decides when to notify the user. */
export class Alerts {
  readonly #notifier: Notifier;
  readonly #messages: () => Messages;
  #joinRequests: MemberSummary['joinRequests'] = [];
  #announcedRequests = new Set<string>();
  #isJoinPaused = false;
  #mentionAtMs: number | null = null;
  #isProjecting = false;
  /** The last mention that arrived in projector mode. */
  #heldMention: NewMention | null = null;
  #linkEndsSoon = false;
  #hasUnsharedWork = false;

  constructor(notifier: Notifier, messages: () => Messages) {
    this.#notifier = notifier;
    this.#messages = messages;
  }

  summaryChanged({ joinRequests, hasUnsharedWork = false, linkEndsSoon = false }: AlertFacts): void {
    this.#announceEndOfLink(linkEndsSoon);
    this.#announceUnsharedWork(hasUnsharedWork);
    this.#joinRequests = joinRequests;
    this.#announceJoinRequests();
  }

  /** Each summary repeats the last mention. One that arrives while `isWanted` is false never notifies. */
  mentioned(mention: MemberSummary['mention'], isWanted: boolean): void {
    if (mention === undefined || mention.atMs === this.#mentionAtMs) return;
    this.#mentionAtMs = mention.atMs;
    if (isWanted) this.#announceMention(mention);
  }

  /** Holds mentions back in projector mode, because the notification names the note, and clicking it reveals the notes. */
  projectorChanged(isOn: boolean): void {
    if (isOn === this.#isProjecting) return;
    this.#isProjecting = isOn;
    if (isOn) this.#notifier.withdraw('mention');
    else if (this.#heldMention !== null) this.#announceMention(this.#heldMention);
  }

  processChanged({ type }: MemberProcessState): void {
    const { notSharing, notSharingAdvice } = this.#messages();
    if (type === 'failed' || type === 'outdated') this.#notifier.show('member', notSharing, notSharingAdvice);
    else this.#notifier.withdraw('member');
  }

  /** Names no task, so it can appear in projector mode and on a locked screen. */
  tasksDue(tasks: number): void {
    const { tasksDue, tasksDueAdvice } = this.#messages();
    this.#notifier.show('tasks', tasksDue(tasks), tasksDueAdvice);
  }

  windowCrashed(isOutOfMemory: boolean): void {
    const { windowCrashed, windowOutOfMemory, windowCrashedAdvice } = this.#messages();
    this.#notifier.show('window', isOutOfMemory ? windowOutOfMemory : windowCrashed, windowCrashedAdvice);
  }

  updateChanged({ version, isNew }: AvailableUpdate): void {
    const { updateExists, updateAdvice } = this.#messages();
    if (isNew) this.#notifier.show('update', updateExists(version), updateAdvice);
    else this.#notifier.withdraw('update');
  }

  #announceEndOfLink(isSoon: boolean): void {
    if (isSoon === this.#linkEndsSoon) return;
    this.#linkEndsSoon = isSoon;
    const { linkEnds, linkEndsAdvice } = this.#messages();
    if (isSoon) this.#notifier.show('link', linkEnds, linkEndsAdvice);
    else this.#notifier.withdraw('link');
  }

  #announceUnsharedWork(hasSome: boolean): void {
    if (hasSome === this.#hasUnsharedWork) return;
    this.#hasUnsharedWork = hasSome;
    const { unsharedWork, unsharedWorkAdvice } = this.#messages();
    if (hasSome) this.#notifier.show('unshared', unsharedWork, unsharedWorkAdvice);
    else this.#notifier.withdraw('unshared');
  }

  #announceMention(mention: NewMention): void {
    this.#heldMention = this.#isProjecting ? mention : null;
    const { mentions, mentionsAdvice, visitor } = this.#messages();
    // A comment is signed in its author's language.
    const mark = visitorMarks.find((each) => mention.by.endsWith(each));
    const visitorName = mention.visitor ?? (mark && mention.by.slice(0, -mark.length));
    const by = visitorName === undefined ? mention.by : visitor(visitorName);
    if (!this.#isProjecting) this.#notifier.show('mention', mentions(by, mention.title), mentionsAdvice);
  }

  #announceJoinRequests(): void {
    const requests = this.#joinRequests;
    if (requests.length === 0) {
      this.#announcedRequests.clear();
      return this.#notifier.withdraw('join');
    }
    const request = requests.find(({ member }) => !this.#announcedRequests.has(member));
    if (request === undefined || this.#isJoinPaused) return;
    this.#announcedRequests = new Set(requests.map(({ member }) => member));
    const { wantsToJoin, wantsToJoinAdvice } = this.#messages();
    this.#notifier.show('join', wantsToJoin(request.name, requests.length - 1), wantsToJoinAdvice);
    this.#isJoinPaused = true;
    setTimeout(() => {
      this.#isJoinPaused = false;
      this.#announceJoinRequests();
    }, joinAlertIntervalMs);
  }
}
