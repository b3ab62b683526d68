# Installs programs for tests. The find-* scripts that install a program include this file.

# PostgreSQL never runs as root, so its files must not be in root's home.
if [ "$(id -u)" = 0 ]; then cache=/var/cache/distric; else cache=${XDG_CACHE_HOME:-$HOME/.cache}/distric; fi
umask 022
# The tests wait for 10 minutes.
limit=$(command -v timeout) && limit="$limit 240"

# from_conda NAME PACKAGE... installs packages of conda-forge in $cache/NAME. This needs micromamba, and no root rights.
from_conda() {
  command -v micromamba >/dev/null && mkdir -p "$cache" && new=$(mktemp -d -p "$cache") && chmod 755 "$new" || return 1
  link=$cache/$1
  shift
  trap 'rm -rf "$new"' EXIT
  trap 'exit 1' HUP INT TERM
  # Programs from conda-forge contain their path. So they stay there, and a link shows that they are complete.
  $limit micromamba create -y -q -p "$new" -c conda-forge --override-channels "$@" >&2 &&
    ln -sfn "$new" "$link" && trap - EXIT
}

# from_debian PACKAGE... installs packages of Debian or Ubuntu. Only root can do this.
from_debian() {
  [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null || return 1
  # Nobody can answer questions, and Debian may be installing updates at the moment.
  export DEBIAN_FRONTEND=noninteractive
  # Only apt-get install waits while another one runs, so repeat apt-get update.
  install="apt-get install -y -qq --no-install-recommends -o DPkg::Lock::Timeout=120 $*"
  { $install || { for pause in 5 15 40; do apt-get update -qq && break; sleep $pause; done; $install; }; } >&2
}

# unpack_debian NAME PACKAGE PATH... takes files of a package of Debian or Ubuntu into $cache/NAME. Unlike an installation,
# this starts no server, and needs no root rights. The file control describes the package.
unpack_debian() {
  command -v apt-get >/dev/null && mkdir -p "$cache" && new=$(mktemp -d -p "$cache") && chmod 755 "$new" || return 1
  link=$cache/$1
  package=$2
  shift 2
  trap 'rm -rf "$new"' EXIT
  trap 'exit 1' HUP INT TERM
  (cd "$new" && $limit apt-get download -qq -o APT::Sandbox::User="$(id -un)" "$package" &&
    dpkg-deb --fsys-tarfile ./*.deb | tar -x "$@" && dpkg-deb --field ./*.deb >control && rm ./*.deb) >&2 &&
    ln -sfn "$new" "$link" && trap - EXIT || { rm -rf "$new" && false; }
}
