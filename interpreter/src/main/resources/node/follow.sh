# Reattaches to the job whose id is $1: copies all its output, waits for it, and exits with its status, or 255 if it has none.
# $2 is as for status.sh.
. ./output.sh
. ./progress.sh

upg_dir=${2:-${HOME-}}/.upg/jobs/$1
cd "$upg_dir" && read -r upg_pid <pid || exit 255
printf '\1upg %s\n' "$upg_pid" >&2
printf '\1upg\n'
exec 3<out 4<err 5>&2 2>/dev/null
while ! upg_finished && upg_alive "$1" "$upg_pid"; do
  ! upg_over_limit && upg_copy_some out <&3 && upg_copy_some err <&4 >&5 || exit 255
  sleep 1
done
upg_copy_rest && upg_finished && [ "$upg_outcome" = end ] && exit "$upg_code"
exit 255
