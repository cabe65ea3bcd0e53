#!/bin/sh
# Installs or updates Raftpad from this folder: for all accounts if root runs the script, otherwise for this account.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
if [ "$(id -u)" = 0 ]; then prefix=/usr/local; else prefix=$HOME/.local; fi
if [ "$(id -u)" != 0 ] && ! unshare --map-root-user true 2>/dev/null; then
  echo "Nothing was installed: on this system, only root can set up the sandbox of Raftpad. Run: sudo $0" >&2
  exit 1
fi

rm -rf "$prefix/lib/raftpad"
# Any folder in the prefix may be a symbolic link. cp -R refuses these, and a relative link would miss the app.
mkdir -p "$prefix/bin" "$prefix/lib"
cp -R "$here/lib/raftpad" "$prefix/lib/"
ln -sf "$prefix/lib/raftpad/command.sh" "$prefix/bin/raftpad"
(cd "$here" && find share -type f) | while read -r file; do install -D -m 644 "$here/$file" "$prefix/$file"; done
# The menu entry needs an absolute path, because the PATH may lack the app, or find the CLI first.
app=$(printf '%s\n' "$prefix/bin/raftpad" | sed 's/[&|\\]/\\&/g')
# xdg-open misreads quotes, so only a path that needs them gets them.
case $app in *[\ \'\&\(\)]*) command="\"$app\"" ;; *) command=$app ;; esac
sed -i -e "s|^Exec=/usr/bin/raftpad|Exec=$command|" -e "s|^TryExec=.*|TryExec=$app|" \
  "$prefix/share/applications/raftpad.desktop"
if [ "$(id -u)" = 0 ]; then
  # Chromium's sandbox needs this on systems that do not let ordinary programs create namespaces.
  chown root:root "$prefix/lib/raftpad/chrome-sandbox"
  chmod 4755 "$prefix/lib/raftpad/chrome-sandbox"
  "$prefix/lib/raftpad/integrate.sh" installed
fi
"$prefix/lib/raftpad/integrate.sh" refresh "$prefix/share"
echo "Raftpad is installed. Start it from the menu, or with $prefix/bin/raftpad"
echo "To remove it: $prefix/lib/raftpad/uninstall.sh"
