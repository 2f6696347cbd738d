# Sourced by mariadb and mariadb-cluster.
# shellcheck shell=bash

# create DATA
create() {
  directory "$home" mysql
  mariadb-install-db --no-defaults --datadir="$1" --user="$(stat -c %U "$home")" --auth-root-authentication-method=normal \
    >/dev/null
}

# run NAME PORT OPTION...: its files are NAME.data, NAME.log, NAME.pid and NAME.socket
run() {
  [[ -d $1.data ]] || create "$1.data"
  (as "$(stat -c %U "$home")" mariadbd --no-defaults --datadir="$1.data" --port="$2" --bind-address=127.0.0.1 \
    --socket="$1.socket" --pid-file="$1.pid" --max-connections=300 "${@:3}" </dev/null >"$1.log" 2>&1 &)
}

# end NAME
end() {
  is_running "$1.pid" || return 0
  kill "$(cat "$1.pid")"
  while is_running "$1.pid"; do sleep 0.2; done
}
