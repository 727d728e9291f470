# A command that is sent as one line spells a newline as $upg_n.
upg_n=$(printf '\n.')
upg_n=${upg_n%.}
