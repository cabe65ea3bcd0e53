#!/bin/sh
# The `raftpad` on the PATH. A word such as `list` runs the CLI inside Electron, and anything else opens the app.
app=$(dirname "$(readlink -f "$0")")/raftpad
case ${1-} in
  --help | -h) ;;
  '' | *[!a-z]*) exec "$app" "$@" ;;
esac
# The CLI loads no page, so it needs neither a display nor a sandbox. Chromium ignores the arguments after `--`.
exec "$app" --ozone-platform=headless --no-sandbox --no-zygote --disable-gpu --log-level=3 --command -- "$@"
