# upg_is_program NAME
# Whether NAME is a program that the kernel can run. A script without a `#!` line isn't: it would run in whichever shell starts it.
upg_is_program() {
  upg_path=$PATH:
  upg_file=
  case $1 in
    */*) upg_file=$1 upg_path= ;;
  esac
  until [ -f "$upg_file" ] && [ -x "$upg_file" ]; do
    # Shells disagree on entries such as `~/bin`.
    case $upg_path in
      /*) upg_file=${upg_path%%:*}/$1 upg_path=${upg_path#*:} ;;
      *) return 1 ;;
    esac
  done
  # Reading the first "line" of a binary is slow, so the system's own programs are taken on trust.
  case $upg_file in
    /usr/bin/*|/usr/sbin/*|/bin/*|/sbin/*) return 0 ;;
  esac
  IFS="" read -r upg_line <"$upg_file" || return
  case $upg_line in
    ?ELF*) return 0 ;;
    "#!"*) upg_line=${upg_line#??} ;;
    *) return 1 ;;
  esac
  # The `exec` of bash would turn a script's relative $0 into an absolute one.
  [ -z "${BASH_VERSION-}" ] || [ "${upg_file#/}" != "$upg_file" ] || return
  # The command's shell has the better error message for a missing interpreter.
  [ -x "${upg_line%% *}" ]
}
