# Runs once per connection and reports how to run commands on this host.

# A shell with pipefail. When sshd starts bash, it reads ~/.bashrc even for -c (run_startup_files in shell.c of bash 5.2), and
# with --posix it would expand the aliases defined there.
upg_shell=
# shellcheck disable=SC3040 # This is the test for it.
if (set -o pipefail) 2>/dev/null; then
  upg_shell="sh"
elif command -v bash >/dev/null 2>&1; then
  # It has had pipefail since version 3.0.
  upg_shell="bash --norc --posix"
else
  for upg_candidate in ksh "zsh --emulate sh"; do
    if command -v "${upg_candidate%% *}" && $upg_candidate -c "set -o pipefail"; then
      upg_shell=$upg_candidate
      break
    fi >/dev/null 2>&1
  done
fi

# Whether the login shell reads quotes like sh.
upg_quotes=no
case ${SHELL##*/} in
  sh|bash|dash|ash|ksh|mksh|zsh) upg_quotes=yes ;;
esac

# How a command gets its own process group.
if [ -r /proc/$$/stat ]; then
  # shellcheck disable=SC2034
  read -r upg_skip upg_skip upg_skip upg_skip upg_leader upg_skip </proc/$$/stat
else
  upg_leader=$(ps -o pgid= -p $$ 2>/dev/null)
fi
upg_group=none
if [ "$((upg_leader))" -eq $$ ]; then
  upg_group=given
elif command -v setsid >/dev/null 2>&1; then
  upg_group=setsid
fi

# resident.sh passes secrets to printf. The arguments of an external printf would be visible in `ps`.
upg_printf=external
PATH=/dev/null printf "" 2>/dev/null && upg_printf=builtin

upg_machine=
{ read -r upg_machine </etc/machine-id; } 2>/dev/null
upg_boot=
{ read -r upg_boot </proc/sys/kernel/random/boot_id; } 2>/dev/null

printf '\n\1upg-boot %s' "$upg_boot"
printf '\n\1upg-machine %s\n\1upg-shell %s/%s/%s/%s/%s\n' "$upg_machine" "$upg_shell" $upg_quotes $upg_group $upg_printf "${HOME-}"
