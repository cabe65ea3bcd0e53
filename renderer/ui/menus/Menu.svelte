<!-- A button that opens a menu. The arrow keys move between its buttons, and Escape closes it. -->
<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import Icon from '../Icon.svelte';
  import type { IconName } from '../icons.ts';
  import { menuItems, moveInMenu } from './menu-keys.ts';
  import { placeAtButton } from './place-popup.ts';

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
    placeAtButton(menu, button);
    await tick();
    (menu.querySelector<HTMLElement>('[aria-current]') ?? menuItems(menu)[0])?.focus();
  }
</script>

<svelte:window onresize={() => isOpen && placeAtButton(menu, button)} />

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
  {#if face === undefined}
    <Icon name={icon} />
  {:else}
    {@render face()}<span class="visually-hidden">
      {summary}
    </span>
  {/if}{text}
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
  .menu :global(small) {
    color: var(--ink-3);
    font-size: var(--text-hint);
  }
</style>
