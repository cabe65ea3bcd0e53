import { privateFolder, type GroupFolder, type GroupList } from '../../src/api/shell/groups.ts';
import { isolate } from '../../src/api/shared/isolation.ts';
import type { Messages } from '../messages.ts';
import { Alerts } from './alerts.ts';
import { Notifications } from './notifications.ts';

interface GroupAlertsOptions {
  readonly window: { readonly isFocused: boolean; bringTo(folder: GroupFolder): void };
  readonly groups: { readonly list: GroupList };
  readonly messages: () => Messages;
}

/** Per-group alerts. If there are several groups, a notification names its group, and clicking it switches there. */
export class GroupAlerts {
  readonly #options: GroupAlertsOptions;
  readonly #alerts = new Map<GroupFolder, Alerts>();
  #isProjecting = false;

  constructor(options: GroupAlertsOptions) {
    this.#options = options;
  }

  of(folder: GroupFolder): Alerts {
    const alerts = this.#alerts.getOrInsertComputed(folder, () => this.#create(folder));
    alerts.projectorChanged(this.#isProjecting);
    return alerts;
  }

  /** Applies to all groups, because any group's notification would appear on the projector. */
  projectorChanged(isOn: boolean): void {
    this.#isProjecting = isOn;
    for (const alerts of this.#alerts.values()) alerts.projectorChanged(isOn);
  }

  #create(folder: GroupFolder): Alerts {
    const { window, groups, messages } = this.#options;
    const notifications = new Notifications({
      get isFocused() {
        return window.isFocused && groups.list.shown === folder;
      },
      show: () => window.bringTo(folder),
    });
    return new Alerts(
      {
        show: (topic, title, body) => notifications.show(topic, this.#withGroup(title, folder), body),
        withdraw: (topic) => notifications.withdraw(topic),
      },
      messages,
    );
  }

  #withGroup(title: string, folder: GroupFolder): string {
    const { lines } = this.#options.groups.list;
    const name =
      folder === privateFolder
        ? this.#options.messages().privateNotes
        : lines.find((line) => line.folder === folder)?.name;
    return lines.length > 1 && typeof name === 'string' ? `${title} · ${isolate(name)}` : title;
  }
}
