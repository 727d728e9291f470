# A command that is sent as one line spells a newline as $upg_n. The default IFS ends with one, which saves a process.
case ${IFS-} in
  " "[[:blank:]][[:space:]]) upg_n=${IFS#??} ;;
  *) upg_n=$(printf '\n.'); upg_n=${upg_n%.} ;;
esac
