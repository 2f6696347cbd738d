# Sourced by postgresql and postgresql-cluster.
# shellcheck shell=bash
bin=$(find /usr/lib/postgresql -name pg_ctl -printf '%h\n' | sort -V | tail -1)

# create DATA
create() {
  directory "$home" postgres
  as postgres "$bin/initdb" -D "$1" -U postgres --auth=trust -E UTF8 >/dev/null
}

# run DATA PORT
run() {
  as postgres "$bin/pg_ctl" -D "$1" -w -t 120 -l "$1/log" \
    -o "-p $2 -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c max_connections=300" start >/dev/null
}

# end DATA MODE
end() { ! is_running "$1/postmaster.pid" || as postgres "$bin/pg_ctl" -D "$1" -m "$2" -w stop >/dev/null; }
