#!/bin/sh
# Starts a small desktop. Once it is ready, prints the variables that programs need to join it.
set -eu
echo 'env | grep -E "^(DISPLAY|WAYLAND_DISPLAY|SWAYSOCK|DBUS_SESSION_BUS_ADDRESS)=" | xargs' >.announce
if [ "$XDG_SESSION_TYPE" = x11 ]; then
  Xvfb -displayfd 1 -screen 0 1366x768x24 -noreset | {
    read -r number
    DISPLAY=:$number openbox --startup 'sh .announce'
  }
else
  cat >.sway <<'CONFIG'
xwayland disable
output * resolution 1366x768
for_window [title=".*"] floating enable
# Without a keyboard, no window gets the focus.
exec wtype -s 86400000
exec sh .announce
CONFIG
  WLR_BACKENDS=headless WLR_RENDERER=pixman sway --config .sway
fi
