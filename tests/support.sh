# shellcheck shell=bash
# What ./demo, ./package and ./test share: looking at the machine, installing, building, telling how long.
# Sourced with $root set to the top of the checkout.
: "${root:?}"

started=$SECONDS
# What one checkout has compiled serves all others, wherever they are.
export CMAKE_CXX_COMPILER_LAUNCHER=ccache CCACHE_BASEDIR="$root" CCACHE_NOHASHDIR=1

say() { printf '[%4ds] %s\n' "$((SECONDS - started))" "$*"; }

# One line that says what is wrong and what to do; nothing was changed when this runs.
refuse() {
  printf '%s: %s\n' "$(basename "$0")" "$*" >&2
  exit 2
}

# require_system OS_RELEASE
require_system() {
  local ID='' VERSION_ID='' PRETTY_NAME=unknown
  # shellcheck source=/dev/null
  . "$1"
  case "$ID $VERSION_ID" in
    'debian 12' | 'debian 13') ;;
    ubuntu\ 2[4-9].* | ubuntu\ [3-9]?.*) say "this machine is $PRETTY_NAME, on which this script is untested" ;;
    *) refuse "this machine is $PRETTY_NAME; this needs Debian 12 or 13, or Ubuntu 24.04 or newer" ;;
  esac
}

require_machine() {
  [ "$(id -u)" = 0 ] || refuse "this needs root (network namespaces, packages): run it with sudo"
  require_system /etc/os-release
  unshare --net true 2>/dev/null ||
    refuse "this machine does not let root make network namespaces (a container?): use a virtual machine"
}

# Debian's Python has the packages that ./test installs.
pytest() { /usr/bin/python3 -m pytest "$@"; }

# packages_of SECTION...: the names that machine-packages.txt lists there.
packages_of() {
  local section
  for section in "$@"; do
    awk -v want="[$section]" '/^\[/ {inside = ($0 == want); next} /^[a-z]/ && inside {print $1}' \
      "$root/tests/machine-packages.txt"
  done
}

missing_packages() {
  local name
  for name in $(packages_of "$@"); do
    # Ubuntu has no such packages, so their tests are skipped there.
    case $name in vagrant | chromium) ! grep -qx ID=ubuntu /etc/os-release || continue ;; esac
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$name" 2>/dev/null)" = installed ] || echo "$name"
  done
}

install_packages() {
  local missing log="$root/build/apt.log"
  mapfile -t missing < <(missing_packages "$@")
  [ "${#missing[@]}" -gt 0 ] || { say "packages: all here"; return 0; }
  say "packages: installing ${#missing[@]} (${missing[*]})"
  mkdir -p "$root/build"
  # A server that starts by itself would take the ports that the tests use.
  mkdir -p /etc/postgresql-common
  [ -e /etc/postgresql-common/createcluster.conf ] ||
    echo "create_main_cluster = false" >/etc/postgresql-common/createcluster.conf
  { apt-get -o DPkg::Lock::Timeout=300 -q update &&
    DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 -q install -y \
      --no-install-recommends "${missing[@]}"; } >"$log" 2>&1 || {
    tail -n 5 "$log" >&2
    refuse "apt-get could not install the packages; the whole output is in $log"
  }
}

# is_at_least VERSION COMMAND...: whether the first version that the command prints is that new.
is_at_least() {
  local wanted=$1 found
  shift
  found=$("$@" 2>/dev/null | grep -Eo -m 1 '[0-9]+(\.[0-9]+)*') && dpkg --compare-versions "$found" ge "$wanted"
}

# use_toolchain PRESET: takes this machine's GCC and CMake, or conda-forge's where those are too old.
use_toolchain() {
  # Without this, CMake would prefer c++, which may be another compiler.
  export CXX=${CXX:-g++}
  local place="$root/build/toolchain" compiler=$CXX oldest=16
  [ "$1" != arm64 ] || place+=-arm64 compiler=aarch64-linux-gnu-g++ oldest=15
  if ! is_at_least "$oldest" "$compiler" -dumpversion || ! is_at_least 4.4 cmake --version; then
    [ -d "$place/programs" ] || command -v micromamba >/dev/null ||
      refuse "the build needs $compiler $oldest and CMake 4.4, or newer. Put them on the PATH, or install micromamba, which then fetches them"
    "$root/cmake/fetch-toolchain" "$place" "$1" || refuse "micromamba could not install GCC and CMake into $place"
    PATH=$place/programs:$PATH CXX=g++
  fi
}

# The test of drivers runs node-postgres.
require_node() {
  is_at_least 26 node --version || refuse "this suite needs Node.js 26 or newer, with npm"
}

# build PRESET [TARGET...]: configures once, builds, and shows the compiler's words only on failure.
build() {
  local preset=$1 log="$root/build/$1.log"
  shift
  mkdir -p "$root/build"
  say "build: $preset"
  { cd "$root" && cmake --preset "$preset" &&
    cmake --build --preset "$preset" ${1:+--target "$@"}; } >"$log" 2>&1 || {
    grep -E -m 20 'error|FAILED|Error' "$log" >&2 || tail -n 20 "$log" >&2
    printf 'the build failed; the whole output is in %s\n' "$log" >&2
    return 1
  }
}

# build_tests TARGET...: the unit tests or the simulation, which share the release's libraries.
build_tests() {
  (cd "$root" && cmake --preset release -DPGMAHOUT_TESTS_BY_NAME=ON >/dev/null) && build release "$@"
}

# build_package [PRESET]: the .deb that the playbooks install on the nodes.
build_package() {
  local preset=${1-release}
  use_toolchain "$preset"
  build "$preset" || return 1
  say "build: package"
  rm -f "$root/build/$preset"/*.deb # of another version
  (cd "$root/build/$preset" && cpack -G DEB) >"$root/build/package.log" 2>&1 || {
    tail -n 20 "$root/build/package.log" >&2
    return 1
  }
}
