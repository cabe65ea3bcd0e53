<!-- A button that opens a menu below itself. The arrow keys move between its buttons, and Escape closes it. -->
<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import Icon from '../Icon.svelte';
  import type { IconName } from '../icons.ts';
  import { menuItems, moveInMenu } from './menu-keys.ts';

  interface Props {
    label: string;
    /** The button's label, if it also tells what the menu contains at the moment. */
    summary?: string;
    /** The display name of the shortcut that opens the menu. */
    shortcut?: string | null;
    icon?: IconName;
    /** Appears beside the icon. */
    text?: string | undefined;
    testId?: string;
    disabled?: boolean;
    /** Replaces the icon. */
    face?: Snippet;
    /** A read-only binding. */
    isOpen?: boolean;
    /** Buttons with `role="menuitem"`. */
    children: Snippet;
  }
  let {
    label,
    summary = label,
    shortcut = null,
    icon = 'more',
    text,
    testId = 'menu-button',
    disabled = false,
    face,
    isOpen = $bindable(false),
    children,
  }: Props = $props();
  const id = $props.id();
  let button: HTMLButtonElement;
  let menu: HTMLDivElement;

  export function toggle(): void {
    menu.togglePopover();
  }

  async function toggled(event: ToggleEvent): Promise<void> {
    isOpen = event.newState === 'open';
    if (!isOpen) return;
    const { right, bottom } = button.getBoundingClientRect();
    menu.style.top = `${bottom + 6}px`;
    menu.style.maxHeight = `calc(100vh - ${bottom + 18}px)`;
    // Anchor the menu to the nearer side, so that it stays in place when the window is resized.
    const { clientWidth } = document.documentElement;
    const belowButton = right < clientWidth / 2 ? `100% - ${right}px` : `${clientWidth - right}px`;
    menu.style.right = `clamp(0px, ${belowButton}, 100% - ${menu.offsetWidth + 8}px)`;
    await tick();
    (menu.querySelector<HTMLElement>('[aria-current]') ?? menuItems(menu)[0])?.focus();
  }
</script>

<button
  bind:this={button}
  type="button"
  class={['button quiet', { square: text === undefined && face === undefined }]}
  aria-label={face === undefined ? summary : undefined}
  title={shortcut === null ? summary : `${summary} (${shortcut})`}
  aria-haspopup="menu"
  aria-expanded={isOpen}
  popovertarget={id}
  {disabled}
  data-testid={testId}
>
  {#if face === undefined}<Icon name={icon} />{:else}{@render face()}<span class="visually-hidden">
      {summary}
    </span>{/if}{text}
</button>
<!-- svelte-ignore a11y_interactive_supports_focus -->
<div
  bind:this={menu}
  {id}
  class="menu"
  role="menu"
  aria-label={label}
  popover="auto"
  ontoggle={(event) => void toggled(event)}
  onkeydown={(event) => moveInMenu(event, menu)}
  onclick={() => menu.hidePopover()}
>
  {@render children()}
</div>

<style>
  .menu {
    max-width: calc(100vw - 16px);
  }
  .menu :global(small) {
    color: var(--ink-3);
    font-size: var(--text-hint);
  }
</style>
