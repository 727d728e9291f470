# Prints what a command inherits from the login shell. It starts no process.
upg_print_environment() {
  printf '\1upg-environment\n'
  export -p
  umask
  # shellcheck disable=SC3045 # POSIX has -a since 2024.
  ulimit -a
  pwd
}
